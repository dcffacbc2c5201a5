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
    const scan = new IndexScan(query, source.layout.root, true);
    if (await scan.takeOneReply(FIRST_OF_LOOP)) return scan.iterate();
  }
  return loopOneState(source, (reader) => new IndexScan(query, reader, true).iterate<Item>());
}

function ifOneRead(query: IndexQuery): Awaitable<Results | undefined> {
  const { root, backend } = query.source.layout;
  if (isTransaction(query.source)) return undefined;
  if (backend.joinsLinks) {
    const scan = new IndexScan(query, root);
    return scan.takeOneReply(FIRST_OF_CALL).then((isDone) => (isDone ? scan.all() : undefined));
  }
  return backend.local() && new IndexScan(query, root).ifOneBatch();
}
