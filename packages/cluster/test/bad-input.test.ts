/** Proves that wrong options and commits are refused with a code before they reach the log, and that what is accepted stops no node. */
import { ClusterStore, leaveCluster, type ClusterOptions } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { KEY_BYTES_MAX, type SingleInput } from '@htkv/engine';
import { utf8 } from '@htkv/state';
import { systemKey } from '@htkv/state/internal';
import { expect, test } from 'vitest';

import { isEngineNearLimits, shortageOf } from '../src/peers/space.ts';
import { expectSame, simulate } from './simulation/simulated-cluster.ts';

const MEBIBYTE = 1024 * 1024;
const SET = { type: 'set', key: 'k', value: 'v' } as const;

test.for<[string, object]>([
  ['surprise', { surprise: true }],
  ['dataDir', { dataDir: '' }],
  ['servers', { servers: [] }],
  ['servers', { servers: 'nats://127.0.0.1:4222' }],
  ['servers[0]', { servers: ['https://kv.invalid'] }],
  ['without credentials', { servers: ['nats://user:secret@127.0.0.1'] }],
  ['log', { log: new MemoryLog() }],
  ['name', { name: 'a.b' }],
  ['node', { node: '' }],
  ['node', { node: 'n'.repeat(65) }],
  ['create', { create: true }],
  ['logReplicas', { create: { logReplicas: 2 } }],
  ['logBytes', { create: { logBytes: 31 * MEBIBYTE } }],
  ['copies', { create: { copies: 2 } }],
  ['copies', { copies: 0 }],
  ['timeoutMs', { timeoutMs: Number.NaN }],
  ['replaceAfterMs', { replaceAfterMs: '600000' }],
  ['member', { member: 'no' }],
  ['signal', { signal: {} }],
  ['onWait', { onWait: 1 }],
  ['token', { nats: { token: 'secret' } }],
  ['user with pass', { nats: { pass: 'secret' } }],
  ['nats.tls.ca', { nats: { tls: { ca: 1 } } }],
  ['memoryBudget', { engine: { memoryBudget: 63 * MEBIBYTE } }],
  ['tombstoneGraceMs', { engine: { tombstoneGraceMs: 1 } }],
  ['ordered', { engine: { ordered: false } }],
  ['maxSegmentSize', { engine: { maxSegmentSize: 4_096 } }],
  ['durability', { engine: { durability: 'tape' } }],
  ['historyMs', { engine: { historyMs: -1 } }],
])('the error for a wrong option names %s: %j', ([name, wrong]) =>
  simulate(async (cluster) => {
    const { environment, disk } = cluster.host('a');
    const options = { dataDir: '/data', servers: ['nats://127.0.0.1:1'], ...wrong } as ClusterOptions;
    const error = (await ClusterStore.open(options, environment).catch((each: unknown) => each)) as Error;
    expect(error).toMatchObject({
      code: expect.stringMatching(/^VALIDATION_/),
      message: expect.stringContaining(name),
    });
    expect([error.message.includes('secret'), disk.list('/')]).toEqual([false, []]);
  }),
);

test('`leaveCluster` and `MemoryLog` refuse wrong options too', async () => {
  await expect(leaveCluster('data', { other: [] } as object)).rejects.toThrow('"other"');
  await expect(leaveCluster('data', { others: 'b' } as object)).rejects.toThrow('others');
  expect(() => new MemoryLog({ loss: 1 } as object)).toThrow('"loss"');
});

test('a commit that a node could not apply, or that would harm the cluster, never reaches the log', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    const many = Array.from({ length: 100_001 }, (): SingleInput => ({ type: 'delete', key: '' }));
    const refusals: [string, () => Promise<unknown>][] = [
      ['CLUSTER_COMMIT_TOO_LARGE', () => a.put('k', new Uint8Array(8 * MEBIBYTE))],
      [
        'CLUSTER_COMMIT_TOO_LARGE',
        () => a.commit(many.slice(0, 200).map(() => ({ ...SET, key: 'k'.repeat(60_000) }))),
      ],
      ['CLUSTER_COMMIT_TOO_LARGE', () => a.commit(many)],
      ['CLUSTER_COMMIT_TOO_LARGE', () => a.commit([], { conditions: many.map(({ key }) => ({ key })) })],
      ['VALIDATION_RANGE', () => a.submit({ ...SET, version: 2 ** 52 + 1 })],
      ['VALIDATION_RANGE', () => a.put('k'.repeat(KEY_BYTES_MAX + 1), 'v')],
      ['VALIDATION_TYPE', () => a.submit({ ...SET, move: 'outside', ifVersion: 1 })],
      ['VALIDATION_RANGE', () => a.system('cluster').put('mark', 'v')],
      ['VALIDATION_RANGE', () => a.local.system('cluster').clear()],
      ['VALIDATION_RANGE', () => a.commit([{ type: 'delete', system: 'follower', key: 'only' }])],
      [
        'VALIDATION_RANGE',
        () => a.submit({ ...SET, system: true, key: systemKey('cluster', utf8('members')) }),
      ],
      ['VALIDATION_RANGE', () => a.commit([SET], { requestId: '' })],
      ['VALIDATION_RANGE', () => a.commit([SET], { requestId: 'r'.repeat(256) })],
      ['VALIDATION_TYPE', () => a.commit([SET], { requestId: '\uD800' })],
      ['VALIDATION_TYPE', () => a.commit([SET], { requestId: 1 } as object)],
      ['VALIDATION_TYPE', () => a.commit([SET], { receipt: {} } as object)],
      ['VALIDATION_TYPE', () => a.put('k', 'v', { durability: 'tape' } as object)],
      [
        'VALIDATION_TYPE',
        () => a.submit({ type: 'batch', commands: [], ranges: [{ digest: '0'.repeat(16) }], timestamp: 1 }),
      ],
      ['VALIDATION_RANGE', () => a.removeNode('a')],
      ['VALIDATION_RANGE', () => a.removeNode('two words')],
    ];
    const { position } = a;
    for (const [code, call] of refusals) await expect(call(), String(call)).rejects.toMatchObject({ code });
    await a.reach();
    expect(a.position).toBe(position);
  }));

test.runIf(IS_FULL_SCALE)(
  'the most extreme commits that are accepted are applied by every node, also after a snapshot install',
  () =>
    simulate(
      async (cluster) => {
        const [a, b] = await cluster.openAll(['a', 'b']);
        const most = Number.MAX_SAFE_INTEGER;
        const keyOf = (index: number, bytes: number): string => String(index).padEnd(bytes, '.');
        const batchOf = (count: number, keyBytes: number, valueBytes: number): SingleInput[] =>
          Array.from({ length: count }, (_, at) => ({
            type: 'set',
            key: keyOf(at, keyBytes),
            value: new Uint8Array(valueBytes),
          }));
        for (const commands of [
          batchOf(100_000, 8, 64),
          batchOf(127, KEY_BYTES_MAX, 0),
          [{ ...SET, key: '', value: '', version: 2 ** 52, timestamp: most, expiresAt: most }],
          [{ ...SET, timestamp: 0, expiresAt: 1 }],
          [{ type: 'delete', key: 'gone', version: 1, timestamp: most }],
          [{ ...SET, system: 'another' }],
        ] satisfies SingleInput[][]) {
          expect((await a.commit(commands, { requestId: `😀 ${a.position}` })).applied).toBe(true);
        }
        await cluster.time.until(async () => (await cluster.firstIndex()) > 1);
        const c = await cluster.open('c');
        const figures = await Promise.all(
          [a, b, c].map(async (store) => [await store.count(), store.position]),
        );
        expect(figures).toEqual([a, b, c].map(() => [100_128, a.position]));
      },
      { logBytes: 24 * MEBIBYTE },
    ),
);

test('sets are refused while most disks are nearly full; deletes and repeated requests are not', () =>
  simulate(async (cluster) => {
    const [a, b, c] = await cluster.openAll(['a', 'b', 'c']);
    const first = await a.commit([SET], { requestId: 'r' });
    const leaveLittle = async (name: string): Promise<void> => {
      const { disk } = cluster.host(name);
      const other = disk.create('/other');
      other.truncate(16 * MEBIBYTE);
      disk.capacity = disk.usedBytes + MEBIBYTE / 2;
      await cluster.time.sleep(3_000);
    };
    await leaveLittle('b');
    expect(await a.put('one', 'v')).toBe('applied');
    await leaveLittle('c');
    await expect(a.put('two', 'v')).rejects.toMatchObject({ code: 'CLUSTER_NO_SPACE' });
    expect(a.stats().isShortOfSpace).toBe(true);
    expect(await a.delete('one')).toBe('removed');
    expect(await a.commit([SET], { requestId: 'r' })).toEqual(first);
    expect((await a.commit([SET], { freesRoom: true })).applied).toBe(true);
    cluster.host('c').disk.capacity = Infinity;
    await cluster.time.sleep(3_000);
    expect(await a.put('two', 'v')).toBe('applied');
    await expectSame(a, b, c);
  }));

test('one store near its limits is enough to refuse sets', () => {
  const segments = (length: number) => ({ segments: { length }, indexedKeys: 0 });
  expect([870, 871].map((count) => isEngineNearLimits(segments(count)))).toEqual([false, true]);
  expect(isEngineNearLimits(segments(871), 128 * 1024 * MEBIBYTE)).toBe(false);
  expect(isEngineNearLimits({ ...segments(1), indexedKeys: 400_000_000 })).toBe(true);
  expect(shortageOf([{ node: 'a' }, { node: 'b' }, { node: 'c', shortage: 'engine' }])).toContain(
    'store of c',
  );
});
