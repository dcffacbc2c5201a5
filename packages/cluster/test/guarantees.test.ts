/**
 * Proves each row of the table of guarantees in `docs/operate/cluster.md`, in its order, with three copies and the default times. The
 * clock is virtual, so the times that the table names are checked too. `nats` and `processes` repeat the rows on real servers.
 */
import { leaveCluster, type ClusterKvStore } from '@htkv/cluster';
import { SingleNodeEngine } from '@htkv/engine';
import { RUN_SEED } from '@htkv/development/trials';
import { describe, expect, test, vi } from 'vitest';

import { DATA_DIR, expectSame, heldKeys, simulate, text } from './simulation/simulated-cluster.ts';
import { balanced, longValue, writeLongValues } from './simulation/long-values.ts';

const ABC = ['a', 'b', 'c'] as const;
const SMALL_LOG = { logBytes: 32 * 1024 };

describe('a node is killed, stopped or wiped', () => {
  test.for(['kill', 'power', 'wipe'] as const)('after %s the others continue, and it catches up', (how) =>
    simulate(async (cluster) => {
      const [a, b, c] = await cluster.openAll(ABC);
      await c.put('before', '1');
      cluster.host('c').crash(how);
      await a.put('after', '2');
      expect((await b.getMany(['before', 'after'])).map(text)).toEqual(['1', '2']);
      await expectSame(a, b, await cluster.open('c'));
    }),
  );

  test.for(['kill', 'wipe'] as const)('after %s it fills itself, if the log has moved on', (how) =>
    simulate(async (cluster) => {
      const [a, b, c] = await cluster.openAll(ABC);
      await c.put('before', '1');
      cluster.host('c').crash(how);
      await cluster.writeUntilTrimmed(a);
      const again = await cluster.open('c');
      expect(text(await again.local.get('before'))).toBe('1');
      await expectSame(a, b, again);
    }, SMALL_LOG),
  );

  test('one that was stopped never reads what is old; it ends if the log has moved on', () =>
    simulate(async (cluster) => {
      const [a, , c] = await cluster.openAll(ABC);
      cluster.host('c').suspend();
      await a.put('k', 'new');
      const read = c.get('k');
      await cluster.time.sleep(5_000);
      cluster.host('c').resume();
      expect(text(await read)).toBe('new');

      cluster.log.isolate('c');
      await cluster.writeUntilTrimmed(a);
      cluster.log.rejoin('c');
      expect(await c.ended).toMatchObject({ code: 'CLUSTER_BEHIND' });
      await expect(c.local.get('k')).rejects.toMatchObject({ code: 'CLUSTER_CLOSED', cause: await c.ended });
      await expectSame(a, await cluster.open('c'));
    }, SMALL_LOG));
});

test('a node that is cut off refuses after 15 s, and its local reads continue, stale', () =>
  simulate(async (cluster) => {
    const { time, log } = cluster;
    const [a, b, c] = await cluster.openAll(ABC);
    await c.put('k', 'old');
    log.isolate('c');
    await a.put('k', 'new');
    const began = time.monotonicTime();
    await Promise.all([
      expect(c.get('k')).rejects.toMatchObject({ code: 'CLUSTER_UNAVAILABLE' }),
      expect(c.put('k', 'lost')).rejects.toMatchObject({ code: 'CLUSTER_OUTCOME_UNKNOWN' }),
    ]);
    expect((time.monotonicTime() - began) / 1_000).toBeCloseTo(15, 0);
    expect([c.silenceMs > 10_000, b.silenceMs < 1_000]).toEqual([true, true]);
    expect(text(await c.local.get('k'))).toBe('old');
    log.rejoin('c');
    expect(text(await c.get('k'))).toBe('new');
  }));

test('a stall of a node is not silence of the log, and does not hide that the node is cut off', () =>
  simulate(async (cluster) => {
    const { time, log, random } = cluster;
    const [store, host] = [await cluster.open('a'), cluster.host('a')];
    for (let round = 0; round < 30; round += 1) {
      await time.sleep(1_000 + random.below(1_000));
      host.suspend();
      await time.sleep(random.below(4_000));
      expect(store.silenceMs).toBeLessThan(1_000);
      expect(Math.abs(store.now() - time.systemTime())).toBeLessThan(50);
      host.resume();
      for (let turn = 0; turn < 10; turn += 1) {
        await time.sleep(0);
        expect(store.silenceMs).toBeLessThan(1_000);
      }
    }
    log.isolate('a');
    await time.sleep(1_001);
    expect(store.silenceMs).toBeGreaterThan(1_000);
    host.suspend();
    await time.sleep(9_000);
    expect(store.silenceMs).toBeGreaterThan(10_000);
  }));

describe('a full disk', () => {
  test('ends its node; the others continue, and so does the node once it has space', () =>
    simulate(async (cluster) => {
      const [a, b, c] = await cluster.openAll(ABC);
      const { disk } = cluster.host('c');
      disk.capacity = disk.usedBytes + 1_000;
      await writeLongValues(a, 50);
      expect(await c.ended).toMatchObject({
        code: expect.stringMatching(/^(CLUSTER_DIVERGED|STORAGE_NO_SPACE)$/),
      });
      expect(await b.put('k', 'v')).toBe('applied');
      disk.capacity = Infinity;
      await expectSame(a, b, await cluster.open('c'));
    }));

  test.for<[string, (store: ClusterKvStore) => unknown]>([
    ['get', (store) => store.get('k')],
    ['getMany', (store) => store.getMany(['k'])],
    ['has', (store) => store.has('k')],
    ['count', (store) => store.count()],
    ['keys', (store) => store.keys().toArray()],
    ['takeSnapshot', (store) => store.takeSnapshot()],
  ])('never makes %s miss an acknowledged write that the replica has just rolled back', ([, read]) =>
    simulate(async (cluster) => {
      // The engine reports a rollback later; here, never.
      const onWritesLost = vi.spyOn(SingleNodeEngine.prototype, 'onWritesLost').mockReturnValue(() => {});
      const a = await cluster.open('a').finally(() => onWritesLost.mockRestore());
      await a.replica.flush();
      const { disk } = cluster.host('a');
      await a.put('k', new Uint8Array(100_000));
      disk.capacity = disk.usedBytes;
      await expect(a.replica.flush()).rejects.toMatchObject({ code: 'STORAGE_NO_SPACE' });
      await expect(read(a)).rejects.toMatchObject({ code: 'CLUSTER_CLOSED' });
    }),
  );

  test('on all nodes at once loses nothing, and they start again once they have space', async () => {
    // Whether a store has to be rebuilt depends on where its device fills up.
    const reasons: string[] = [];
    for (let trial = 0; reasons.length === 0; trial += 1) {
      expect(trial).toBeLessThan(50);
      await simulate(
        async (cluster) => {
          const [a, b] = await cluster.openAll(['a', 'b'], { engine: { ballastBytes: 1024 * 1024 } });
          const spare = cluster.random.below(300_000);
          for (const { disk } of [cluster.host('a'), cluster.host('b')])
            disk.capacity = disk.usedBytes + spare;
          const written: string[] = [];
          const write = async (key: string): Promise<void> => {
            const value = new Uint8Array(cluster.random.pick([100, 5_000, 40_000]));
            await a.commit([{ type: 'set', key, value }], { freesRoom: true });
            written.push(key);
            return write(`k${written.length}`);
          };
          await expect(write('k0')).rejects.toMatchObject({ code: expect.stringMatching(/^CLUSTER_/) });
          await Promise.all([a.ended, b.close().catch(() => {})]);
          for (const name of ['a', 'b']) cluster.host(name).disk.capacity = Infinity;
          const again = await cluster.open('a', { onWait: (reason) => reasons.push(reason) });
          expect(await again.hasMany(written)).not.toContain(false);
          await expectSame(again, await cluster.open('b'), await cluster.open('c'));
        },
        { seed: `${RUN_SEED} ${trial}` },
      );
    }
    expect(reasons).toEqual([expect.stringContaining('rebuilding')]);
  });
});

test('while the log elects a leader, calls wait, and then succeed once', () =>
  simulate(async (cluster) => {
    const { time, log } = cluster;
    const [a, b] = await cluster.openAll(ABC);
    await b.put('k', 'old');
    log.isDown = true;
    const [counted, read] = [a.increment('count'), b.get('k')];
    await time.sleep(9_000);
    expect(text(await b.local.get('k'))).toBe('old');
    log.isDown = false;
    expect([await counted, text(await read), await b.increment('count')]).toEqual([1, 'old', 2]);
  }));

test('without a quorum of log servers only local reads continue, and nothing expires', () =>
  simulate(async (cluster) => {
    const { log } = cluster;
    const [a] = await cluster.openAll(ABC);
    await a.put('k', 'v', { ttl: 1_000 });
    log.isDown = true;
    await expect(a.get('k')).rejects.toMatchObject({ code: 'CLUSTER_UNAVAILABLE' });
    await expect(a.put('other', 'v')).rejects.toMatchObject({ code: 'CLUSTER_OUTCOME_UNKNOWN' });
    expect(text(await a.local.get('k'))).toBe('v');
    log.isDown = false;
    expect(await a.get('k')).toBeUndefined();
  }));

test('after every node has lost power, all return with every acknowledged write', () =>
  simulate(async (cluster) => {
    const [a] = await cluster.openAll(ABC);
    const keys = await writeLongValues(a, 200);
    expect(await cluster.firstIndex()).toBeGreaterThan(1);
    for (const name of ABC) cluster.host(name).crash('power');
    const again = await Promise.all(ABC.map((name) => cluster.open(name)));
    expect((await again[1]!.local.getMany(keys)).map(text)).toEqual(keys.map(longValue));
    await expectSame(...again);
  }, SMALL_LOG));

test('a single node writes until the log is full; a second one lets it continue', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    await expect(writeLongValues(a, 200)).rejects.toMatchObject({ code: 'CLUSTER_UNAVAILABLE' });
    // Barriers fill the rest.
    await cluster.time.until(() =>
      a.reach().then(
        () => false,
        () => true,
      ),
    );
    expect(text(await a.local.get('k0'))).toBe(longValue('k0'));
    expect(await cluster.firstIndex()).toBe(1);
    expect(cluster.warnings).toContainEqual(expect.stringContaining('nearly full'));
    const b = await cluster.open('b');
    await writeLongValues(a, 200);
    await expectSame(a, b);
  }, SMALL_LOG));

test('while all owners of a shard are down, only its long values are unavailable', () =>
  simulate(async (cluster) => {
    const stores = await cluster.openAll([...ABC, 'd']);
    const d = stores[3];
    const keys = await writeLongValues(d, 40);
    await d.put('short', 'v');
    await balanced(cluster, stores, keys);
    const own = heldKeys(d, 'k');
    const foreign = keys.find((key) => !own.includes(key))!;
    for (const name of ABC) cluster.host(name).crash('kill');
    for (const store of [d, d.local]) {
      await expect(store.get(foreign)).rejects.toMatchObject({ code: 'CLUSTER_VALUE_UNAVAILABLE' });
      expect((await store.getMany([...own, 'short'])).map(text)).toEqual([...own.map(longValue), 'v']);
      expect(await store.has(foreign)).toBe(true);
    }
    await cluster.open('b');
    expect(text(await d.get(foreign))).toBe(longValue(foreign));
  }));

test('the disks of two nodes may be lost; after all three, no node pretends to have the state', () =>
  simulate(async (cluster) => {
    const [a] = await cluster.openAll(ABC);
    await a.put('k', 'v');
    await cluster.writeUntilTrimmed(a);
    for (const name of ['b', 'c']) cluster.host(name).crash('wipe');
    expect(text(await (await cluster.open('b')).get('k'))).toBe('v');

    for (const name of ABC) cluster.host(name).crash('wipe');
    const abort = new AbortController();
    const onWait = (reason: string): void => abort.abort(new Error(reason));
    await expect(cluster.open('a', { signal: abort.signal, onWait })).rejects.toThrow(
      'no running node has the data',
    );
  }, SMALL_LOG));

test('after the log is lost no replica creates another; the furthest one becomes the next cluster', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(ABC);
    await a.put('k', 'v');
    await b.reach();
    cluster.log.destroy();
    await expect(b.put('k', 'lost')).rejects.toMatchObject({ code: 'CLUSTER_UNAVAILABLE' });
    expect(text(await b.local.get('k'))).toBe('v');

    await a.close();
    const abort = new AbortController();
    const onWait = (reason: string): void => abort.abort(new Error(reason));
    await expect(cluster.open('a', { signal: abort.signal, onWait })).rejects.toThrow(
      'the log of htkv is missing',
    );
    await leaveCluster(DATA_DIR, {}, cluster.host('a').environment);
    const next = await cluster.open('a');
    // Nodes of the lost log neither write to the new one nor join it.
    await expect(b.put('k', 'lost')).rejects.toMatchObject({ code: 'CLUSTER_UNAVAILABLE' });
    await b.close();
    await expect(cluster.open('b')).rejects.toMatchObject({ code: 'CLUSTER_WRONG_LOG' });
    cluster.host('b').crash('wipe');
    expect(text(await (await cluster.open('b')).get('k'))).toBe('v');
    expect(next.members).toEqual(['a', 'b']);
  }));

test("a log server's clock that is ahead makes entries expire early, alike on all nodes and for good", () =>
  simulate(async (cluster) => {
    const { time, log } = cluster;
    const stores = await cluster.openAll(ABC);
    const has = (): Promise<boolean[]> => Promise.all(stores.map((store) => store.has('k')));
    await stores[0].put('k', 'v', { ttl: 60_000 });
    expect(await has()).toEqual([true, true, true]);
    log.clockAheadMs = 3_600_000;
    expect(await has()).toEqual([false, false, false]);
    log.clockAheadMs = 0;
    await time.sleep(1_000);
    expect(await has()).toEqual([false, false, false]);
    expect(await stores[1].put('k', 'again', { ifAbsent: true })).toBe('applied');
    await expectSame(...stores);
  }));

test('a corrected clock is followed, alike on nodes that have compacted, have a snapshot or were away', () =>
  simulate(async (cluster) => {
    const { time, log } = cluster;
    const YEAR_MS = 365 * 86_400_000;
    const [a, b, c] = await cluster.openAll(ABC);
    await a.put('expired', 'v', { ttl: 3_600_000 });
    await a.put('deleted', 'v');
    await a.delete('deleted');
    log.clockAheadMs = YEAR_MS;
    await b.put('ahead', 'v');
    await b.replica.runCompactionNow({ whole: true });
    await Promise.all([a.reach(), c.reach()]);
    const [snapshot, backup] = [a.replica.snapshot(), await a.takeSnapshot()];
    log.isolate('c');
    log.clockAheadMs = 0;
    await time.sleep(3_000);
    expect(a.stats().clockAheadMs).toBe(0);
    expect(cluster.warnings).toContainEqual(expect.stringContaining('has been set back'));
    const disposed = { code: 'ENGINE_SNAPSHOT_DISPOSED' };
    expect(() => snapshot.get('ahead')).toThrow(expect.objectContaining(disposed));
    await expect(backup[Symbol.asyncIterator]().next()).rejects.toMatchObject(disposed);
    backup[Symbol.dispose]();
    log.rejoin('c');
    expect([await b.resetClock(), await a.has('expired')]).toEqual([0, false]);
    // Only a tombstone that still counted would refuse these.
    for (const key of ['expired', 'deleted'])
      expect(await a.submit({ type: 'set', key, value: 'again', version: 1 })).toBe('applied');
    await a.put('lock', 'v', { ttl: 1_000 });
    await a.put('session', 'v', { expiresAt: time.systemTime() + 60_000 });
    await time.sleep(2_000);
    for (const { replica } of [a, b]) await replica.runCompactionNow({ whole: true });
    cluster.host('b').crash('power');
    const stores = [a, await cluster.open('b'), c, await cluster.open('d')];
    for (const store of stores) expect(await store.hasMany(['lock', 'session'])).toEqual([false, true]);
    await expectSame(...stores);
  }));

test.for([
  ['a small step', 5_000],
  ['an obviously wrong clock', 10 * 365 * 86_400_000],
] as const)('the time stands still after %s, unless it is reset', ([, backMs]) =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    cluster.log.clockAheadMs = -backMs;
    await cluster.time.sleep(3_000);
    expect(await a.resetClock()).toBeGreaterThan(backMs - 4_000);
    await a.reach();
    expect(a.stats().clockAheadMs).toBe(0);
  }),
);

test.for([false, true])(
  'an empty node serves nothing from a log that has lost all records; written to: %s',
  (isWritten) =>
    simulate(async (cluster) => {
      const a = await cluster.open('a');
      await a.putMany([['k', 'v']]);
      const observer = await cluster.log.connect('htkv', 'observer');
      const settings = (await observer.state())!;
      // As log servers with new disks do it: the stream is back with its settings.
      cluster.log.destroy();
      await observer.create(settings, 1);
      if (isWritten) await a.put('k', 'later').catch(() => {});
      await a.ended;
      for (const create of [undefined, { fromData: true }]) {
        const abort = new AbortController();
        const onWait = (reason: string): void => abort.abort(new Error(reason));
        await expect(cluster.open('b', { create, signal: abort.signal, onWait })).rejects.toThrow(
          isWritten ? 'the log has lost records' : 'the log has no entries',
        );
      }
    }),
);
