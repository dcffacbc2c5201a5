/** What the sets have in common: a list of what was written, its digest, and ways to open and to copy a store. */
import assert from 'node:assert/strict';
import { cpSync, statSync } from 'node:fs';

import { SingleNodeEngine } from 'hightower-kv';

import { sha256, shownKey } from './describe.mjs';

/** No work in the background, and no thread: the files are what was written, and stand still while they are copied. */
export const QUIET = { compactionIntervalMs: 0, expirySweepIntervalMs: 0, scrubIntervalMs: 0, workerThreads: 0, ballastBytes: 0 };

export const openEngine = (dataDir, config) => SingleNodeEngine.open({ dataDir, ...QUIET, ...config });

/** Copies a folder that is in use. That gives what a process leaves which is killed at this moment. */
export const takeImage = (from, to) => cpSync(from, to, { recursive: true, filter: (path) => !/\.htkv-(?:shared|spare)$/.test(path) });

/** A store recognises a copy by its inode. Updating the stored inode makes an unpacked directory the original, as in an upgrade in place. */
export async function openAsOriginal(dataDir) {
  const engine = await openEngine(dataDir);
  const record = JSON.parse(text(await engine.system('backup').get('shipped')));
  record.note.directory = String(statSync(dataDir, { bigint: true }).ino);
  await engine.system('backup').put('shipped', JSON.stringify(record));
  return engine;
}

export const digits = (number) => String(number).padStart(5, '0');

export const text = (bytes) => (bytes === undefined ? undefined : Buffer.from(bytes).toString());

/** Of entries in their order: how many there are, a digest of all keys and values, and the first and last key in clear. */
export async function contentsOf(entries) {
  const all = await Array.fromAsync(entries);
  const digest = sha256(all.map(([key, value]) => `${Buffer.from(key).toString('hex')}:${sha256(value)}`).join());
  return { count: all.length, digest, ends: all.length === 0 ? [] : [all[0], all.at(-1)].map(([key]) => shownKey(key)) };
}

/** Writes to a store, and notes what that must then hold. So no expectation comes from what the release has read back. */
export class Ledger {
  entries = new Map();

  constructor(store) {
    this.store = store;
  }

  /** `entryAt` gives `[key, value]` for each number below `count`; keys are text. */
  async fill(count, entryAt, options) {
    const entries = Array.from({ length: count }, (_, index) => entryAt(index));
    await this.store.putMany(entries, options);
    for (const [key, value] of entries) this.entries.set(key, value);
  }

  put(key, value, options) {
    return this.fill(1, () => [key, value], options);
  }

  async delete(test) {
    const keys = [...this.entries.keys()].filter(test);
    await this.store.submitBatch(keys.map((key) => ({ type: 'delete', key })));
    for (const key of keys) this.entries.delete(key);
  }

  contents() {
    const entries = Array.from(this.entries, ([key, value]) => [Buffer.from(key), Buffer.from(value)]);
    return contentsOf(entries.sort(([one], [other]) => Buffer.compare(one, other)));
  }
}

/** Throws unless `store` holds `expected`: in order, backwards, by its count, and key by key. */
export async function assertContents(store, expected, what) {
  const entries = await store.entries().toArray();
  assert.deepEqual(await contentsOf(entries), expected, `${what}: all entries`);
  assert.deepEqual(await contentsOf((await store.entries({ reverse: true }).toArray()).reverse()), expected, `${what}: backwards`);
  assert.equal(await store.count(), expected.count, `${what}: the count`);
  const values = await store.getMany(entries.map(([key]) => key));
  assert.deepEqual(await contentsOf(entries.map(([key], index) => [key, values[index] ?? 'missing'])), expected, `${what}: key by key`);
}
