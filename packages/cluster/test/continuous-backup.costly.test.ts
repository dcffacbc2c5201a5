/**
 * Proves that one node at a time ships a continuous backup, that another continues its line, and that the result has the values
 * of all shards. Compression runs in other threads, so this takes real time.
 */
import { continuousBackup, listBackups, restoreBackup, type ContinuousBackup } from '@htkv/backup';
import { ClusterStore, leaveCluster } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { backupPortOf } from '@htkv/engine/internal';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test } from 'vitest';

const ENGINE = { memoryBudget: 2 ** 26, ballastBytes: 0 };

/** One of the values has a file of its own. */
const entries = (prefix: string): [string, string][] =>
  Array.from({ length: 30 }, (_, index) => [
    prefix + index,
    prefix.padEnd(index % 10 === 0 ? 300_000 : 1000, `${index}`),
  ]);

async function open(
  log: MemoryLog,
  node: string,
  dataDir = freshDirectory(),
  engine = ENGINE,
): Promise<ClusterStore> {
  const options = { create: {}, copies: 1, engine, timeoutMs: 600_000, onWarning: () => undefined };
  const store = await ClusterStore.open({ dataDir, log, node, ...options });
  onTestFinished(async () => {
    log.rejoin(node);
    await store.close();
  });
  return store;
}

async function ship(store: ClusterStore, to: MemoryObjects): Promise<ContinuousBackup> {
  const backup = await continuousBackup(store, { to, intervalMs: 20, onFailure: () => undefined });
  onTestFinished(() => backup.close({ timeoutMs: 0 }).catch(() => undefined));
  return backup;
}

async function restoredPlain(from: MemoryObjects): Promise<string> {
  const dataDir = freshDirectory();
  await restoreBackup({ from, dataDir });
  await leaveCluster(dataDir);
  return dataDir;
}

async function expectRestored(from: MemoryObjects, original: ClusterStore): Promise<void> {
  await using engine = await SingleNodeEngine.open({ dataDir: await restoredPlain(from), ...ENGINE });
  const digest = async (store: ClusterStore | SingleNodeEngine): Promise<unknown> =>
    (await store.fullEntries().toArray()).map(([key, { value, version }]) => [
      key,
      Buffer.from(value).toString(),
      version,
    ]);
  expect(await digest(engine)).toEqual(await digest(original));
}

test('a node that has dropped values ships them all, and the next one continues without a snapshot', async () => {
  const [log, objects] = [new MemoryLog(), new MemoryObjects()];
  const [a, b] = [await open(log, 'a'), await open(log, 'b')];
  await a.putMany(entries('before'));
  await until(() => a.stats().valuesElsewhere > 0 && b.stats().valuesElsewhere > 0);
  const [atA, atB] = [await ship(a, objects), await ship(b, objects)];
  await b.put('at', 'b');
  await atB.flush();
  expect([atA.stats().isShipping, atB.stats().isShipping]).toEqual([true, false]);
  await until(() => atB.stats().snapshots === 1);
  await expectRestored(objects, a);

  // The next node has dropped values of these writes by the time that it ships them.
  objects.fault = 'busy';
  await a.putMany(entries('after'));
  await until(() => a.stats().valuesElsewhere + b.stats().valuesElsewhere === 60);
  await until(() => atB.stats().failure?.code === 'TIERING_UNAVAILABLE');
  await expect(atB.flush()).rejects.toMatchObject({ code: 'TIERING_UNAVAILABLE' });
  await expect(atA.close({ timeoutMs: 0 })).rejects.toMatchObject({ code: 'BACKUP_INCOMPLETE' });
  objects.fault = undefined;
  await until(() => atB.stats().isShipping);
  await atB.flush();
  expect(atB.stats()).toMatchObject({ snapshots: 0, gaps: 0, failure: undefined });
  expect(await listBackups({ from: objects })).toMatchObject([{ snapshots: 1, ranges: [{}] }]);
  await expectRestored(objects, b);
});

test('a node continues the backup at once, although it has not synced the commits that are in it', async () => {
  const [log, objects] = [new MemoryLog(), new MemoryObjects()];
  const engine = { ...ENGINE, fsyncIntervalMs: 60_000 };
  const [a, b] = [await open(log, 'a'), await open(log, 'b', undefined, engine)];
  const atA = await ship(a, objects);
  await atA.flush();
  await a.put('key', 'shipped');
  await atA.close();
  // A read applies all earlier commits.
  await b.get('key');
  const failures: Error[] = [];
  const atB = await continuousBackup(b, { to: objects, onFailure: (error) => void failures.push(error) });
  await atB.flush();
  expect([atB.stats().isShipping, failures]).toEqual([true, []]);
  await atB.close();
  await expectRestored(objects, b);
});

test('a node that is cut off is replaced, and ships nothing when it is back', async () => {
  const [log, objects] = [new MemoryLog(), new MemoryObjects()];
  const [a, b] = [await open(log, 'a'), await open(log, 'b')];
  const [atA, atB] = [await ship(a, objects), await ship(b, objects)];
  await atA.flush();
  const { seat } = backupPortOf(a)!;
  seat!.requireTurn();
  await a.put('key', 'before');
  log.isolate('a');
  await b.put('key', 'after');
  await until(() => atB.stats().isShipping);
  // It cannot know yet that it is replaced.
  expect(atA.stats().isShipping).toBe(true);
  expect(() => seat!.requireTurn()).toThrow('may have taken over the backup');
  await atB.flush();
  log.rejoin('a');
  await until(() => !atA.stats().isShipping);
  await a.put('later', '');
  await atA.flush();
  expect(await listBackups({ from: objects })).toMatchObject([{ snapshots: 1, ranges: [{}] }]);
  await expectRestored(objects, a);
});

test('a restored cluster ships to the same place, and any node of another cluster is refused', async () => {
  const objects = new MemoryObjects();
  const old = await open(new MemoryLog(), 'a');
  const backup = await ship(old, objects);
  await expect(ship(old, objects)).rejects.toMatchObject({ code: 'BACKUP_RUNNING' });
  await old.put('old', '1');
  await backup.close();

  const restored = await open(new MemoryLog(), 'a', await restoredPlain(objects));
  await restored.put('new', '2');
  await (await ship(restored, objects)).close();
  expect(await listBackups({ from: objects })).toHaveLength(2);
  await expectRestored(objects, restored);

  const log = new MemoryLog();
  const [first, second] = [await open(log, 'a'), await open(log, 'b')];
  await ship(first, new MemoryObjects());
  await second.reach();
  await expect(ship(second, objects)).rejects.toMatchObject({ code: 'BACKUP_UNRELATED' });
});

test('a node that can upload takes over from one that cannot', async () => {
  const [log, failing] = [new MemoryLog(), new MemoryObjects()];
  const working = Object.assign(new MemoryObjects(), { objects: failing.objects });
  const [a, b] = [await open(log, 'a'), await open(log, 'b')];
  const [atA, atB] = [await ship(a, failing), await ship(b, working)];
  await atA.flush();
  failing.fault = 'busy';
  await b.put('key', 'value');
  await until(() => atB.stats().isShipping && !atA.stats().isShipping);
  await atA.flush();
  await expectRestored(working, b);
});

test('a restored cluster continues above all shipped versions, and notices later writes of its parent', async () => {
  const from = new MemoryObjects();
  const old = await open(new MemoryLog(), 'a');
  const backup = await ship(old, from);
  await backup.flush();
  const first = await SingleNodeEngine.open({ dataDir: await restoredPlain(from), ...ENGINE });
  onTestFinished(() => first.close());
  await old.put('later', '');
  await backup.close();
  await first.commit([{ type: 'set', key: 'lock', value: '', version: 2 ** 51 }]);
  const next = await continuousBackup(first, { to: from, onFailure: () => undefined });
  await next.close();
  expect(next.stats().failure?.code).toBe('BACKUP_AMBIGUOUS');

  const dataDir = freshDirectory();
  await restoreBackup({ from, dataDir, line: backup.stats().line });
  await leaveCluster(dataDir);
  await using second = await SingleNodeEngine.open({ dataDir, ...ENGINE });
  expect(second.latestVersion()).toBeGreaterThan(first.latestVersion());
});
