/** A released lock leaves no entry, so an export lacked its version, and the importing store gave out lower fencing tokens. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { HttpStore } from '@htkv/client';
import { acquireLock } from '@htkv/coordination';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { Resources, type Use } from '@htkv/development/resources';
import { SingleNodeEngine, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { open } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };
/** Enough for a lock in each shard. */
const LOCKS = ['a', 'b', 'c', 'd', 'e', 'f'];
const FORMATS = ['jsonl', 'json', 'cbor'];

interface Place {
  /** How htkvctl finds it. */
  readonly words: readonly ['--data-dir' | '--url', string];
  readonly visit: <Result>(call: (store: KvStore) => Result | Promise<Result>) => Promise<Result>;
}

const openEngine = (dataDir = freshDirectory()): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open({ ...CONFIG, dataDir });

async function served(use: Use, store: KvStore, namespaces?: StorageManager): Promise<Place> {
  const server = use(await serveStore({ store, namespaces, host: '127.0.0.1', port: 0, logLevel: 'silent' }));
  await namespaces?.createNamespace('shop');
  const url = namespaces === undefined ? server.url : `${server.url}/ns/shop`;
  const client = use(new HttpStore(url));
  return { words: ['--url', url], visit: async (call) => call(client) };
}

async function directory(): Promise<Place> {
  const dataDir = freshDirectory();
  const visit: Place['visit'] = async (call) => {
    await using engine = await openEngine(dataDir);
    return await call(engine);
  };
  return { words: ['--data-dir', dataDir], visit };
}

const PLACES: Record<string, (use: Use) => Promise<Place>> = {
  'a directory': directory,
  async 'a directory in use'(use) {
    const dataDir = freshDirectory();
    const { store } = use(await open(dataDir, CONFIG));
    return { words: ['--data-dir', dataDir], visit: async (call) => call(store) };
  },
  'a server': async (use) => served(use, use(await openEngine())),
  'a server of a database': async (use) => served(use, use(await open(freshDirectory(), CONFIG)).store),
  'a server of shards': async (use) =>
    served(use, use(await ShardedStore.open([await openEngine(), await openEngine(), await openEngine()]))),
  async 'a namespace'(use) {
    const store = use(await openEngine());
    return served(use, store, use(await StorageManager.open({ store })));
  },
  'a namespace of a folder': async (use) =>
    served(use, use(await openEngine()), use(await StorageManager.open({ dataDir: freshDirectory() }))),
};

async function takeTokens(store: KvStore): Promise<number[]> {
  const tokens: number[] = [];
  for (const name of LOCKS) {
    const lock = await acquireLock(store, name);
    tokens.push(lock.token);
    await lock.release();
  }
  return tokens;
}

/** Resolves with the highest token. A deletion far ahead stands for a long history, in one shard only. */
function fill(place: Place, keys: readonly string[], valueBytes = 1): Promise<number> {
  return place.visit(async (store) => {
    for (const key of keys) await store.put(key, new Uint8Array(valueBytes));
    await store.commit([{ type: 'delete', key: 'locks/a', version: 2 ** 33 }]);
    return Math.max(...(await takeTokens(store)));
  });
}

async function run(...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await runCommand(words);
  expect([code, stderr]).toEqual([0, expect.not.stringMatching(/unknown|expired|fencing/)]);
  return stdout;
}

async function exported(place: Place, ...words: string[]): Promise<string> {
  const file = join(freshDirectory(), 'entries');
  await run('export', ...place.words, '-o', file, ...words);
  return file;
}

async function expectMoved(target: Place, keys: readonly string[], token: number): Promise<void> {
  const found = await target.visit((store) => store.keys().toArray());
  expect(found.map((key) => Buffer.from(key).toString())).toEqual(keys);
  expect(Math.min(...(await target.visit(takeTokens)))).toBeGreaterThan(token);
}

test.for(Object.keys(PLACES))('tokens continue when %s is moved by htkvctl', async (kind) => {
  for (const [round, keys] of [[], ['m', 'z']].entries()) {
    await using resources = new Resources();
    const [source, target] = [await PLACES[kind]!(resources.use), await PLACES[kind]!(resources.use)];
    const token = await fill(source, keys);
    const file = await exported(source, '--format', FORMATS[(round + kind.length) % FORMATS.length]!);
    const summary = await run('import', ...target.words, '--keep-versions', '--json', file);
    expect(JSON.parse(summary)).toEqual({ entries: keys.length, skipped: 0, stale: 0 });
    await expectMoved(target, keys, token);
  }
});

test.for(['a server', 'a server of shards', 'a namespace'])('and by the routes of %s', async (kind) => {
  for (const [format, keys] of [
    ['jsonl', []],
    ['cbor', ['one', 'two']],
  ] as const) {
    await using resources = new Resources();
    const [source, target] = [await PLACES[kind]!(resources.use), await PLACES[kind]!(resources.use)];
    const token = await fill(source, keys);
    const body = await (await fetch(`${source.words[1]}/export?format=${format}`)).arrayBuffer();
    const response = await fetch(`${target.words[1]}/import?keepVersions=true`, { method: 'POST', body });
    expect(await response.json()).toEqual({ imported: keys.length });
    await expectMoved(target, keys, token);
  }
});

const UNVERSIONED =
  'without a version, so versions and fencing tokens may go back; export as JSON or CBOR instead';
const COLUMNS = Array.from({ length: 30 }, (_, index) => `c${index}`).join(',');

test.for<[what: string, content: string]>([
  ['CSV', 'key,value\na,1\nb,2\n'],
  ['CSV with many other notes', `key,value,${COLUMNS}\na,1${','.repeat(30)}\nb,2${','.repeat(30)}\n`],
  ['JSON', '[{"key":"a","value":"1"},{"key":"b","value":"2","version":7},{"key":"c","value":"3"}]'],
  ['Redis commands', 'SET a 1\nSET b 2\nDEL c\n'],
])('an import that keeps versions counts the entries of %s that have none', async ([, content]) => {
  await using resources = new Resources();
  const file = join(freshDirectory(), 'entries');
  writeFileSync(file, content);
  for (const words of [[], ['--dry-run'], ['--existing', 'fail']]) {
    expect(
      await runCommand(['import', '-d', freshDirectory(), '--keep-versions', ...words, file]),
    ).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(`\n2 entries ${UNVERSIONED}\n`),
    });
  }
  const { stderr } = await runCommand(['import', '-d', freshDirectory(), file]);
  expect(stderr).not.toContain(UNVERSIONED);

  const { words } = await served(resources.use, resources.use(await openEngine()));
  const post = async (query: string): Promise<string> =>
    (await fetch(`${words[1]}/import${query}`, { method: 'POST', body: content })).text();
  expect(await post('?keepVersions=true')).toContain(`"entries ${UNVERSIONED}: 2"`);
  expect(await post('')).not.toContain(UNVERSIONED);
});

test('a prefix with long values carries the counter, also to an import that skips its entry', async () => {
  const [source, target] = [await directory(), await directory()];
  const token = await fill(source, ['app/1', 'app/2', 'other'], 2 ** 20 + 1);
  const file = await exported(source, '--prefix', 'app/', '--format', 'cbor');
  await run('import', ...target.words, '--keep-versions', '--skip', '1', file);
  await expectMoved(target, ['app/2'], token);
  expect(await run('export', ...source.words, '--prefix', 'absent')).toBe('');
});

test.for(['jsonl', 'cbor'])('a resumed export of %s has the counter of its last run', async (format) => {
  const source = await directory();
  await fill(source, ['a', 'z']);
  const file = await exported(source, '--format', format);
  const whole = readFileSync(file);
  const resume = (): Promise<string> => run('export', ...source.words, '-f', format, '-o', file, '--resume');
  // Cut within the counter, and not at all.
  for (const bytes of [whole.subarray(0, -5), whole]) {
    writeFileSync(file, bytes);
    await resume();
    expect(readFileSync(file)).toEqual(whole);
  }
  for (let round = 0; round < 2; round += 1) {
    const [token, target] = [Math.max(...(await source.visit(takeTokens))), await directory()];
    await resume();
    await run('import', ...target.words, '--keep-versions', file);
    await expectMoved(target, ['a', 'z'], token);
  }
});

test('an export has no counter that an entry has, and an import without versions ignores one', async () => {
  const [source, target] = [await directory(), await directory()];
  await fill(source, []);
  await run('import', ...target.words, await exported(source));
  expect(await target.visit(takeTokens)).toContain(1);
  await source.visit((store) => store.put('last', ''));
  expect(await run('export', ...source.words)).not.toContain('versionCounter');
});
