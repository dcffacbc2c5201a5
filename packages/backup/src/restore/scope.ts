/** Where the keys of a view or a namespace are within its root store, and the same keys within a restored store. */
import { prefixed, type KvStore } from '@htkv/engine';
import { CodedError } from '@htkv/state';
import { splitSystemKey } from '@htkv/state/internal';
import {
  backendOf,
  hasMembers,
  isPrefixedView,
  isPrefixOfSystem,
  NAMESPACE_KEYS,
  namespaceJsonOf,
  wholeOf,
  type OffloadingStore,
} from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';

type Step =
  | { readonly kind: 'prefix'; readonly bytes: Uint8Array }
  | { readonly kind: 'namespace' | 'system'; readonly name: string }
  | { readonly kind: 'tier' };

/** The layers that lead from a root store to a store over it, starting at the root. */
export type Scope = readonly Step[];

export function scopeOf(store: KvStore): Scope {
  if (isPrefixedView(store)) {
    const { store: below, keys } = store.whole;
    if (!isPrefixOfSystem(keys)) return [...scopeOf(below), { kind: 'prefix', bytes: keys.bytes }];
    const { name, key } = splitSystemKey(keys.bytes);
    return [
      { kind: 'system', name },
      { kind: 'prefix', bytes: key },
    ];
  }
  if (hasMembers<OffloadingStore>(store, 'below')) return [...scopeOf(store.below), { kind: 'tier' }];
  const namespace = backendOf(store).namespace();
  if (namespace === undefined) return [];
  const { name, parent } = namespace;
  return [...(parent === undefined ? [] : scopeOf(parent)), { kind: 'namespace', name }];
}

/** A client does not know where the keys of a served view or namespace are in the backup. Rejects with `BACKUP_UNSUPPORTED`. */
export async function requireKnownScope(target: KvStore, prefix: Uint8Array): Promise<void> {
  const range = prefixed(target, prefix);
  const backend = backendOf(wholeOf(range).store);
  if (!backend.isServed) return;
  // A refusal, as for a token that may only write, has the header too.
  await Promise.allSettled([range.count({ limit: 1 })]);
  if (backend.isServedPart())
    throw backupFailure(
      'BACKUP_UNSUPPORTED',
      "nothing was restored, because the server serves only a view or a namespace of its store; call restorePrefix in the server's process",
    );
}

/** The keys of `scope` in `root`, for reading. Opens no tier. Rejects with `NAMESPACES_NOT_FOUND`. */
export async function openScope(root: KvStore, scope: Scope): Promise<KvStore> {
  let store = root;
  for (const step of scope) {
    if (step.kind === 'prefix') store = prefixed(store, step.bytes);
    else if (step.kind === 'system') store = store.system(step.name);
    else if (step.kind === 'namespace') store = await openNamespace(store, step.name);
  }
  return store;
}

/** The id comes from the restored catalog, because a namespace gets a new one when it is created again or loaded. */
async function openNamespace(parent: KvStore, name: string): Promise<KvStore> {
  const namespaces = parent.system(NAMESPACE_KEYS.system);
  const entry = await namespaces.get(NAMESPACE_KEYS.names + name);
  if (entry === undefined)
    throw new CodedError(
      'NAMESPACES_NOT_FOUND',
      `the namespace ${JSON.stringify(name)} did not exist at the restored time; choose another time`,
    );
  const { id } = JSON.parse(new TextDecoder().decode(namespaceJsonOf(entry))) as { readonly id: string };
  return prefixed(namespaces, `${NAMESPACE_KEYS.data}${id}/`);
}
