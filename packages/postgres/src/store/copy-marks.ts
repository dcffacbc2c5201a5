/** Refuses to open the unfinished target of a copy, and sets and removes the seal of a source. */
import { COPY_KEYS, copyUnfinished } from '@htkv/store/internal';

import { placeSql } from '../schema/seal.ts';
import { COMMIT_LOCK } from '../schema/terms.ts';
import type { KeySpace } from './key-space.ts';
import type { PostgresStore } from './postgres-store.ts';

/** Closes the store if it rejects. */
export async function requireFinished(store: PostgresStore): Promise<void> {
  try {
    if (await store.system(COPY_KEYS.system).has(COPY_KEYS.unfinished))
      throw copyUnfinished(`the schema ${routinesOf(store).schema}`);
  } catch (error) {
    await store.close();
    throw error;
  }
}

/** Where the store has moved. */
export async function sealOf(store: PostgresStore): Promise<string | undefined> {
  const { database, schema } = routinesOf(store);
  const text = `select sealed_for from "${schema}".htkv_store s where sealed_in = ${placeSql('s.tableoid')}`;
  return (await database.call(text, []))[0]?.[0] ?? undefined;
}

/** Seals the store for `target`, or unseals it. When this resolves, every earlier commit is durable and visible. */
export async function setSeal(store: PostgresStore, target: string | undefined): Promise<void> {
  const { database, schema } = routinesOf(store);
  const lock = COMMIT_LOCK.replace('htkv_store', `"${schema}".htkv_store`);
  await database.call(
    `update "${schema}".htkv_store s set sealed_for = nullif($1, ''), sealed_in = case when $1 <> '' then ${placeSql('s.tableoid')} end
      where pg_advisory_xact_lock(${lock}) is not null and set_config('synchronous_commit',
        replace(current_setting('synchronous_commit'), 'off', 'on'), true) is not null`,
    [target ?? ''],
  );
  // The seal's commit has flushed the last group, whose writer may not have recorded that yet.
  await database.call(
    `insert into "${schema}".htkv_flushes select max(sequence) from "${schema}".htkv_groups on conflict do nothing`,
    [],
  );
}

function routinesOf(store: PostgresStore): KeySpace['handle']['session']['routines'] {
  return (store as KeySpace).handle.session.routines;
}
