/** Decides which namespace of a snapshot is loaded, and with which settings. */
import { reasonOf } from '@htkv/store/internal';

import type { LoadOptions } from '../base/call-options.ts';
import { namespaceNotSaved, snapshotDamaged } from '../base/failure.ts';
import { checkNamespaceConfig, type NamespaceConfig } from '../base/namespace-config.ts';
import type { SavedNamespace } from './namespace-snapshot.ts';

/** For each namespace of a file the name that it gets, or undefined if it is left out. */
export type ChosenNames = readonly (string | undefined)[];

/**
 * Chooses `from`; without it, the only one there is, else the one called `name`. A namespace is replaced by one of another name
 * only if `from` says so: a snapshot of all may happen to hold nothing but another tenant. Throws `NAMESPACES_NOT_FOUND`.
 */
export function chooseOne(
  saved: readonly SavedNamespace[],
  name: string | undefined,
  { from, replace }: LoadOptions,
  path: string,
): ChosenNames {
  const wanted = from ?? (saved.length === 1 && replace !== true ? undefined : name);
  const chosen =
    wanted === undefined && saved.length === 1 ? saved[0] : saved.find((each) => each.name === wanted);
  if (chosen === undefined) throw namespaceNotSaved(wanted, path, saved.length);
  return saved.map((each) => (each === chosen ? (name ?? each.name) : undefined));
}

/** The settings of a file are checked like those of a caller. */
export function checkSaved(
  config: NamespaceConfig,
  defaults: NamespaceConfig,
  path: string,
): NamespaceConfig {
  try {
    return checkNamespaceConfig(config, defaults);
  } catch (error) {
    throw snapshotDamaged(path, `the namespace settings saved in it are invalid (${reasonOf(error)})`, error);
  }
}
