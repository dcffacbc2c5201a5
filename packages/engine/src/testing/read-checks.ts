/** Reads of single keys: what is there, what is not, and who owns the bytes. */
import { deepEqual, equal } from 'node:assert/strict';

import { failsWith, text, type StoreCheck } from './store-check.ts';

export const readChecks: Record<string, StoreCheck> = {
  async 'an absent key is undefined'(store) {
    equal(await store.get('k'), undefined);
    equal(await store.getEntry('k'), undefined);
    equal(await store.has('k'), false);
  },

  async 'an entry has what was written'(store) {
    const before = Date.UTC(2000, 0);
    await store.put('k', 'v', { expiresAt: 9_000_000_000_000 });
    const entry = (await store.getEntry('k'))!;
    equal(text(entry.value), 'v');
    equal(entry.expiresAt, 9_000_000_000_000);
    equal(Number.isSafeInteger(entry.version) && entry.version > 0, true);
    equal(entry.timestamp > before, true);
    await store.put('k', 'w');
    equal('expiresAt' in (await store.getEntry('k'))!, false);
  },

  async 'text stands for its bytes in UTF-8'(store) {
    await store.put('ключ', 'значение');
    equal(text(await store.get(new TextEncoder().encode('ключ'))), 'значение');
  },

  async 'any bytes are a key and a value, none too'(store) {
    const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
    const none = new Uint8Array();
    await store.put(all, none);
    await store.put(none, all);
    deepEqual(new Uint8Array((await store.get(all))!), none);
    deepEqual(new Uint8Array((await store.get(none))!), all);
    equal(await store.has(all.subarray(0, 255)), false);
  },

  async 'a large value comes back whole'(store) {
    const value = Uint8Array.from({ length: 300_000 }, (_, index) => (index * 7) % 251);
    await store.put('large', value);
    equal(Buffer.compare((await store.get('large'))!, value), 0);
  },

  async 'many keys are read in their order, each as often as it is named'(store) {
    await store.put('a', '1');
    await store.put('b', '2');
    const keys = ['b', 'absent', 'a', 'b'];
    deepEqual((await store.getMany(keys)).map(text), ['2', undefined, '1', '2']);
    deepEqual(await store.hasMany(new Set(keys)), [true, false, true]);
    deepEqual(await store.getMany([]), []);
  },

  async 'results belong to the caller, and arguments after the call too'(store) {
    const key = new TextEncoder().encode('key');
    const value = new TextEncoder().encode('value');
    await store.put(key, value);
    key.fill(0);
    value.fill(0);
    const read = (await store.get('key'))!;
    equal(text(read), 'value');
    read.fill(0);
    equal(text(await store.get('key')), 'value');
  },

  async 'an entry that has expired is absent'(store) {
    await store.put('past', 'v', { expiresAt: 1 });
    await store.put('now', 'v', { ttl: 0 });
    await store.put('future', 'v', { ttl: 3_600_000 });
    deepEqual(await store.hasMany(['past', 'now', 'future']), [false, false, true]);
    deepEqual((await store.getMany(['past', 'now', 'future'])).map(text), [undefined, undefined, 'v']);
  },

  async 'what is no key is refused'(store) {
    await failsWith('VALIDATION_TYPE', () => store.get(5 as never));
    await failsWith('VALIDATION_TYPE', () => store.getEntry(undefined as never));
    await failsWith('VALIDATION_TYPE', () => store.getMany(5 as never));
    await failsWith('VALIDATION_RANGE', () => store.get(new Uint8Array(65_536)));
  },
};
