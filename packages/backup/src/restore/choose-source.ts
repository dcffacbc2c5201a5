/**
 * Decides which keys `restorePrefix` copies into a view or a namespace: its own, or those of the root store, which makes the
 * target a scratch area. `docs/reference/continuous-backup.md` has the rules as a table.
 */
import { prefixed, type KvStore } from '@htkv/engine';
import { equalBytes, errorCode } from '@htkv/state';

import { backupFailure } from '../base/failure.ts';
import { openScope, scopeOf, type Scope } from './scope.ts';

export interface SourceOptions {
  readonly prefix: Uint8Array;
  readonly source?: 'own' | 'root' | undefined;
  readonly deleteOthers?: boolean | undefined;
}

const ROOT: Scope = [];

/** The scope of `restored` to copy from. Rejects with `BACKUP_AMBIGUOUS` if a wrong guess would destroy keys of `target`. */
export async function chooseSource(
  restored: KvStore,
  target: KvStore,
  { prefix, source, deleteOthers = false }: SourceOptions,
): Promise<Scope> {
  const own = scopeOf(target);
  if (source === 'root' || own.every(({ kind }) => kind === 'tier')) return ROOT;
  if (source === 'own') return own;
  const rootRange = prefixed(restored, prefix);
  const namespace = own.slice(0, own.findIndex(({ kind }) => kind === 'namespace') + 1);
  if (namespace.length > 0) {
    if (await openScope(restored, namespace).then(hasKeys, falseOn('NAMESPACES_NOT_FOUND'))) return own;
  } else {
    const view = await openScope(restored, own);
    if (!(await hasKeys(view))) return ROOT;
    if (!(await hasKeys(rootRange))) return own;
    const ownRange = prefixed(view, prefix);
    if (await hasKeys(ownRange)) {
      const isSameSize = (await ownRange.count()) === (await rootRange.count());
      if (isSameSize && (await survivesCopy(ownRange, rootRange, true))) return ROOT;
      throw ambiguousSource();
    }
  }
  if (await survivesCopy(prefixed(target, prefix), rootRange, deleteOthers)) return ROOT;
  throw ambiguousSource();
}

async function hasKeys(store: KvStore): Promise<boolean> {
  return (await store.count({ limit: 1 })) > 0;
}

/** Whether every key of `target` keeps its value if `source` is copied over it. An offloaded value counts as different. */
async function survivesCopy(target: KvStore, source: KvStore, deleteOthers: boolean): Promise<boolean> {
  try {
    for await (const [key, value] of target.entries()) {
      const copied = await source.get(key);
      if (copied === undefined ? deleteOthers : !equalBytes(copied, value)) return false;
    }
    return true;
  } catch (error) {
    return falseOn('STORAGE_VALUE_OUTSIDE')(error);
  }
}

function falseOn(code: string): (error: unknown) => false {
  return (error) => {
    if (errorCode(error) !== code) throw error;
    return false;
  };
}

function ambiguousSource(): Error {
  return backupFailure(
    'BACKUP_AMBIGUOUS',
    "the target is a view or a namespace with keys of its own; nothing was changed. Pass source: 'own' to restore " +
      "its own keys, or source: 'root' to copy the keys of the backed-up store into it",
  );
}
