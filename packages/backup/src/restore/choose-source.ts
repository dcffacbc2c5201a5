/**
 * Decides which keys `restorePrefix` copies into a view or a namespace: its own, or those of the root store, which makes the
 * target a scratch area. `docs/internals/timelines.md` has the rules as a table.
 */
import { prefixed, type KvStore } from '@htkv/engine';
import { equalBytes, errorCode } from '@htkv/state';
import { hasMembers, warnOnce, wholeOf, type RemoteStore } from '@htkv/store/internal';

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
  if (source === 'root') return ROOT;
  const [rootRange, targetRange] = [prefixed(restored, prefix), prefixed(target, prefix)];
  if (await isServedPart(targetRange)) {
    if (source === undefined && (await survivesCopy(targetRange, rootRange, deleteOthers))) return ROOT;
    throw ambiguousSource("Call restorePrefix in the server's process");
  }
  const own = scopeOf(target);
  if (own.every(({ kind }) => kind === 'tier')) return ROOT;
  if (source === 'own') return own;
  const namespace = own.slice(0, own.findIndex(({ kind }) => kind === 'namespace') + 1);
  if (namespace.length > 0) {
    if (await openScope(restored, namespace).then(hasKeys, falseOn('NAMESPACES_NOT_FOUND'))) return own;
  } else {
    const view = await openScope(restored, own);
    if (!(await hasKeys(view))) return assumeScratchArea();
    if (!(await hasKeys(rootRange))) return own;
    const ownRange = prefixed(view, prefix);
    if (await hasKeys(ownRange)) {
      const isSameSize = (await ownRange.count()) === (await rootRange.count());
      if (isSameSize && (await survivesCopy(ownRange, rootRange, true))) return ROOT;
      throw ambiguousSource();
    }
  }
  if (await survivesCopy(targetRange, rootRange, deleteOthers)) return assumeScratchArea();
  throw ambiguousSource();
}

/** A client does not know where the keys of a served view or namespace are in the backup. */
async function isServedPart(range: KvStore): Promise<boolean> {
  const { store } = wholeOf(range);
  if (!hasMembers<RemoteStore>(store, 'isServedPart')) return false;
  // A refusal, as for a token that may only write, has the header too.
  await hasKeys(range).catch(() => undefined);
  return store.isServedPart;
}

function assumeScratchArea(): Scope {
  warnOnce(
    'HTKV_RESTORE_SOURCE',
    'the backup has no keys with this prefix in the target view or namespace, so restorePrefix copies ' +
      "the backup's top-level keys instead. " +
      "Pass source: 'root' if that is intended, or source: 'own' to restore the target's own keys",
  );
  return ROOT;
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

function ambiguousSource(remedy = "Pass source: 'own'"): Error {
  return backupFailure(
    'BACKUP_AMBIGUOUS',
    'nothing was restored: the target is only a part of a store (a prefixed view or a namespace), ' +
      'and it is ambiguous which keys of the backup to use. ' +
      `${remedy} to roll back that part to its backed-up state, ` +
      "or pass source: 'root' to copy keys from the top level of the backed-up store into that part",
  );
}
