/**
 * Proves that the bookkeeping of shards costs no user key: a store of a folder loses each of its system keys of sharding in turn, and
 * opens with all keys, both with `tolerateDamage` and after a salvage. A store that is lost whole is noticed, and costs only its namespaces.
 */
import { cpSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { forCases } from '@htkv/development/trials';
import { SingleNodeEngine, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { ShardedStore } from '@htkv/sharding';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { runCommand } from './captured-io.ts';

const ENGINE = { memoryBudget: 2 ** 20, workerThreads: 0, ballastBytes: 0, durability: 'os' } as const;
const KEYS = Array.from({ length: 150 }, (_, index) => `key ${index}`).toSorted();

interface Opened extends AsyncDisposable {
  readonly store: KvStore;
}

beforeEach(() => void vi.spyOn(process, 'emitWarning').mockReturnValue());
afterEach(() => void vi.restoreAllMocks());

/** As a program that has resized: it passes one shard, and opens the others on request. */
async function openShards(folder: string, tolerateDamage = false): Promise<Opened & { store: ShardedStore }> {
  const open = (index: number): Promise<SingleNodeEngine> =>
    SingleNodeEngine.open({ ...ENGINE, tolerateDamage, dataDir: join(folder, String(index)) });
  const store = await ShardedStore.open([await open(0)], { open });
  return { store, [Symbol.asyncDispose]: () => store.close() };
}

async function openNamespace(dataDir: string, tolerateDamage = false): Promise<Opened> {
  const storage = await StorageManager.open({ dataDir, engine: { ...ENGINE, tolerateDamage } });
  return { store: storage.namespace('shop').store, [Symbol.asyncDispose]: () => storage.close() };
}

async function makeShards(): Promise<string> {
  const folder = freshDirectory();
  await using opened = await openShards(folder);
  await opened.store.resize(3);
  await opened.store.putMany(KEYS.map((key) => [key, key]));
  return folder;
}

async function makeNamespaces(): Promise<string> {
  const dataDir = freshDirectory();
  await using storage = await StorageManager.open({ dataDir, engine: ENGINE });
  await (await storage.createNamespace('small', { shardCount: 1 })).set('key', 'value');
  await (
    await storage.createNamespace('shop', { shardCount: 3 })
  ).store.putMany(KEYS.map((key) => [key, key]));
  return dataDir;
}

function copyOf(folder: string): string {
  const copy = freshDirectory();
  cpSync(folder, copy, { recursive: true });
  return copy;
}

async function expectAllKeys(opening: Promise<Opened>, why: string): Promise<void> {
  await using opened = await opening;
  const text = new TextDecoder();
  expect(
    (await opened.store.getMany(KEYS)).map((value) => text.decode(value)),
    why,
  ).toEqual(KEYS);
}

async function salvageInPlace(store: string): Promise<void> {
  const saved = join(freshDirectory(), 'saved');
  const { code, stdout } = await runCommand(['salvage', store, saved]);
  expect(code).toBe(stdout.startsWith('lost:') ? 5 : 0);
  rmSync(store, { recursive: true });
  renameSync(saved, store);
}

const KINDS = {
  shards: [makeShards, openShards],
  namespaces: [makeNamespaces, openNamespace],
} as const;

test.for(Object.entries(KINDS))(
  'a damaged system key of %s costs no other key',
  async ([kind, [make, open]]) => {
    const whole = await make();
    const spots = globSync('[01]/segment-*', { cwd: whole }).flatMap((file) =>
      Array.from(
        readFileSync(join(whole, file), 'latin1').matchAll(/place|layout|complete run|batch\//g),
        (found) => ({
          file,
          offset: found.index,
          name: found[0],
        }),
      ),
    );
    expect(new Set(spots.map(({ name }) => name)).size).toBe(4);
    await forCases(`system keys of ${kind}`, spots, 3, async ({ file, offset, name }) => {
      const tolerated = copyOf(whole);
      const bytes = readFileSync(join(tolerated, file));
      bytes[offset]! ^= 1;
      writeFileSync(join(tolerated, file), bytes);
      const salvaged = copyOf(tolerated);
      const why = `${name} at ${offset} of ${file}`;
      await expectAllKeys(open(tolerated, true), why);
      await salvageInPlace(join(salvaged, file, '..'));
      await expectAllKeys(open(salvaged), why);
    });
  },
);

test.for([0, 1])('shard %i opens after it has lost all of its system keys', async (index) => {
  const folder = await makeShards();
  {
    await using engine = await SingleNodeEngine.open({ ...ENGINE, dataDir: join(folder, String(index)) });
    await engine.system('sharding').clear();
  }
  const engines = await Promise.all(
    ['0', '1', '2'].map((name) => SingleNodeEngine.open({ ...ENGINE, dataDir: join(folder, name) })),
  );
  await (await ShardedStore.open(engines)).close();
  await expectAllKeys(openShards(folder), 'after the repair');
});

test.for(['1', '2'])(
  'the loss of store %s is noticed, also after a start has created it again',
  async (name) => {
    const dataDir = await makeNamespaces();
    rmSync(join(dataDir, name), { recursive: true });
    const backup = join(freshDirectory(), 'backup');
    for (const when of ['before the start', 'after it']) {
      expect(await runCommand(['check', dataDir]), when).toMatchObject({
        code: 5,
        stdout: expect.stringContaining(`${join(dataDir, name)} at byte 0: expected a store`),
      });
      expect((await runCommand(['backup', '-d', dataDir, backup])).stderr, when).toContain(
        'STORAGE_INCOMPLETE',
      );
      await expect(openNamespace(dataDir)).rejects.toMatchObject({
        code: 'SHARDING_WRONG_SHARD',
        message: expect.stringMatching(/"shop".*tolerateDamage/),
      });
    }
    expect(await runCommand(['backup', '-d', dataDir, '--skip-damaged', backup])).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('are lost'),
    });
    {
      await using storage = await StorageManager.open({
        dataDir,
        engine: { ...ENGINE, tolerateDamage: true },
      });
      expect(await storage.namespace('small').listKeys()).toHaveLength(1);
      expect(() => storage.namespace('shop')).toThrow(
        expect.objectContaining({ code: 'SHARDING_WRONG_SHARD' }),
      );
      await storage.deleteNamespace('shop');
    }
    expect(await runCommand(['check', dataDir])).toMatchObject({ code: 0 });
  },
);

test('the loss of the last shard is noticed', async () => {
  const folder = await makeShards();
  expect(await runCommand(['check', folder])).toMatchObject({ code: 0 });
  rmSync(join(folder, '2'), { recursive: true });
  expect(await runCommand(['check', folder])).toMatchObject({ code: 5 });
});
