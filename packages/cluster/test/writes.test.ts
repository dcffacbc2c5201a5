/** Proves that a commit is decided as an engine decides it, and applied once, at every node alike. */
import { encodeCommand, utf8 } from '@htkv/state';
import { SingleNodeEngine, type Commit, type CommitOptions, type SingleInput } from '@htkv/engine';
import { SubmittedTransactions } from '@htkv/engine/internal';
import type { KvTransaction } from '@htkv/store';
import { Reservations } from '@htkv/store/internal';
import { expect, test } from 'vitest';

import { encodeEntry } from '../src/log/entry.ts';
import { expectSame, simulate, text, type SimulatedCluster } from './simulation/simulated-cluster.ts';

const set = (key: string, value: string): SingleInput[] => [{ type: 'set', key, value }];

/** Appends a record as another program would. */
async function append({ log }: SimulatedCluster, data: Uint8Array): Promise<void> {
  const connection = await log.connect('htkv', 'stranger');
  connection.bind((await connection.state())!.id);
  await connection.append(data, 1_000);
}

test('random commits have the results that an engine gives them', () =>
  simulate(async (cluster) => {
    const { random } = cluster;
    const [a, b] = await cluster.openAll(['a', 'b']);
    const engine = SingleNodeEngine.openSync({ dataDir: '/plain' }, cluster.host('plain').environment);
    const key = (): string => `k${random.below(6)}`;
    const command = (): SingleInput =>
      random.chance(0.5)
        ? { type: 'delete', key: key(), ifPresent: random.chance(0.3) }
        : {
            type: 'set',
            key: key(),
            value: 'v',
            ifAbsent: random.chance(0.3),
            expiresAt: random.chance(0.2) ? 1 : undefined,
          };
    const comparable = ({ applied, outcomes, existed }: Commit): object => ({ applied, outcomes, existed });
    for (let round = 0; round < 40; round += 1) {
      const calls = Array.from({ length: 20 }, (): [SingleInput[], CommitOptions] => [
        Array.from({ length: random.below(4) }, command),
        {
          atomic: random.pick(['perItem', 'allOrNothing']),
          conditions: random.chance(0.3) ? [{ key: key() }] : [],
        },
      ]);
      const results = await Promise.all(calls.map((call) => a.commit(...call)));
      expect(results.map(comparable)).toEqual(calls.map((call) => comparable(engine.commitSync(...call))));
    }
    await expectSame(a, b);
  }));

test('when every message arrives twice and many are lost, each write is applied once', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b'], { timeoutMs: 600_000 });
    const watch = b.watch();
    cluster.log.faults = { loss: 0.2, duplication: 1, delayMs: 20 };
    const write = async (store: typeof a): Promise<void> => {
      for (let count = 0; count < 15; count += 1) await store.put('k', `${store.node}${count}`);
    };
    await Promise.all([write(a), write(b)]);
    cluster.log.faults = {};
    await cluster.time.sleep(5_000);
    await a.delete('k');
    const values: unknown[] = [];
    for await (const change of watch) {
      if (change.type === 'delete') break;
      values.push(text(change.value));
    }
    expect([values.length, new Set(values).size]).toEqual([30, 30]);
  }));

test('a write of unknown outcome is never applied after the next one of its node, nor after a restart', () =>
  simulate(async (cluster) => {
    const held: Uint8Array[] = [];
    let isHolding = false;
    const { log } = cluster.host('a');
    const connect: typeof log.connect = async (...names) => {
      const connection = await log.connect(...names);
      const hold = (data: Uint8Array): Promise<never> =>
        Promise.reject(new Error(`timeout ${held.push(data)}`));
      return { ...connection, append: (data, ms) => (isHolding ? hold(data) : connection.append(data, ms)) };
    };
    const a = await cluster.open('a', { log: { connect }, timeoutMs: 500 });
    const loseWrite = async (): Promise<void> => {
      isHolding = true;
      await expect(a.put('k', 'late')).rejects.toMatchObject({ code: 'CLUSTER_OUTCOME_UNKNOWN' });
      isHolding = false;
    };
    const deliver = async (): Promise<void> => {
      for (const data of held.splice(0)) await append(cluster, data);
    };
    await loseWrite();
    await a.put('k', 'next');
    await deliver();
    expect(text(await a.get('k'))).toBe('next');

    await loseWrite();
    cluster.host('a').crash('kill');
    const again = await cluster.open('a');
    await deliver();
    expect(text(await again.get('k'))).toBe('next');
  }));

test('a request id is decided once within ten minutes, at any node, also if it was refused', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b']);
    const results = await Promise.all(
      [a, a, b].map((store, at) => store.commit(set('k', `${at}`), { requestId: 'x' })),
    );
    expect(results).toEqual([results[0], results[0], results[0]]);
    expect(b.resultOf('x')).toEqual(results[0]);
    expect((await b.getEntry('k'))?.version).toBe(results[0]!.versions[0]);

    const once = { requestId: 'y', conditions: [{ key: 'k' }] };
    const refused = await a.commit(set('other', 'v'), once);
    expect(refused).toMatchObject({ applied: false, versions: [undefined] });
    await a.delete('k');
    await b.close();
    const again = await cluster.open('b');
    await cluster.time.sleep(590_000);
    expect(await again.commit(set('other', 'v'), once)).toStrictEqual(refused);
    await cluster.time.sleep(11_000);
    expect(again.resultOf('y')).toBeUndefined();
    expect((await again.commit(set('other', 'v'), once)).applied).toBe(true);
  }));

test('transactions at several nodes keep a sum, also those of a `CommandSubmitter`', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b', 'c']);
    const third = stores[2];
    const ofThird = new SubmittedTransactions(
      third.replica,
      (batch, options) => third.submit(batch, options),
      { now: () => third.now() },
      new Reservations(),
    );
    const submitted = {
      transaction: (body: (transaction: KvTransaction) => Promise<void>) => ofThird.run(body, {}),
    };
    await stores[2].putMany(['n0', 'n1', 'n2'].map((key) => [key, '0']));
    cluster.log.faults = { delayMs: 3 };
    const transfers = [stores[0], stores[1].local, submitted].map(async (store, at) => {
      for (let round = 0; round < 10; round += 1) {
        await store.transaction(async (transaction) => {
          const all: number[] = [];
          for await (const [, value] of transaction.entries({ prefix: 'n' })) all.push(Number(text(value)));
          transaction.put(`n${at}`, String((all[at] ?? 0) + at + 1));
          transaction.put(`n${(at + 1) % 3}`, String((all[(at + 1) % 3] ?? 0) - at - 1));
        });
      }
    });
    await Promise.all(transfers);
    expect((await stores[0].values().toArray()).map(text)).toEqual(['-20', '10', '10']);
    expect(stores[0].latestSnapshot().latestVersion()).toBe(stores[0].latestVersion());
  }));

test("entries expire by the log's clock while nothing is written, whatever the clocks of the nodes say", () =>
  simulate(async (cluster) => {
    cluster.host('a').clockOffsetMs = 86_400_000;
    cluster.host('b').clockOffsetMs = -86_400_000;
    const [a, b] = await cluster.openAll(['a', 'b']);
    await a.put('k', 'v', { ttl: 5_000 });
    const { position } = a;
    await cluster.time.sleep(4_500);
    expect([await a.local.has('k'), await b.local.has('k')]).toEqual([true, true]);
    await cluster.time.sleep(1_500);
    expect([await a.local.has('k'), await b.local.has('k'), b.position]).toEqual([false, false, position]);
    expect(Math.abs(b.now() - cluster.time.systemTime())).toBeLessThan(10);
  }));

test('timestamps and versions of callers have the same outcomes on a compacted replica', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b']);
    const old = { key: 'k', timestamp: 1 } as const;
    await a.submit({ type: 'delete', ...old, version: 1_000 });
    await a.submit({ type: 'delete', key: 'recent', version: 2_000 });
    await a.submit({ type: 'set', key: 'future', value: 'v', timestamp: Number.MAX_SAFE_INTEGER });
    await b.reach();
    await b.replica.runCompactionNow({ whole: true });
    expect(await a.submit({ type: 'set', ...old, value: 'v', version: 5 })).toBe('applied');
    expect(await a.submit({ type: 'set', key: 'recent', value: 'v', version: 5 })).toBe('ignoredStale');
    expect(await b.getEntry('k')).toMatchObject({ version: 5, timestamp: 1 });
    await expectSame(a, b);
  }));

test('a watch continues at another node, and a position gives a session', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b']);
    let watch = a.watch();
    cluster.log.isolate('b');
    const commits = await Promise.all(Array.from({ length: 20 }, (_, at) => a.commit(set(`k${at}`, 'v'))));
    const seen = [];
    while (seen.length < 8) seen.push((await watch.next()).value!.sequence);
    expect(await b.local.has('k19')).toBe(false);
    cluster.log.rejoin('b');
    await b.reach(commits[19]!.sequence);
    expect(await b.local.has('k19')).toBe(true);
    watch = b.watch({ since: watch.position });
    while (seen.length < 20) seen.push((await watch.next()).value!.sequence);
    expect(seen).toEqual(commits.map(({ sequence }) => sequence));
    await expect(b.reach(b.position + 1)).rejects.toMatchObject({ code: 'VALIDATION_RANGE' });
    await expect(b.reach(-1)).rejects.toMatchObject({ code: 'VALIDATION_RANGE' });
  }));

test('a log of barriers is trimmed too', () =>
  simulate(
    async (cluster) => {
      const [a, b] = await cluster.openAll(['a', 'b']);
      for (let count = 0; count < 3_000; count += 1) await a.reach();
      expect(await cluster.firstIndex()).toBeGreaterThan(500);
      await expectSame(a, b, await cluster.open('c'));
    },
    { logBytes: 2_600 },
  ));

test('barriers advance the position of every node alike', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll(['a', 'b', 'c']);
    await stores[0].put('k', 'v');
    const { position } = stores[0];
    cluster.log.faults = { delayMs: 40 };
    while (stores[0].position < position + 2) await expectSame(...stores);
  }));

test('`close` waits for the writes under way, and refuses new calls', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b']);
    cluster.log.faults = { delayMs: 5 };
    const writes = Array.from({ length: 8 }, (_, at) => a.put(`k${at}`, new Uint8Array(100_000)));
    const closed = a.close();
    await expect(a.put('late', 'v')).rejects.toMatchObject({ code: 'CLUSTER_CLOSED' });
    await expect(a.local.get('k0')).rejects.toMatchObject({ code: 'CLUSTER_CLOSED' });
    await closed;
    expect(await Promise.all(writes)).toEqual(writes.map(() => 'applied'));
    expect([await b.count(), await a.ended]).toMatchObject([8, { code: 'CLUSTER_CLOSED' }]);
  }));

test('the queue of writes is bounded, and what it refuses is not written', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    const value = new Uint8Array(7 * 1024 * 1024);
    cluster.log.isDown = true;
    const writes = Array.from({ length: 10 }, (_, at) => a.put(`k${at}`, value));
    await expect(writes.pop()).rejects.toMatchObject({
      code: 'CLUSTER_UNAVAILABLE',
      message: expect.stringMatching(/too many/),
    });
    expect(a.stats().waitingCommits).toBe(9);
    const codes = (await Promise.allSettled(writes)).map(
      (each) => each.status === 'rejected' && each.reason.code,
    );
    expect(codes).toEqual(['CLUSTER_OUTCOME_UNKNOWN', ...Array<string>(8).fill('CLUSTER_UNAVAILABLE')]);
    cluster.log.isDown = false;
    expect([await a.put('k', value), await a.count()]).toEqual(['applied', 1]);
  }));

test('a node ends at an entry of a later format, at this start and the next', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    const batch = encodeCommand({ type: 'batch', commands: [{ type: 'delete', key: utf8('k') }] });
    const entry = encodeEntry({ node: 'z', epoch: 1, serial: 1, commits: [{ batch, requestId: undefined }] });
    await append(cluster, entry.fill(2, 0, 1));
    expect(await a.ended).toMatchObject({
      code: 'CLUSTER_LOG_UNREADABLE',
      message: expect.stringMatching(/format is 2, but this version reads only format 1/),
    });
    await expect(cluster.open('a')).rejects.toMatchObject({ code: 'CLUSTER_LOG_UNREADABLE' });
  }));
