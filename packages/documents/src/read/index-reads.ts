/** Runs the scans of a query of an index. One read of the present state is tried first, since it needs no held one. */
import type { Awaitable } from '@htkv/store';
import { whenReady } from '@htkv/store/internal';

import type { Results } from './fetched.ts';
import { IndexScan, type IndexQuery } from './index-scan.ts';
import { isTransaction, loopOneState, scanOneState } from './query-source.ts';

/** The entries that the first request asks for, if the query has no small limit. A loop is often left early. */
const FIRST_OF_CALL = 1000;
const FIRST_OF_LOOP = 128;

/** No promise if the store returns none, and the range is short. */
export function collectByIndex(query: IndexQuery): Awaitable<Results> {
  return whenReady(
    ifOneRead(query),
    (results) => results ?? scanOneState(query.source, (reader) => new IndexScan(query, reader).all()),
  );
}

export async function loopByIndex<Item>(query: IndexQuery): Promise<AsyncIterable<Item>> {
  const { source } = query;
  if (!isTransaction(source) && source.layout.backend.joinsLinks) {
    const scan = await ifOneReply(query, FIRST_OF_LOOP);
    if (scan !== undefined) return scan.iterate();
  }
  return loopOneState(source, (reader) => new IndexScan(query, reader, true).iterate<Item>());
}

function ifOneRead(query: IndexQuery): Awaitable<Results | undefined> {
  const { root, backend } = query.source.layout;
  if (isTransaction(query.source)) return undefined;
  if (backend.joinsLinks) return ifOneReply(query, FIRST_OF_CALL).then((scan) => scan?.all());
  return backend.local() && new IndexScan(query, root).ifOneBatch();
}

/** A scan that has all results. A filter gets a second, larger request, since a held state takes several. */
async function ifOneReply(query: IndexQuery, most: number): Promise<IndexScan | undefined> {
  const isSecond = query.needed !== undefined;
  const scan = new IndexScan(query, query.source.layout.root);
  if (await scan.takeOneReply(most)) return scan;
  return isSecond || query.needed === undefined ? undefined : ifOneReply(query, most);
}
