/** Proves in virtual time what read leases save and cost, that every kind of node honours them, and how they are switched on. */
import type { ClusterOptions, ClusterStore } from '@htkv/cluster';
import { expect, test } from 'vitest';

import { decodeLease, encodeLease } from '../src/log/entry.ts';
import type { Log } from '../src/log/log.ts';
import { simulate, text, type SimulatedCluster } from './simulation/simulated-cluster.ts';

const LEASES = { readLeases: true };
const UNAVAILABLE = { code: 'CLUSTER_UNAVAILABLE' };

/** Resolves when `store` has a lease that has just begun. */
async function takeLease({ time }: SimulatedCluster, store: ClusterStore): Promise<void> {
  const before = store.stats().leaseReads;
  await time.until(async () => {
    await store.has('k');
    return store.stats().leaseReads > before;
  });
  await time.sleep(2_500);
  await store.has('k');
}

async function msOf({ time }: SimulatedCluster, call: () => Promise<unknown>): Promise<number> {
  const began = time.monotonicTime();
  await call();
  return time.monotonicTime() - began;
}

async function observe({ log }: SimulatedCluster): Promise<Log> {
  const connection = await log.connect('htkv', 'observer');
  connection.bind((await connection.state())!.id);
  return connection;
}

/** The lease records from now on. */
async function leaseRecords(cluster: SimulatedCluster): Promise<Uint8Array[]> {
  const records: Uint8Array[] = [];
  (await observe(cluster)).follow(({ data }) => void (decodeLease(data) === undefined || records.push(data)));
  return records;
}

test('a lease record has the bytes of the format', () => {
  expect([...encodeLease(0x0107)]).toEqual([2, 7, 1, 0, 0, 0, 0]);
});

test('without the option, the log has no lease records', () =>
  simulate(async (cluster) => {
    const [a] = await cluster.openAll(['a', 'b']);
    const records = await leaseRecords(cluster);
    await cluster.time.sleep(5_000);
    await a.hasMany(['k']);
    expect([records, a.stats().leaseReads]).toEqual([[], 0]);
    await expect(cluster.open('c', { readLeases: 'yes' as never })).rejects.toThrow(TypeError);
  }));

test('a holder that keeps reading never waits, and sees the writes of others, which wait for one message', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b'], LEASES);
    await takeLease(cluster, b);
    for (let round = 0; round < 30; round += 1) {
      expect(await msOf(cluster, () => a.put('k', `${round}`))).toBeLessThan(1);
      expect(text(await b.get('k'))).toBe(`${round}`);
      await cluster.time.sleep(100);
      expect(await msOf(cluster, () => Promise.all([b.reach(), b.get('k')]))).toBe(0);
    }
  }));

test('a holder announces through a log that has no broadcast', () =>
  simulate(async (cluster) => {
    const servers = cluster.host('b').log;
    const connect = async (...names: [string, string]): Promise<Log> => {
      const log = { ...(await servers.connect(...names)) };
      delete log.broadcast;
      return log;
    };
    const a = await cluster.open('a', LEASES);
    const b = await cluster.open('b', { ...LEASES, log: { connect } });
    await takeLease(cluster, b);
    expect(await msOf(cluster, () => a.put('k', 'v'))).toBeLessThan(1);
    expect(text(await b.get('k'))).toBe('v');
  }));

test('a node that serves no reads takes no lease, and still gets a record every second', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b'], LEASES);
    await takeLease(cluster, b);
    const records = await leaseRecords(cluster);
    for (let round = 0; round < 100; round += 1) {
      await cluster.time.sleep(50);
      expect(Math.max(a.silenceMs, b.silenceMs)).toBeLessThan(1_000);
    }
    expect(records).toEqual([]);
  }));

test.for<[string, Partial<ClusterOptions>]>([
  ['with the option', LEASES],
  ['without it', {}],
  ['that is no member', { member: false }],
])('a write at a node %s waits out the lease of a holder that is cut off', ([, options]) =>
  simulate(async (cluster) => {
    const b = await cluster.open('b', LEASES);
    const a = await cluster.open('a', options);
    await takeLease(cluster, b);
    cluster.log.isolate('b');
    expect(await b.has('k')).toBe(false);
    const write = msOf(cluster, () => a.commit([{ type: 'set', key: 'k', value: 'v' }], { requestId: 'r' }));
    await cluster.time.sleep(800);
    expect([a.resultOf('r'), await a.local.has('k')]).toEqual([undefined, false]);
    expect(await write).toBeLessThan(1_100);
    await expect(b.has('k')).rejects.toMatchObject(UNAVAILABLE);
  }),
);

test('a holder that closes delays no write', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b'], LEASES);
    await takeLease(cluster, b);
    await b.close();
    expect(await msOf(cluster, () => a.put('k', 'v'))).toBeLessThan(1);
  }));

test.for(['restarts', 'fills from a snapshot'])(
  'a node that %s waits out the leases that it has not seen',
  (how) =>
    simulate(
      async (cluster) => {
        const [a] = await cluster.openAll(['a', 'c'], LEASES);
        // A start would wait for the report of a member anyway.
        const b = await cluster.open('b', { ...LEASES, member: false });
        if (how !== 'restarts') await cluster.writeUntilTrimmed(a);
        await takeLease(cluster, b);
        let renewal: Promise<unknown> = Promise.resolve();
        // Takes the marks of the others past a new lease record.
        const cutOff = async (): Promise<void> => {
          await b.has('k');
          await a.put('other', '');
          cluster.log.isolate('b');
        };
        if (how === 'restarts') await cutOff().then(() => a.close());
        // The snapshot is taken after a roll call of one second.
        else renewal = cluster.time.sleep(950).then(cutOff);
        const started = await cluster.open(how === 'restarts' ? 'a' : 'd', { member: false });
        await Promise.all([started.put('k', 'v'), renewal]);
        await expect(b.has('k')).rejects.toMatchObject(UNAVAILABLE);
      },
      { logBytes: 24 * 1024 },
    ),
);

test('a node that catches up does not wait for each old lease', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a', LEASES);
    for (let round = 0; round < 6; round += 1) {
      const holder = await cluster.open('b', { ...LEASES, member: false });
      await takeLease(cluster, holder);
      await holder.close();
    }
    await a.put('k', 'v');
    expect(await msOf(cluster, () => cluster.open('c'))).toBeLessThan(2_500);
  }));

test.for(['monotonic', 'system'])('a lease ends although the %s clock stood still during a pause', (clock) =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b'], LEASES);
    const host = cluster.host('b');
    await takeLease(cluster, b);
    await cluster.time.sleep(300);
    // A recent record, so that the node does not take itself for cut off.
    await a.put('other', '');
    cluster.log.isolate('b');
    host.suspend();
    const pauseMs = await msOf(cluster, () => a.put('k', 'v'));
    if (clock === 'monotonic') host.sleptMs += pauseMs;
    else host.clockOffsetMs -= pauseMs;
    host.resume();
    await expect(b.has('k')).rejects.toMatchObject(UNAVAILABLE);
  }),
);

test('a lease counts from its request, however late the response comes', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b'], LEASES);
    const host = cluster.host('b');
    await takeLease(cluster, b);
    await cluster.time.sleep(500);
    const records = await leaseRecords(cluster);
    await b.has('k');
    // The renewal is sent in the next turn.
    await cluster.time.sleep(0);
    host.suspend();
    await cluster.time.sleep(1);
    expect(records).toHaveLength(1);
    cluster.log.isolate('b');
    const write = a.put('k', 'v');
    await cluster.time.sleep(400);
    host.resume();
    await write;
    await expect(b.has('k')).rejects.toMatchObject(UNAVAILABLE);
  }));

test('an entry expires at a holder within a second, and no other node shows that earlier', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    const b = await cluster.open('b', LEASES);
    await takeLease(cluster, b);
    await a.put('k', 'v', { ttl: 100 });
    expect(await msOf(cluster, () => cluster.time.until(async () => !(await b.has('k'))))).toBeLessThan(
      1_100,
    );

    await takeLease(cluster, b);
    await a.put('k', 'v', { ttl: 100 });
    cluster.log.isolate('b');
    await cluster.time.sleep(200);
    expect(await a.has('k')).toBe(false);
    await expect(b.has('k')).rejects.toMatchObject(UNAVAILABLE);
  }));

test('a node that is no member does not switch leases on, and says so', () =>
  simulate(async (cluster) => {
    await cluster.open('a');
    const b = await cluster.open('b', { ...LEASES, member: false });
    await cluster.time.sleep(5_000);
    expect(cluster.warnings).toEqual([
      'read leases cannot be enabled yet, so reads are slower; ' +
        'start a member node with CLUSTER_READ_LEASES=true',
    ]);
    await cluster.open('c', LEASES);
    await takeLease(cluster, b);
  }));
