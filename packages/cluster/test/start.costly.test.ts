/** Proves what a start refuses and waits for, and that a fill which is interrupted anywhere loses nothing. */
import { leaveCluster } from '@htkv/cluster';
import { SingleNodeEngine } from '@htkv/engine';
import { utf8 } from '@htkv/state';
import { expect, test } from 'vitest';

import { ReplicaDirectory } from '../src/replica/replica-directory.ts';
import { balanced, longValue, writeLongValues } from './simulation/long-values.ts';
import { DATA_DIR, expectSame, simulate, text } from './simulation/simulated-cluster.ts';

test('without `create` a node waits for the log, says why, and can be aborted', () =>
  simulate(async (cluster) => {
    const reasons: string[] = [];
    const abort = new AbortController();
    cluster.log.isolate('a');
    const waiting = cluster.open('a', { create: undefined, onWait: (reason) => reasons.push(reason) });
    const aborted = cluster.open('b', { create: undefined, signal: abort.signal });
    await cluster.time.sleep(2_000);
    cluster.log.rejoin('a');
    await cluster.time.sleep(2_000);
    expect(reasons).toEqual([
      'no log server responds',
      'the cluster htkv has no log yet; to restore or convert a store, start the node that holds it with CLUSTER_CREATE=from-data; run `htkv-server init` only to create an empty cluster',
    ]);
    abort.abort('enough');
    await expect(aborted).rejects.toBe('enough');
    await expectSame(await cluster.open('b'), await waiting);
  }));

test('the creator fixes `copies`', () =>
  simulate(async (cluster) => {
    await cluster.open('a', { copies: 2 });
    await expect(cluster.open('b', { copies: 3 })).rejects.toMatchObject({ code: 'CLUSTER_CONFIG' });
    expect((await cluster.open('b')).members).toEqual(['a', 'b']);
  }));

test('the directory of another cluster is refused, and stays as it is', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    await a.put('k', 'v');
    await a.close();
    await cluster.open('b', { name: 'other' });
    await expect(cluster.open('a', { name: 'other' })).rejects.toMatchObject({ code: 'CLUSTER_WRONG_LOG' });
    expect(text(await (await cluster.open('a')).get('k'))).toBe('v');
  }));

test('a second process of a name is refused, unless the first does not respond; then that one is fenced', () =>
  simulate(async (cluster) => {
    const first = await cluster.open('a');
    await expect(cluster.open('elsewhere', { node: 'a' })).rejects.toMatchObject({
      code: 'CLUSTER_NAME_TAKEN',
    });
    await first.put('k', 'first');
    cluster.host('a').suspend();
    const late = first.put('k', 'late');
    const second = await cluster.open('elsewhere', { node: 'a' });
    cluster.host('a').resume();
    await expect(late).rejects.toMatchObject({
      code: expect.stringMatching(/^CLUSTER_(OUTCOME_UNKNOWN|CLOSED)$/),
    });
    expect(await first.ended).toMatchObject({ code: 'CLUSTER_NAME_TAKEN' });
    expect(text(await second.get('k'))).toBe('first');
  }));

test("a node's directory opens only for reading, and a write that bypasses the cluster is noticed", () =>
  simulate(async (cluster) => {
    await (await cluster.open('a')).close();
    const open = (config: object) =>
      SingleNodeEngine.open({ dataDir: DATA_DIR, ...config }, cluster.host('a').environment);
    await expect(open({})).rejects.toMatchObject({ code: 'ENGINE_FOLLOWER' });
    await (await open({ readOnly: true })).close();
    await (await cluster.open('a')).close();
    const follower = await open({ follower: true });
    await follower.applyEntry([{ type: 'set', key: 'k', value: 'v', version: 1, timestamp: 1 }]);
    await follower.close();
    await expect(cluster.open('a')).rejects.toMatchObject({ code: 'CLUSTER_REPLICA_CHANGED' });
  }));

test('a replica that has decided otherwise ends and does not start again; the others continue', () =>
  simulate(async (cluster) => {
    const [a, b, c] = await cluster.openAll(['a', 'b', 'c']);
    await a.put('k', 'v', { ttl: 60_000 });
    // Only this replica sees the entry as present after its time, as a bug might make it.
    const applyCommitsSync = c.replica.applyCommitsSync.bind(c.replica);
    c.replica.applyCommitsSync = (batches, options) => applyCommitsSync(batches, { ...options, now: 0 });
    await cluster.time.sleep(61_000);
    expect(await a.put('k', 'again', { ifAbsent: true })).toBe('applied');
    expect(await c.ended).toMatchObject({ code: 'CLUSTER_DIVERGED' });
    await expect(cluster.open('c')).rejects.toMatchObject({ code: 'CLUSTER_DIVERGED' });
    cluster.host('c').crash('wipe');
    await expectSame(a, b, await cluster.open('c'));
  }));

test('a node ends if the log has lost records that it has applied', () =>
  simulate(async (cluster) => {
    const a = await cluster.open('a');
    await writeLongValues(a, 20);
    await a.close();
    const connection = await cluster.log.connect('htkv', 'operator');
    const settings = (await connection.state())!;
    cluster.log.destroy();
    await connection.create(settings, 3);
    await expect(cluster.open('a')).rejects.toMatchObject({ code: 'CLUSTER_DIVERGED' });
    // Later starts do not ask the log, whose servers may disagree, and so add nothing to it.
    const { last } = (await connection.state())!;
    await expect(cluster.open('a')).rejects.toThrow('a previous run recorded');
    expect((await connection.state())!.last).toBe(last);
    await leaveCluster(DATA_DIR, {}, cluster.host('a').environment);
    await (await cluster.open('a', { name: 'next' })).close();
    expect(await (await cluster.open('a', { name: 'next' })).count()).toBe(20);
  }));

test.for(['stopped', 'cut off'])(
  'a node that was %s ends if the log has gone back meanwhile, and has grown past it again',
  (how) =>
    simulate(async (cluster) => {
      const a = await cluster.open('a');
      await writeLongValues(a, 5);
      if (how === 'stopped') await a.close();
      else cluster.log.isolate('a');
      await cluster.time.sleep(2_000);
      const connection = await cluster.log.connect('htkv', 'operator');
      const settings = (await connection.state())!;
      cluster.log.destroy();
      await connection.create(settings, 3);
      const b = await cluster.open('b');
      for (let count = 0; count < settings.last + 10; count += 1) await b.put('other', `${count}`);
      cluster.log.rejoin('a');
      const ending = how === 'stopped' ? cluster.open('a').catch((error: unknown) => error) : a.ended;
      expect(await ending).toMatchObject({ code: 'CLUSTER_DIVERGED' });
    }),
);

test('a node refuses a log that has restarted from empty, although a server still has the old records', () =>
  simulate(async (cluster) => {
    await (await cluster.open('a')).close();
    const connection = await cluster.log.connect('htkv', 'operator');
    const settings = (await connection.state())!;
    connection.bind(settings.id);
    const old = await connection.read(1);
    await cluster.time.sleep(2_000);
    cluster.log.destroy();
    await connection.create(settings, 3);
    const b = await cluster.open('b');
    for (const { index } of old) await b.put('other', `${index}`);
    const { log } = cluster.host('a');
    const connect: typeof log.connect = async (...names) => {
      const real = await log.connect(...names);
      const read: typeof real.read = async (from) =>
        (await real.read(from)).map((record) => old[record.index - 1] ?? record);
      return { ...real, read };
    };
    await expect(cluster.open('a', { log: { connect } })).rejects.toThrow('its first record is later');
  }));

test('a node that is far behind says that it catches up, not that the log is unavailable', () =>
  simulate(async (cluster) => {
    const [a, b] = await cluster.openAll(['a', 'b']);
    await b.close();
    for (let index = 0; index < 20; index += 1) await a.put('k', `${index}`);
    const { log } = cluster.host('b');
    let isSlow = true;
    const connect: typeof log.connect = async (...names) => {
      const real = await log.connect(...names);
      const read: typeof real.read = async (...range) => {
        if (isSlow) await cluster.time.sleep(500);
        return (await real.read(...range)).slice(0, isSlow ? 1 : undefined);
      };
      return { ...real, read };
    };
    const reasons: string[] = [];
    const onWait = (reason: string): void => {
      reasons.push(reason);
      isSlow = false;
    };
    await expectSame(a, await cluster.open('b', { log: { connect }, onWait }));
    expect(reasons).toEqual(['catching up with the log']);
  }));

test('a running node warns that its log is missing', () =>
  simulate(async (cluster) => {
    await cluster.open('a');
    cluster.log.destroy();
    await cluster.time.sleep(10_000);
    expect(cluster.warnings).toContainEqual(expect.stringContaining('the log is missing'));
  }));

test('a transfer survives lost pieces, the death of its source, and that of its target', () =>
  simulate(
    async (cluster) => {
      const [a, b] = await cluster.openAll(['a', 'b']);
      for (let index = 0; index < 40; index += 1)
        await a.put(`k${index}`, new Uint8Array(200_000).fill(index));
      cluster.log.faults = { loss: 0.1, delayMs: 20 };
      let source = '';
      const onWait = (reason: string): string =>
        (source = /^copying the data from (.)/.exec(reason)?.[1] ?? source);
      const isHalfWay = (): Promise<void> =>
        cluster.time.until(() => cluster.host('c').disk.usedBytes > 1_500_000);
      cluster.open('c').catch(() => {});
      await isHalfWay();
      cluster.host('c').crash('power');
      const opening = cluster.open('c', { onWait });
      await cluster.time.until(() => source !== '');
      await isHalfWay();
      const [killed, left] = source === 'a' ? [a, b] : [b, a];
      cluster.host(killed.node).crash('kill');
      const c = await opening;
      cluster.log.faults = {};
      expect(source).toBe(left.node);
      await expectSame(left, c);
      expect(cluster.host('c').disk.list(`${DATA_DIR}/.filling`)).toEqual([]);
    },
    { logBytes: 1024 * 1024 },
  ));

test('a power loss at any step of the replacement leaves the old store or the new one, whole', () =>
  simulate(async (cluster) => {
    const host = cluster.host('a');
    const { environment, disk } = host;
    const directory = new ReplicaDirectory(DATA_DIR, environment);
    for (const [dataDir, value] of [
      [DATA_DIR, 'old'],
      [directory.staging, 'new'],
    ] as const) {
      await using engine = await SingleNodeEngine.open({ dataDir, ballastBytes: 0 }, environment);
      await engine.putMany([
        ['small', value],
        ['large', value.repeat(200_000)],
      ]);
    }
    const crashes: (typeof disk)[] = [];
    const crashing = new Proxy(disk, {
      get:
        (target, name: keyof typeof disk) =>
        (...words: unknown[]) => {
          for (const _ of [1, 2]) crashes.push(target.crashed({ random: cluster.random }));
          return Reflect.apply(target[name] as () => unknown, target, words);
        },
    });
    // A rename is atomic, and here it takes several calls.
    const moveFile = (source: string, target: string): void => {
      environment.moveFile(source, target);
      for (const path of [DATA_DIR, directory.staging]) disk.syncDirectory(path);
    };
    new ReplicaDirectory(DATA_DIR, { ...environment, fileSystem: crashing, moveFile }).replace();
    const found = new Set<string>();
    for (host.disk of crashes) {
      new ReplicaDirectory(DATA_DIR, host.environment).recover();
      await using engine = await SingleNodeEngine.open(
        { dataDir: DATA_DIR, readOnly: true, memoryBudget: 1 << 20 },
        host.environment,
      );
      const value = engine.getString('small')!;
      expect(engine.get('large')).toEqual(utf8(value.repeat(200_000)));
      found.add(value);
    }
    expect([...found]).toEqual(['old', 'new']);
  }));

test('a new node fills itself from one that lacks its share, and fetches that', () =>
  simulate(
    async (cluster) => {
      const stores = await cluster.openAll(['a', 'b', 'c'], { copies: 1 });
      const keys = await writeLongValues(stores[0], 100);
      await balanced(cluster, stores, keys, 1);
      const d = await cluster.open('d');
      expect((await d.getMany(keys)).map(text)).toEqual(keys.map(longValue));
      await balanced(cluster, [...stores, d], keys, 1);
      expect(d.stats().valuesFetched).toBeGreaterThan(0);
    },
    { logBytes: 32 * 1024 },
  ));
