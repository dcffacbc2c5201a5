/**
 * A cluster beside three members of etcd, in turns on one machine: `npx -y pnpm@12 bench:cluster`. Needs Go, `nats-server`, and `etcd` on
 * the path or named by `ETCD`. With `--publish` it rewrites `results.json`, whose figures docs/reference/cluster.md shows.
 * With `--leases` the nodes take read leases, and the file is `results-with-leases.json`.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

import { NATS_SERVER } from '@htkv/development/nats-servers';

import { describeMachine } from '../machine.ts';
import { alternate, mediansOf } from '../rounds.ts';
import type { Contestant } from './contestant.ts';
import { etcdVersion, startEtcd } from './etcd.ts';
import { startHtkv } from './htkv.ts';
import { KEYS, Load, VALUE_BYTES } from './load.ts';
import { tableOf, type ClusterResults, type RateRow } from './table.ts';

const ROUNDS = 5;
const FAILOVER_ROUNDS = 3;
const SECONDS = 3;
const WARM_UP_SECONDS = 6;
const TASKS = [
  { task: 'put', call: 'put', clientCounts: [256, 1] },
  { task: 'get', call: 'linearizable get', clientCounts: [256, 1] },
  { task: 'mix', call: '95 % gets at three nodes', clientCounts: [3] },
] as const;

const { values } = parseArgs({ options: { publish: { type: 'boolean' }, leases: { type: 'boolean' } } });
const readLeases = values.leases === true;
const etcd = etcdVersion();
if (NATS_SERVER === undefined || etcd === undefined) {
  console.error('expected nats-server and etcd on the path, or named by NATS_SERVER and ETCD');
  process.exit(1);
}

const directory = mkdtempSync(join(tmpdir(), 'htkv-cluster-bench-'));
try {
  await using ours = await startHtkv(directory, readLeases);
  await using theirs = await startEtcd(directory);
  const results: ClusterResults = {
    machine: describeMachine(directory),
    etcd,
    keys: KEYS,
    valueBytes: VALUE_BYTES,
    rounds: ROUNDS,
    readLeases,
    ...(await measure(await Load.build(directory), { htkv: ours, etcd: theirs })),
  };
  console.log(tableOf(results));
  const file = readLeases ? 'results-with-leases.json' : 'results.json';
  if (values.publish === true)
    writeFileSync(new URL(file, import.meta.url), `${JSON.stringify(results, undefined, 2)}\n`);
} finally {
  rmSync(directory, { recursive: true });
}

async function measure(
  load: Load,
  contestants: Record<string, Contestant>,
): Promise<Pick<ClusterResults, 'rates' | 'failoverSeconds'>> {
  const inTurns = <Result>(
    rounds: number,
    step: (contestant: Contestant) => Promise<Result>,
  ): Promise<Record<string, Result[]>> =>
    alternate(rounds, Object.keys(contestants), (name) => step(contestants[name]!));
  await inTurns(1, (each) => load.fill(each));
  const rates: RateRow[] = [];
  for (const { task, call, clientCounts } of TASKS) {
    for (const clients of clientCounts) {
      // Each count warms up by itself: many clients share few log entries, which leaves the code of an entry cold.
      await inTurns(1, (each) => load.rateOf(each, task, clients, WARM_UP_SECONDS));
      const rounds = await inTurns(ROUNDS, (each) => load.rateOf(each, task, clients, SECONDS));
      rates.push({ call, clients, perSecond: mediansOf(rounds, Math.round) });
    }
  }
  return { rates, failoverSeconds: await inTurns(FAILOVER_ROUNDS, (each) => load.failoverSeconds(each)) };
}
