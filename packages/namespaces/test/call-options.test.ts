/** Proves that a namespace honours or refuses options, and does not share its state with callers. */
import { writeFileSync } from 'node:fs';

import { expect, test } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { storageOf, text } from './storage-of.ts';

test('ifAbsent lets one of several writers win, and a range selects keys', async () => {
  const app = await (await storageOf()).createNamespace('app', { shardCount: 2, maxKeys: 2 });
  await app.set('other', 'x');
  const before = await Promise.all(
    ['1', '22', '333'].map((value) => app.set('lock', value, { ifAbsent: true })),
  );
  expect(before.map(text)).toEqual([undefined, '1', '1']);
  expect(await app.stats()).toEqual({ keyCount: 2, totalSize: 2 });
  expect((await app.listKeys({ prefix: 'lo' })).map(text)).toEqual(['lock']);
  await expect(app.set('lock', 'x', { ifVersion: 10 } as object)).rejects.toThrow('use namespace.store');
  expect((await Promise.all(['lock'].map(app.get.bind(app)))).map(text)).toEqual(['1']);
});

test('changes of one key take turns, however often the store is asked for', async () => {
  const app = await (await storageOf()).createNamespace('app', { shardCount: 1 });
  const add = (): Promise<void> =>
    app.store.transaction(async (tx) => tx.put('n', String(Number(text(await tx.get('n')) ?? 0) + 1)));
  await Promise.all(Array.from({ length: 130 }, add));
  expect(text(await app.get('n'))).toBe('130');
});

test('neither a rejected change nor an assignment changes settings or numbers', async () => {
  const config = { shardCount: 1, maxKeys: 5, maxValueSize: 0 };
  const app = await (await storageOf()).createNamespace('app', config);
  for (const key of ['a', 'b']) await app.set(key, 'x');
  await expect(app.updateConfig({ shardCount: 2, maxKeys: 1 })).rejects.toThrow(RangeError);
  Object.assign(app.config, { maxKeys: 1 });
  Object.assign(await app.stats(), { keyCount: 0 });
  expect([app.config, await app.shardKeyCounts()]).toEqual([config, [2]]);
  expect(await app.stats()).toEqual({ keyCount: 2, totalSize: 2 });
});

test('limits are restored if the new shard cannot be opened', async () => {
  const dataDir = freshDirectory();
  const app = await (await storageOf({ dataDir })).createNamespace('app', { shardCount: 1 });
  writeFileSync(`${dataDir}/1`, 'no folder');
  await expect(app.updateConfig({ shardCount: 2, maxKeys: 1 })).rejects.toThrow(dataDir);
  expect(app.config).toEqual({ shardCount: 1, maxKeys: 0, maxValueSize: 0 });
});

test('a name that would come back as another is refused', async () => {
  await expect((await storageOf()).createNamespace('😀'.slice(0, 1))).rejects.toThrow(RangeError);
});

test('a number or text instead of options is refused, as is an unknown option, but not the index of `map`', async () => {
  const app = await (await storageOf()).createNamespace('app', { shardCount: 1 });
  await app.set('k', 'kept');
  for (const call of [
    () => app.set('k', 'v', 60_000 as never),
    () => app.set('k', 'v', { ifNotExists: true } as never),
    () => Reflect.apply(app.update.bind(app), undefined, ['k', 'v', 60_000]) as Promise<unknown>,
    () => app.listKeys('zz' as never),
  ])
    await expect(call()).rejects.toThrow(TypeError);
  expect(await Promise.all(['k'].map(app.get.bind(app)))).toEqual([new TextEncoder().encode('kept')]);
});
