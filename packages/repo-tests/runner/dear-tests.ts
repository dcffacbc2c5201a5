/**
 * The test files that the run of all tests leaves to CI, to stay within about four minutes on two cores: each takes seconds, and has no
 * count to scale down. They run with `HTKV_SCALE=1`, and whenever a path chooses them. Paths are below `packages` and `apps`.
 */
import { globSync } from 'node:fs';

import { root } from './run-command.ts';

const PATTERNS = [
  // Real threads, processes and devices.
  'auth/test/scenarios/worker-threads',
  'cluster/test/nats/*',
  'engine/test/lifetime/stores-in-a-row',
  'engine/test/regressions/{reads-leak-memory,values-stay-in-memory}.isolated',
  'engine/test/scenarios/full-device-for-real',
  'engine/test/{soak/soak,stress/stress,watch/watch-in-threads}',
  'engine/test/threads/{atomic-in-every-thread,batches-are-seen-whole,cold-keys-in-threads,coming-and-going}',
  'engine/test/threads/{portable-snapshots-in-threads,serialisable-transactions,snapshots-in-every-thread}',
  'htkv-server/test/cluster/{demo,deployment,in-and-out,operations}',
  'htkv-server/test/scenarios/{cold-tier,htkvctl,sent-again}',
  'htkvctl/test/scenarios/{broken-output,cut-imports,interrupted,terminal,threads,trouble}',
  'server/test/{access/slow-clients,cold-tier,threads/threads}',
  'server/test/cluster/{consistency,one-round-trip,routes,sent-again}',
  'sharding/test/{crash/killed,threads/threads}',
  'shared-store/test/killed-owners',
  'storage/test/fs/lock/{containers,lock-interleaving}',
  'tiering/test/kills/kills.sweep',
  // A suite of stores once more.
  'adapters/test/level/abstract-level',
  'cluster/test/store-suite',
  'store/test/views/views-are-stores',
  'server/test/http-store',
  'shared-store/test/open-shared',
  'tiering/test/{store-suite,stores-below}',
  // Much data, or very many cases.
  'auth/test/regressions/right-password-always-succeeds',
  'cli/test/{commands/transfer,commands/users,transfer/forms-of-files,transfer/what-the-file-says}',
  'cluster/test/start',
  'engine/test/{atomic/clear,full-device/blocks,full-device/other-limits-too,full-device/values-move-away}',
  'engine/test/{maintenance/order-memory,maintenance/sorting,scenarios/outcomes-of-commands}',
  'namespaces/test/rkvs/faults',
  'server/test/{access/reach,routes/tieredkv-faults,routes/transfers}',
  'sharding/test/{crash/torn-while-moving,scenarios/resize}',
  'storage/test/{index/cold/model,testing/memory-crash,recovery/saved-order,space/slots}',
  'storage/test/index/ordered/{key-tree/key-tree,order-follower,order-loader,ordered-index}',
  'storage/test/schedule/{batch-seqlock,control-block,hash-index,table-reuse}',
];

export function dearTests(): string[] {
  return PATTERNS.flatMap(testFilesOf);
}

/** The test files that a pattern such as those above names, from the root. Throws if there is none. */
export function testFilesOf(pattern: string): string[] {
  const files = globSync(`{packages,apps}/${pattern}.test.ts`, { cwd: root });
  if (files.length === 0) throw new Error(`expected a test file for ${pattern}`);
  return files.map((path) => path.replaceAll('\\', '/'));
}
