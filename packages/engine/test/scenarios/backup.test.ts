/** Proves that `backup` makes a whole file or none, and that `skipDamaged` leaves out only what it names. */
import {
  createReadStream,
  globSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { restoreSnapshot, SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { utf8 } from '@htkv/state';
import { afterEach, beforeEach, expect, test } from 'vitest';

let root: string;
let file: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'htkv-backup-'));
  file = join(root, 'kv.backup');
});
afterEach(() => rmSync(root, { recursive: true }));

const open = (name: string, config?: StoreConfig): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open({ dataDir: join(root, name), memoryBudget: 2 ** 20, ballastBytes: 0, ...config });

test('the file has the state at the call, and replaces nothing', async () => {
  await using engine = await open('kv');
  engine.putSync('key', 'before');
  const made = engine.backup(file);
  engine.putSync('key', 'after');
  expect(await made).toEqual({ entries: 1, bytes: statSync(file).size });
  await expect(engine.backup(file)).rejects.toMatchObject({ code: 'STORAGE_EXISTS' });
  await using copy = await open('copy');
  await copy.installSnapshot(createReadStream(file));
  expect(copy.getString('key')).toBe('before');
});

test('of two backups to one path, one succeeds', async () => {
  await using engine = await open('kv');
  const results = await Promise.allSettled([engine.backup(file), engine.backup(file)]);
  expect(results.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  expect(readdirSync(root)).toEqual(['kv', 'kv.backup']);
});

test('a backup that fails leaves no file', async () => {
  await using engine = await open('kv');
  await expect(engine.backup(file, { signal: AbortSignal.abort() })).rejects.toMatchObject({
    name: 'AbortError',
  });
  await expect(engine.backup(join(root, 'kv', 'inside'))).rejects.toMatchObject({
    code: 'STORAGE_FOREIGN_FILE',
  });
  await expect(engine.backup(join(root, 'missing', 'file'))).rejects.toMatchObject({ code: 'STORAGE_IO' });
  await expect(engine.backup('')).rejects.toThrow(TypeError);
  await expect(engine.backup(file, { skipDamaged: 'yes' as never })).rejects.toThrow(TypeError);
  expect(readdirSync(root)).toEqual(['kv']);
});

test('expired entries that compaction drops meanwhile are not missed', async () => {
  let now = 1000;
  await using engine = await open('kv', { clock: () => now, tombstoneGraceMs: 0 });
  await engine.put('expired', '', { expiresAt: 2000 });
  await engine.put('expires later', '', { expiresAt: 4000 });
  now = 3000;
  using snapshot = await engine.takeSnapshot();
  now = 5000;
  await engine.runCompactionNow({ whole: true });
  expect(await restoreSnapshot(snapshot, { put: () => undefined })).toMatchObject({ entries: 1 });
});

test.for([true, false])(
  'damaged keys fail a backup, or are skipped and named (ordered: %s)',
  async (ordered) => {
    await using engine = await open('kv', { ordered });
    for (const keys of [engine, engine.system('own')])
      await keys.putMany([
        ['lost', new Uint8Array(300_000)],
        ['saved', 'value'],
      ]);
    for (const path of globSync(join(root, 'kv', 'value-*'))) truncateSync(path, 1000);
    await expect(engine.backup(file)).rejects.toMatchObject({
      code: 'STORAGE_CORRUPT',
      message: expect.stringContaining('skipDamaged'),
    });
    const skipped = { keys: [{ key: utf8('lost') }, { key: utf8('lost'), system: 'own' }], unnamed: 0 };
    expect(await engine.backup(file, { skipDamaged: true })).toMatchObject({ entries: 1, skipped });

    await using unaware = await open('unaware');
    await expect(unaware.installSnapshot([readFileSync(file)])).rejects.toMatchObject({
      code: 'STORAGE_INCOMPLETE',
    });
    await using copy = await open('copy');
    using snapshot = await engine.takeSnapshot({ skipDamaged: true, valueOf: (_, entry) => entry });
    await copy.installSnapshot(snapshot, { skipDamaged: true });
    expect([snapshot.skipped?.keys.length, copy.size, copy.system('own').count()]).toEqual([2, 1, 1]);
    expect(await copy.backup(join(root, 'next'))).not.toHaveProperty('skipped');
  },
);
