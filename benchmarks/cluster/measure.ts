/** A cluster, with and without read leases, compared with three members of etcd on one machine. */
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

import { NATS_SERVER } from '@htkv/development/nats-servers';

import type { Row, Table } from '../report/results.ts';
import { alternate, mediansOf } from '../rounds.ts';
import type { Contestant } from './contestant.ts';
import { etcdVersion, startEtcd } from './etcd.ts';
import { startHtkv } from './htkv.ts';
import { Load } from './load.ts';

const KEYS = 10_000;
const TASKS = [
  { title: 'put, 256 clients', task: 'put', clients: 256 },
  { title: 'put, 1 client', task: 'put', clients: 1 },
  { title: 'linearizable get, 256 clients', task: 'get', clients: 256 },
  { title: 'linearizable get, 1 client', task: 'get', clients: 1 },
  { title: '95 % gets, 1 client at each node', task: 'mix', clients: 3 },
] as const;

export function missingClusterPrograms(): string[] {
  const found = {
    go: spawnSync('go', ['version']).status === 0,
    'nats-server': NATS_SERVER !== undefined,
    etcd: etcdVersion() !== undefined,
  };
  return Object.entries(found).flatMap(([name, isFound]) => (isFound ? [] : [name]));
}

export async function measureCluster(directory: string, keys: number = KEYS, rounds = 3): Promise<Table> {
  mkdirSync(directory);
  const load = await Load.build(directory, keys);
  await using running = new AsyncDisposableStack();
  const contestants: Record<string, Contestant> = {
    htkv: running.use(await startHtkv(join(directory, 'htkv'), false)),
    'htkv+leases': running.use(await startHtkv(join(directory, 'leases'), true)),
    etcd: running.use(await startEtcd(directory)),
  };
  const medians = async (
    count: number,
    step: (each: Contestant) => Promise<number>,
  ): Promise<Row['figures']> =>
    mediansOf(await alternate(count, Object.keys(contestants), (name) => step(contestants[name]!)), Number);

  for (const each of Object.values(contestants)) await load.fill(each);
  const seconds = keys < KEYS ? 1 : 3;
  const rows: Row[] = [];
  for (const { title, task, clients } of TASKS) {
    // Each row warms up by itself: many clients share few log entries, which leaves the code of an entry cold.
    await medians(1, (each) => load.rateOf(each, task, clients, 2 * seconds));
    const figures = await medians(rounds, (each) => load.rateOf(each, task, clients, seconds));
    rows.push({ title, unit: '/s', figures });
  }
  rows.push({
    title: 'failover',
    unit: 'ms',
    figures: await medians(rounds, (each) => load.failoverMs(each)),
  });
  return { keys, rounds, rows };
}
