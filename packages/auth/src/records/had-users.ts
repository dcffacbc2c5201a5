/**
 * Whether a store has ever had users. The secret shows it, but is an ordinary key, which `clear()` deletes and damage can take.
 * A system key outlives both.
 */
import type { KvStore, SingleInput, SyncStore } from '@htkv/engine';

import type { AuthStore } from '../base/auth-store.ts';
import { AUTH_RANGES } from '../rules/record-ranges.ts';
import { SECRET_RECORD } from './key-space.ts';

export type Likelihood = 'certainly' | 'perhaps';

export const HAD_USERS = { system: 'auth', key: 'had users' } as const;

const decoder = new TextDecoder();

/** The write that marks the store; none if it is marked, or has no system keys. */
export function markingWrites(store: AuthStore): SingleInput[] {
  const keys = store as Partial<Pick<SyncStore, 'supports' | 'system'>>;
  if (keys.supports?.systemKeys !== true) return [];
  const mark = likelihoodIn(keys.system!(HAD_USERS.system).get(HAD_USERS.key));
  return mark === 'certainly' ? [] : [{ type: 'set', ...HAD_USERS, value: 'certainly' }];
}

/** Marks a store whose users were created by an earlier release, or imported. */
export async function markIfHasUsers(store: KvStore): Promise<void> {
  const { systemKeys, writes } = store.supports;
  if (!systemKeys || !writes || (await markOf(store)) === 'certainly' || !(await hasRecords(store))) return;
  await store.system(HAD_USERS.system).put(HAD_USERS.key, 'certainly');
}

/** Takes two point reads. Damage can hide the answer; see {@link mayHaveHadUsers}. */
export async function hasHadUsers(store: KvStore): Promise<boolean> {
  return (await store.has(SECRET_RECORD)) || (await markOf(store)) === 'certainly';
}

/** Also looks for other records, and allows for damage. */
export async function mayHaveHadUsers(store: KvStore): Promise<Likelihood | undefined> {
  if (await hasRecords(store)) return 'certainly';
  return (await markOf(store)) ?? (store.supports.uncertainUpToVersion === undefined ? undefined : 'perhaps');
}

export async function hasRecords(store: KvStore): Promise<boolean> {
  for (const range of AUTH_RANGES) if ((await store.count({ ...range, limit: 1 })) > 0) return true;
  return false;
}

async function markOf(store: KvStore): Promise<Likelihood | undefined> {
  if (!store.supports.systemKeys) return undefined;
  return likelihoodIn(await store.system(HAD_USERS.system).get(HAD_USERS.key));
}

function likelihoodIn(mark: Uint8Array | undefined): Likelihood | undefined {
  return mark && (decoder.decode(mark) as Likelihood);
}
