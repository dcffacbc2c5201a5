/** Proves the public calls on real directories: what a restore has, what is refused, and what a failure leaves. */
import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';

import { continuousBackup, listBackups, restoreBackup, restorePrefix, verifyBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { CodedError, prefixed, SingleNodeEngine } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test, vi } from 'vitest';

import { changesName, nextState, parseName } from '../src/format/names.ts';
import { PieceWriter } from '../src/format/piece.ts';
import { CONFIG, DAY_MS, MANUAL, stateOf, Trial } from './trial.ts';

const KEY = new Uint8Array(32).fill(1);
const OTHER_KEY = new Uint8Array(32).fill(2);

/** Leaves a store with one entry in `dataDir`, shipped and closed, and returns a copy of that directory. */
async function backUpAndCopy(trial: Trial, dataDir: string): Promise<string> {
  const original = await SingleNodeEngine.open({ ...CONFIG, dataDir, clock: () => trial.now });
  await original.put('key', 'of the original');
  await (await trial.start(original)).close();
  await original.close();
  const copyDir = freshDirectory();
  cpSync(dataDir, copyDir, { recursive: true });
  return copyDir;
}

test('a mistaken clear is undone, in a new store and in the running one, after compaction has removed the values', async () => {
  await using trial = new Trial();
  const to = join(freshDirectory(), 'new');
  const engine = trial.open({ maxSegmentSize: 2 ** 16 });
  await using backup = await continuousBackup(engine, { to, ...MANUAL });
  await engine.putMany(Array.from({ length: 2000 }, (_, index) => [`order/${index}`, 'x'.repeat(200)]));
  await engine.put('order/soon', 'gone', { ttl: DAY_MS + 500 });
  await engine.put('order/later', 'there', { ttl: 2 * DAY_MS });
  const [state, at] = [await stateOf(engine), trial.now];
  trial.now += DAY_MS;
  await engine.clear({ prefix: 'order/' });
  await engine.put('order/new', 'since');
  await backup.flush();
  await engine.runCompactionNow();
  trial.now += 1000;

  const report = await restorePrefix(engine, { from: to, prefix: 'order/', at: at + 5000 });
  expect(report).toMatchObject({ at: new Date(at), entries: 2002, written: 2001, deleted: 0 });
  expect(report.warnings).toEqual([]);
  expect(engine.getEntry('order/later')?.expiresAt).toBe(at + 2 * DAY_MS);
  expect(engine.size).toBe(2002);
  await restorePrefix(engine, { from: to, prefix: 'order/n', at, deleteOthers: true });
  expect([engine.size, engine.has('order/new')]).toEqual([2001, false]);
  expect(await stateOf(await trial.restore({ from: to, at }))).toEqual(state);
});

test('no version or position of the original means another write after a restore', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  await using backup = await trial.start(engine);
  const at = trial.now++;
  await engine.commit([{ type: 'set', key: 'lock', value: 'a', version: 2 ** 50 }]);
  await backup.flush();
  await engine.put('lock', 'not shipped');
  const restored = await trial.restore({ at });
  await restored.put('lock', 'b');
  expect(restored.getEntry('lock')!.version).toBeGreaterThan(engine.getEntry('lock')!.version);
  await expect(restored.watch({ since: engine.latestSequence() }).next()).rejects.toMatchObject({
    code: 'ENGINE_SEQUENCE_COMPACTED',
  });
});

test('a write counts at the time of its commit, whatever timestamp its caller gives', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  await using backup = await trial.start(engine);
  trial.now += 1000;
  await backup.flush();
  const at = trial.now++;
  await engine.commit([{ type: 'set', key: 'past', value: '', timestamp: at - 500 }]);
  await engine.commit([{ type: 'set', key: 'future', value: '', timestamp: at + DAY_MS }]);
  await engine.put('present', '');
  trial.now += 1000;
  await backup.flush();
  expect(await verifyBackup({ from: trial.objects, at })).toMatchObject({ entries: 0 });
  expect(await verifyBackup({ from: trial.objects, at: at + 1 })).toMatchObject({ entries: 3 });
});

test('objects are compressed and encrypted, another key is refused, and after a rotation only earlier times need the old one', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  await engine.put('secret name', 'secret value'.repeat(1000));
  const backup = await trial.start(engine, { masterKey: KEY });
  await engine.put('secret too', 'secret value'.repeat(1000));
  await backup.close();
  const bytes = Buffer.concat([...trial.objects.objects.values()]);
  expect([bytes.includes('secret'), bytes.length < 4000]).toEqual([false, true]);
  for (const masterKey of [undefined, OTHER_KEY]) {
    await expect(trial.restore({ masterKey })).rejects.toMatchObject({ code: 'BACKUP_WRONG_KEY' });
    await expect(trial.start(engine, { masterKey })).rejects.toMatchObject({ code: 'BACKUP_WRONG_KEY' });
  }
  const masterKey = { writing: OTHER_KEY, reading: [KEY] };
  trial.now += 10;
  await engine.put('rotated', '');
  await (await trial.start(engine, { masterKey })).close();
  await expect(trial.restore({ masterKey: KEY })).rejects.toMatchObject({ code: 'BACKUP_WRONG_KEY' });
  expect(await stateOf(await trial.restore({ masterKey: OTHER_KEY }))).toEqual(await stateOf(engine));
  expect(await verifyBackup({ from: trial.objects, masterKey, at: trial.now - 1 })).toMatchObject({
    entries: 2,
  });
});

test('each object that is lost or changed is named, with the last time that can be restored', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  const backup = await trial.start(engine);
  for (const key of ['a', 'b', 'c']) {
    trial.now += 1000;
    await engine.put(key, '');
    await backup.flush();
  }
  await backup.close();
  const { objects } = trial.objects;
  const [part, snapshot, ...changes] = [...objects.keys()].sort();
  for (const [name, entries] of [[part!], [snapshot!], [changes[0]!, 0], [changes[1]!, 1]] as const) {
    const bytes = objects.get(name)!;
    const harms = [
      bytes.with(bytes.length - 7, bytes.at(-7)! ^ 1),
      bytes.slice(0, -1),
      objects.get(changes[2]!),
    ];
    for (const harmed of [undefined, ...(name === snapshot ? [] : harms)]) {
      if (harmed === undefined) objects.delete(name);
      else objects.set(name, harmed);
      const dataDir = join(freshDirectory(), 'new');
      const restorableAt = entries === undefined ? undefined : trial.now - 3000 + 1000 * entries;
      const error: unknown = await restoreBackup({ from: trial.objects, dataDir }).catch(
        (each: unknown) => each,
      );
      expect(error).toMatchObject({ code: 'BACKUP_DAMAGED', message: expect.stringContaining(name) });
      expect(error).toHaveProperty('details', { object: name, restorableAt });
      expect(existsSync(dataDir)).toBe(false);
      if (restorableAt === undefined) continue;
      expect(await verifyBackup({ from: trial.objects, at: restorableAt })).toMatchObject({ entries });
    }
    objects.set(name, bytes);
  }
});

test('a wrong time, a taken target, and a place that is empty or cannot be read are told apart', async () => {
  await using trial = new Trial();
  const from = trial.objects;
  await expect(trial.restore()).rejects.toMatchObject({ code: 'BACKUP_NOT_FOUND' });
  expect(await listBackups({ from: freshDirectory() })).toEqual([]);
  const absent = join(freshDirectory(), 'absent');
  await expect(trial.restore({ from: absent })).rejects.toMatchObject({ code: 'TIERING_BUCKET_MISSING' });
  await (await trial.start(trial.open())).close();
  for (const at of [trial.now - 1, Number.MAX_SAFE_INTEGER / 2])
    await expect(trial.restore({ at })).rejects.toMatchObject({ code: 'BACKUP_OUT_OF_RANGE' });
  for (const at of ['2025-06-01T12:00:00', '2025-06-01', '2025-06-31T00:00Z', new Date(Number.NaN)])
    await expect(trial.restore({ at })).rejects.toThrow(RangeError);
  expect(await verifyBackup({ from, at: '2025-06-01T02:00+02:00' })).toMatchObject({
    at: new Date(trial.now),
  });
  const dataDir = freshDirectory();
  writeFileSync(join(dataDir, 'notes'), '');
  await expect(restoreBackup({ from, dataDir })).rejects.toMatchObject({ code: 'BACKUP_TARGET_TAKEN' });
  expect(readdirSync(dataDir)).toEqual(['notes']);
  vi.spyOn(from, 'list').mockRejectedValueOnce(new CodedError('TIERING_DENIED', 'denied'));
  await expect(trial.restore()).rejects.toMatchObject({ code: 'TIERING_DENIED' });
  from.fault = 'busy';
  await expect(listBackups({ from })).rejects.toMatchObject({ code: 'TIERING_UNAVAILABLE' });
  await expect(trial.start(trial.open())).rejects.toMatchObject({ code: 'TIERING_UNAVAILABLE' });
});

test('an unrelated store, shards, views and a second backup are refused', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  await using backup = await trial.start(engine);
  await backup.flush();
  await expect(trial.start(trial.open())).rejects.toMatchObject({
    code: 'BACKUP_UNRELATED',
    message: expect.stringMatching(/new backup location\. Moving .* without any write of this store/),
  });
  await expect(trial.start(engine, { to: new MemoryObjects() })).rejects.toMatchObject({
    code: 'BACKUP_RUNNING',
  });
  const shard = trial.open();
  await using sharded = await ShardedStore.open([shard, trial.open()]);
  for (const store of [sharded, shard])
    await expect(trial.start(store)).rejects.toThrow('does not support shards');
  for (const store of [prefixed(engine, 'a/'), trial.open({ follower: true })])
    await expect(trial.start(store)).rejects.toMatchObject({ code: 'BACKUP_UNSUPPORTED' });
  const dataDir = freshDirectory();
  await expect(trial.start(trial.open({ dataDir }), { to: join(dataDir, 'backup') })).rejects.toThrow(
    'outside',
  );
  for (const to of ['', 'https://example.com/shop', 's3://me:secret@bucket/shop'])
    await expect(trial.start(trial.open(), { to })).rejects.toThrow(/^the location must be s3:/);
});

test('a store and its copy that run side by side are both kept, and a restore asks which', async () => {
  await using trial = new Trial();
  trial.hideClaims();
  const dataDir = freshDirectory();
  const copyDir = await backUpAndCopy(trial, dataDir);
  const engines = [trial.open({ dataDir }), trial.open({ dataDir: copyDir })];
  const backups = await Promise.all(engines.map((engine) => trial.start(engine)));
  for (const [index, engine] of engines.entries()) {
    trial.now += 10;
    await engine.put(`only ${index}`, '');
    await backups[index]!.close();
  }
  await expect(trial.restore()).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
  const lines = await listBackups({ from: trial.objects });
  const states = await Promise.all(lines.map(async ({ line }) => stateOf(await trial.restore({ line }))));
  expect(new Set(states)).toEqual(new Set(await Promise.all(engines.map(stateOf))));
});

test('a copy that keeps less does not prune the line of its idle original', async () => {
  await using trial = new Trial();
  trial.hideClaims();
  const dataDir = freshDirectory();
  const copyDir = await backUpAndCopy(trial, dataDir);
  const original = trial.open({ dataDir });
  await using idle = await trial.start(original);
  const copy = trial.open({ dataDir: copyDir });
  for (let day = 0; day < 5; day += 1) {
    trial.now += DAY_MS;
    await using backup = await trial.start(copy, { keepMs: 1000 });
    await copy.put('key', `of the copy on day ${day}`);
    await backup.flush();
  }
  expect(await listBackups({ from: trial.objects })).toHaveLength(2);
  expect(await stateOf(await trial.restore({ line: idle.stats().line }))).toEqual(await stateOf(original));
});

test('a shorter keepMs counts at once for a store that starts again where it was', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  const at = trial.now;
  await (await trial.start(engine)).close();
  for (let start = 0; start < 5; start += 1) {
    trial.now += 60_000;
    await using backup = await trial.start(engine, { keepMs: 1000 });
    await engine.put('key', String(start));
    await backup.flush();
  }
  await expect(trial.restore({ at })).rejects.toMatchObject({ code: 'BACKUP_OUT_OF_RANGE' });
});

test('a copy that is out of date does not replace its original, until a restore chooses it', async () => {
  await using trial = new Trial();
  trial.hideClaims();
  const dataDir = freshDirectory();
  const copyDir = await backUpAndCopy(trial, dataDir);
  const original = trial.open({ dataDir });
  await using idle = await trial.start(original);
  const at = (trial.now += 10);
  await original.put('later', '');
  await idle.flush();
  trial.now += 10;
  const copy = trial.open({ dataDir: copyDir });
  const stale = await trial.start(copy);
  await stale.flush();
  expect(await verifyBackup({ from: trial.objects })).toMatchObject({ entries: 2 });
  await copy.put('key', 'of the copy');
  await stale.close();
  await expect(trial.restore()).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
  expect(await verifyBackup({ from: trial.objects, at })).toMatchObject({ entries: 2 });

  trial.now += 10;
  await (
    await trial.start(await trial.restore({ line: stale.stats().line }, { clock: () => trial.now }))
  ).close();
  expect(await verifyBackup({ from: trial.objects })).toMatchObject({ entries: 1 });
});

test('a store reports rival lines once, as soon as a restore would ask', async () => {
  await using trial = new Trial();
  const dataDir = freshDirectory();
  const copy = trial.open({ dataDir: await backUpAndCopy(trial, dataDir) });
  const original = trial.open({ dataDir });
  const ship = async (engine: typeof original): Promise<unknown[]> => {
    const reported: unknown[] = [];
    trial.now += 10;
    await using backup = await trial.start(engine, { onFailure: (error) => reported.push(error) });
    for (const pauseMs of [10, 600_000]) {
      trial.now += pauseMs;
      await engine.put('key', String(trial.now));
      await backup.flush();
    }
    return reported;
  };
  // So far the copy is the successor.
  expect(await ship(copy)).toEqual([]);
  const reported = await ship(original);
  const lines = (await listBackups({ from: trial.objects })).map(({ line }) => line).join(' ');
  expect(reported).toMatchObject([{ code: 'BACKUP_AMBIGUOUS', details: { lines } }]);
  await expect(trial.restore()).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS', details: { lines } });
});

test('a store that has moved to another directory is followed', async () => {
  await using trial = new Trial();
  const moved = trial.open({ dataDir: await backUpAndCopy(trial, freshDirectory()) });
  trial.now += 10;
  await moved.put('later', '');
  await (await trial.start(moved)).close();
  expect(await stateOf(await trial.restore())).toEqual(await stateOf(moved));
});

test('of two unrelated stores that have both found the place empty, a restore asks which', async () => {
  await using trial = new Trial();
  const first = await trial.start(trial.open());
  trial.now += 10;
  const elsewhere = new MemoryObjects();
  await (await trial.start(trial.open(), { to: elsewhere })).close();
  await first.close();
  for (const [name, bytes] of elsewhere.objects) trial.objects.objects.set(name, bytes);
  await expect(trial.restore()).rejects.toMatchObject({ code: 'BACKUP_AMBIGUOUS' });
});

test('with a master key, a snapshot or changes that were made without it are restored only on request', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  await (await trial.start(engine, { masterKey: KEY })).close();
  const { objects } = trial.objects;
  const { line, to: from } = parseName([...objects.keys()][0]!)!;
  const name = changesName({ line, from, to: nextState(from, trial.now) });
  objects.set(name, await new PieceWriter(undefined).finish({ name, sequence: 1, version: 1 }));
  const plain = new MemoryObjects();
  await (await trial.start(trial.open(), { to: plain })).close();
  for (const place of [trial.objects, plain]) {
    const point = { from: place, masterKey: KEY };
    await expect(verifyBackup(point)).rejects.toThrow('is not encrypted');
    expect(await verifyBackup({ ...point, allowUnencrypted: true })).toMatchObject({ entries: 0 });
  }
});

test('while the bucket is away, writes go on, the failure shows, and closing is bounded', async () => {
  await using trial = new Trial();
  const engine = trial.open();
  const backup = await trial.start(engine);
  await backup.flush();
  trial.objects.fault = 'busy';
  await engine.put('key', 'value');
  await expect(backup.flush()).rejects.toMatchObject({ code: 'TIERING_UNAVAILABLE' });
  expect(backup.stats()).toMatchObject({ failures: 1, failure: { code: 'TIERING_UNAVAILABLE' } });
  expect(trial.failures).toHaveLength(1);
  trial.objects.fault = 'hanging';
  await expect(backup.close({ timeoutMs: 1 })).rejects.toMatchObject({
    code: 'BACKUP_INCOMPLETE',
    message: expect.stringContaining('if the directory is lost, restore the backup'),
  });
  await expect(backup.flush()).rejects.toMatchObject({ code: 'BACKUP_CLOSED' });
  trial.objects.fault = 'busy';
  await using next = await trial.start(engine);
  trial.objects.fault = undefined;
  await next.flush();
  expect(next.stats()).toMatchObject({
    lagMs: 0,
    failure: undefined,
    snapshots: 0,
    lastSuccessAt: trial.now,
  });
  expect(await stateOf(await trial.restore())).toEqual(await stateOf(engine));
});

test.for(['.changes', '.part', '.snapshot'])(
  'a running backup that misses an object %s says so, and takes a snapshot',
  async (kind) => {
    await using trial = new Trial();
    const engine = trial.open();
    await using backup = await trial.start(engine);
    for (const key of ['a', 'b', 'c']) {
      if (key === 'c')
        trial.objects.objects.delete([...trial.objects.objects.keys()].find((name) => name.endsWith(kind))!);
      trial.now += 60_000;
      await engine.put(key, '');
      await backup.flush();
    }
    expect(trial.failures).toMatchObject([
      { code: 'BACKUP_DAMAGED', message: expect.stringContaining(kind) },
    ]);
    expect(await stateOf(await trial.restore())).toEqual(await stateOf(engine));
  },
);

test('beyond historyBytes a snapshot follows, the list has the gap, and a damaged snapshot is done without if changes cover it', async () => {
  await using trial = new Trial();
  const from = trial.objects;
  const engine = trial.open({ maxSegmentSize: 2 ** 16, historyBytes: 2 ** 17 });
  const backup = await trial.start(engine);
  await backup.flush();
  const begin = new Date(trial.now);
  trial.now += 1000;
  for (let write = 0; write < 100; write += 1) engine.putSync('key', new Uint8Array(4000));
  await engine.runCompactionNow();
  await backup.flush();
  const end = new Date(trial.now);
  expect([backup.stats().gaps, trial.failures]).toMatchObject([1, [{ code: 'BACKUP_GAP' }]]);
  const ranges = [begin, end].map((time) => ({ from: time, to: time }));
  expect(await listBackups({ from })).toMatchObject([{ ranges }]);
  await expect(verifyBackup({ from, at: +begin + 1 })).rejects.toMatchObject({ code: 'BACKUP_OUT_OF_RANGE' });

  trial.now += 2 * DAY_MS;
  await engine.put('later', '');
  await backup.close();
  const parts = [...from.objects.keys()].filter((name) => name.endsWith('.part'));
  from.objects.set(parts[2]!, new Uint8Array(10));
  expect(await verifyBackup({ from })).toMatchObject({ entries: 2, damaged: [parts[2]] });
  from.objects.set(parts[1]!, new Uint8Array(10));
  await expect(verifyBackup({ from })).rejects.toMatchObject({
    details: { object: parts[1], restorableAt: +begin },
  });
});

test('changes and a snapshot of several objects each arrive whole, with a commit that is larger than a block', async () => {
  await using trial = new Trial();
  const to = freshDirectory();
  const engine = trial.open({ memoryBudget: 2 ** 24 });
  const fill = async (name: string, commits: number): Promise<void> => {
    for (let commit = 0; commit < commits; commit += 1) {
      const length = commit === 3 ? 300 : 80;
      await engine.putMany(
        Array.from({ length }, (_, index) => [
          `${name}/${commit}/${index}`,
          randomBytes(2000).toString('hex').padEnd(10_000),
        ]),
      );
    }
  };
  const digestOf = (store: SingleNodeEngine): number =>
    [...store.entries()].reduce((sum, [key, value]) => crc32(value, crc32(key, sum)), 0);
  await fill('snapshot', 12);
  await using backup = await continuousBackup(engine, { to, masterKey: KEY, ...MANUAL });
  await fill('changes', 55);
  await backup.flush();
  const { objects } = backup.stats();
  expect(objects).toBeGreaterThan(1);
  expect(await listBackups({ from: to })).toMatchObject([{ objects: objects + 3 }]);
  expect(digestOf(await trial.restore({ from: to, masterKey: KEY }))).toBe(digestOf(engine));
});
