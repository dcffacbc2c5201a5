/** Finds the stores that a folder has lost, by the layouts of its shards and namespaces: no gap shows the last one, or one that was replaced. */
import type { KvStore } from '@htkv/engine';
import { shardsOfNamespaces } from '@htkv/namespaces/internal';
import { absentShards } from '@htkv/sharding/internal';

/** The numbers of the stores that are missing, or have nothing of a namespace or of the shards that they belong to. */
export async function absentStores(engines: readonly KvStore[]): Promise<number[]> {
  // What such a store lacks is reported as its damage.
  const isCertain = (index: number): boolean => engines[index]?.supports.uncertainUpToVersion === undefined;
  const absent = new Set<number>();
  for (const shards of [engines, ...(await shardsOfNamespaces(engines))])
    for (const index of await absentShards(shards)) absent.add(index);
  return [...absent].filter(isCertain).sort((left, right) => left - right);
}
