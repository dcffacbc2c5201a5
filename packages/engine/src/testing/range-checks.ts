/** Ranges: order, bounds, and reading while others write. */
import { deepEqual, equal, rejects } from 'node:assert/strict';

import { contentOf, failsWith, numbered, text, texts, type StoreCheck } from './store-check.ts';

const KEYS = ['', 'a', 'a0', 'a1', 'b', 'c', '\u{10ffff}'];

export const rangeChecks: Record<string, StoreCheck> = {
  async 'keys are in the order of their bytes'(store) {
    const keys = [[], [0], [0, 0], [1], [127], [128], [255], [255, 255]].map(
      (bytes) => new Uint8Array(bytes),
    );
    await store.putMany(keys.toReversed().map((key) => [key, key]));
    deepEqual(
      (await store.keys().toArray()).map((key) => [...key]),
      keys.map((key) => [...key]),
    );
    deepEqual(
      (await store.values({ reverse: true }).toArray()).map((value) => [...value]),
      keys.toReversed().map((key) => [...key]),
    );
  },

  async 'a range has the keys that satisfy every bound'(store) {
    await store.putMany(KEYS.map((key) => [key, 'v']));
    const keysOf = async (range: Parameters<typeof store.keys>[0]): Promise<string[]> =>
      texts(await store.keys(range).toArray());
    deepEqual(await keysOf({}), KEYS);
    deepEqual(await keysOf({ gt: 'a', lte: 'b' }), ['a0', 'a1', 'b']);
    deepEqual(await keysOf({ gte: 'a', lt: 'b' }), ['a', 'a0', 'a1']);
    deepEqual(await keysOf({ prefix: 'a' }), ['a', 'a0', 'a1']);
    deepEqual(await keysOf({ prefix: 'a', gt: 'a0', lt: 'z' }), ['a1']);
    deepEqual(await keysOf({ prefix: 'a', gt: 'b' }), []);
    deepEqual(await keysOf({ gt: 'c', lt: 'a' }), []);
    deepEqual(await keysOf({ prefix: '' }), KEYS);
    deepEqual(await keysOf({ gt: '' }), KEYS.slice(1));
    deepEqual(await keysOf({ lt: '' }), []);
    deepEqual(await keysOf({ reverse: true, limit: 2 }), ['\u{10ffff}', 'c']);
    deepEqual(await keysOf({ reverse: true, lte: 'a1', gt: '' }), ['a1', 'a0', 'a']);
    deepEqual(await keysOf({ limit: 0 }), []);
    equal(await store.count({ prefix: 'a' }), 3);
    equal(await store.count({ limit: 4 }), 4);
    equal(await store.count(), KEYS.length);
  },

  async 'every kind of range returns the same'(store) {
    await store.putMany(KEYS.map((key) => [key, `value of ${key}`]));
    await store.delete('b');
    await store.put('c', 'gone', { expiresAt: 1 });
    const entries = await store.fullEntries().toArray();
    const keys = KEYS.filter((key) => key !== 'b' && key !== 'c');
    deepEqual(texts(entries.map(([key]) => key)), keys);
    for (const [key, entry] of entries) deepEqual(entry, await store.getEntry(key));
    deepEqual(
      await store.versions().toArray(),
      entries.map(([key, { version }]) => [key, version]),
    );
    deepEqual(
      await store.entries().toArray(),
      entries.map(([key, { value }]) => [key, value]),
    );
    deepEqual(
      await store.values().toArray(),
      entries.map(([, { value }]) => value),
    );
  },

  async 'a long range is read in parts, forwards and backwards'(store) {
    const keys = numbered(1_500);
    await store.putMany(keys.map((key) => [key, key]));
    const seen: string[] = [];
    for await (const [key, value] of store.entries()) seen.push(text(key)!, text(value)!);
    deepEqual(
      seen,
      keys.flatMap((key) => [key, key]),
    );
    const reversed: string[] = [];
    for await (const key of store.keys({ reverse: true, gt: keys[99] })) reversed.push(text(key)!);
    deepEqual(reversed, keys.slice(100).toReversed());
    const parts: string[] = [];
    for (;;) {
      const part = texts(await store.keys({ gt: parts.at(-1), limit: 400 }).toArray());
      if (part.length === 0) break;
      parts.push(...part);
    }
    deepEqual(parts, keys);
    equal(await store.count(), 1_500);
  },

  async 'an iteration can be left, repeated and aborted'(store) {
    await store.putMany(numbered(600).map((key) => [key, 'v']));
    const range = store.keys();
    for await (const key of range) {
      equal(text(key), '000000');
      break;
    }
    equal((await range.toArray()).length, 600);
    const controller = new AbortController();
    const read = async (): Promise<void> => {
      for await (const _ of store.keys({ signal: controller.signal })) controller.abort(new Error('enough'));
    };
    await rejects(read, /enough/);
  },

  async 'what is there all the time is seen once, whatever is written meanwhile'(store) {
    const keys = numbered(700);
    await store.putMany(keys.map((key) => [key, 'v']));
    const seen: string[] = [];
    for await (const key of store.keys()) {
      seen.push(text(key)!);
      if (seen.length % 100 === 0)
        await store.putMany([
          [`${text(key)}+`, 'new'],
          [text(key)!, 'changed'],
        ]);
    }
    deepEqual(
      seen.filter((key) => !key.endsWith('+')),
      keys,
    );
  },

  async 'a range is cleared, and nothing beside it'(store) {
    await store.putMany(KEYS.map((key) => [key, 'v']));
    equal(await store.clear({ prefix: 'a' }), 3);
    equal(await store.clear({ gte: 'b', limit: 1 }), 1);
    deepEqual(Object.keys(await contentOf(store)), ['', 'c', '\u{10ffff}']);
    equal(await store.clear(), 3);
    equal(await store.clear(), 0);
    equal(await store.count(), 0);
  },

  async 'a range as a condition holds until anything in it changes'(store) {
    const put = { type: 'set', key: 'b1', value: 'v' } as const;
    await store.putMany([
      ['a1', '1'],
      ['a2', '2'],
    ]);
    const read = { prefix: 'a', versions: await store.versions({ prefix: 'a' }).toArray() };
    const none = { prefix: 'x', versions: [] };
    equal((await store.commit([put], { ranges: [read, none] })).applied, true);
    for (const key of ['a3', 'a1']) {
      await store.put(key, 'changed');
      equal((await store.commit([put], { ranges: [read] })).applied, false);
      await store.delete(key);
    }
    await store.put('x1', 'v');
    equal((await store.commit([put], { ranges: [none] })).applied, false);
  },

  async 'what is no range is refused'(store) {
    await failsWith('VALIDATION_TYPE', () => store.keys({ from: 'a' } as never).toArray());
    await failsWith('VALIDATION_TYPE', () => store.entries({ gt: 5 } as never).toArray());
    await failsWith('VALIDATION_RANGE', () => store.count({ limit: -1 }));
    await failsWith('VALIDATION_TYPE', () => store.clear({ prefix: {} } as never));
    for (const name of ['prefix', 'gt', 'gte', 'lt', 'lte'])
      await failsWith('VALIDATION_TYPE', () => store.clear({ [name]: undefined }));
    await failsWith('VALIDATION_TYPE', () => store.clear({ prefix: '\ud83d' }));
  },
};
