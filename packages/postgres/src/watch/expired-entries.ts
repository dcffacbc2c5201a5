/** The entries that have expired, but are still in the table. A watch reports them if it has not done so before. */
import { expirationsLost, type KeyHead } from '@htkv/store/internal';

import { keyOf, keyParameter, type Span } from '../base/wire.ts';
import type { Routines } from '../connection/routines.ts';
import { GRACE_MS } from '../schema/terms.ts';

const PAGE_ENTRIES = 10_000;
const NOW = "floor(date_part('epoch', statement_timestamp()) * 1000)::bigint";

/**
 * Those of `span` that have expired from `start` on, for a watch at `sequence`. Throws `ENGINE_SEQUENCE_COMPACTED` if some may have
 * been removed.
 */
export async function* expiredEntries(
  routines: Routines,
  span: Span,
  start: number | 'kept',
  sequence: number,
): AsyncGenerator<KeyHead, void, undefined> {
  if (start === Infinity) return;
  const { database, schema } = routines;
  const text = `select encode(key, 'base64'), version, expires_at from "${schema}".htkv_entries
    where key >= $1 and key < $2 and expires_at between coalesce($3::bigint, ${NOW} - ${GRACE_MS}) and ${NOW}
    order by key limit ${PAGE_ENTRIES}`;
  for (let [lower] = span; ;) {
    const values = [keyParameter(lower), keyParameter(span[1]), start === 'kept' ? null : start];
    const rows = await database.call(text, values, { isLong: true });
    for (const [key, version, expiresAt] of rows)
      yield [keyOf(key!), { version: Number(version), expiresAt: Number(expiresAt) }];
    if (rows.length < PAGE_ENTRIES) break;
    lower = `${atob(rows.at(-1)![0]!)}\0`;
  }
  if (start !== 'kept' && start <= (await removedBy(routines, sequence))) throw expirationsLost(start);
}

/** The time up to which expired entries may have been removed. A removal follows a commit, which reveals a clock that was ahead. */
async function removedBy({ database, schema }: Routines, sequence: number): Promise<number> {
  const text = `select greatest(${NOW}, max(committed_at)) from "${schema}".htkv_groups where sequence >= $1`;
  const [row] = await database.call(text, [sequence], { isLong: true });
  return Number(row![0]) - GRACE_MS;
}
