/**
 * Proves what happens when the object store is slow, busy, hangs, loses responses or has lost an object:
 * writes and reads of local values continue, reads of offloaded values fail in time with a code that names
 * the cause, and nothing is ever absent because it cannot be reached.
 */
import { until } from '@htkv/development/real-time';
import { errorCode, type SingleInput } from '@htkv/engine';
import type { TieredStore } from '@htkv/tiering';
import { decodePlace, type Place } from '@htkv/tiering/internal';
import type { ObjectStoreFault } from '@htkv/tiering/testing';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const text = (bytes: Uint8Array | undefined): string | undefined =>
  bytes === undefined ? undefined : new TextDecoder().decode(bytes);
const codeOf = (call: Promise<unknown>): Promise<unknown> => call.then(() => 'done', errorCode);

let trial: TrialTier;
let store: TieredStore;

beforeEach(async () => {
  trial = new TrialTier();
  store = await trial.open({ readTimeoutMs: 200, writeTimeoutMs: 200, cacheBytes: 0 });
  await store.putMany(Array.from({ length: 50 }, (_, key) => [`cold ${key}`, `value ${key}`]));
  await store.tier.migrate(0);
});

afterEach(async () => {
  await store.close();
  await trial.close();
});

test.for<[ObjectStoreFault, string]>([
  ['hanging', 'TIERING_UNAVAILABLE'],
  ['busy', 'TIERING_UNAVAILABLE'],
  ['answers lost', 'TIERING_UNAVAILABLE'],
  ['slow', 'done'],
])('an object store that is %s', async ([fault, code]) => {
  trial.objects.fault = fault;
  const reads = vi.spyOn(trial.objects, 'read');
  expect(await codeOf(Promise.resolve(store.get('cold 1')))).toBe(code);
  expect(await codeOf(Promise.resolve(store.values().toArray()))).toBe(code);
  // The tier has given up by itself, and has not waited for the object store to do so.
  if (fault === 'hanging' || fault === 'answers lost') expect(reads.mock.calls[0]![3].aborted).toBe(true);

  expect(store.has('cold 1')).toBe(true);
  expect(await store.count()).toBe(50);
  await store.put('cold 2', 'new');
  await store.put('here', 'value');
  await store.delete('cold 3');
  expect(text(await store.get('here'))).toBe('value');
  expect(text(await store.get('cold 2'))).toBe('new');
  expect(await store.get('cold 3')).toBe(undefined);
  // What cannot be read now is not damaged.
  expect(await codeOf(store.tier.verify())).toBe(code);
  expect(await codeOf(store.tier.migrate(0))).toBe(code);
  if (code !== 'done') {
    expect(text(trial.engine.get('here'))).toBe('value');
    expect((await store.tier.status()).failure?.code).toBe(code);
  }

  trial.objects.fault = undefined;
  expect(text(await store.get('cold 1'))).toBe('value 1');
  await store.tier.migrate(0);
  expect(trial.engine.getHeld('here')?.outside).toBe(true);
  expect(text(await store.get('here'))).toBe('value');
  expect((await store.tier.status()).failure).toBe(undefined);
  expect((await store.tier.verify()).damages).toEqual([]);
});

test('a lost object is an error for its keys, and for no others', async () => {
  await store.put('here', 'value');
  const name = [...trial.objects.objects.keys()].find((each) => each !== 'owner')!;
  trial.objects.objects.delete(name);
  expect(await codeOf(Promise.resolve(store.get('cold 1')))).toBe('TIERING_OBJECT_MISSING');
  expect(text(await store.get('here'))).toBe('value');
  const { damages } = await store.tier.verify();
  expect(damages.map(String).join('\n')).toContain('50 values are missing');
  await store.put('cold 1', 'again');
  expect(text(await store.get('cold 1'))).toBe('again');
});

test('bulk work continues after a lost object and a damaged value, and names their keys', async () => {
  await store.clear();
  await store.close();
  store = await trial.open({ objectBytes: 11_000, cacheBytes: 0 });
  const names = Array.from({ length: 100 }, (_, key) => `key ${String(key).padStart(2, '0')}`);
  await store.putMany(names.map((name) => [name, new Uint8Array(1000)]));
  await store.tier.migrate(0);
  const { objects } = trial.objects;
  const placeOf = (key: string): Place => decodePlace(trial.engine.getHeld(key)!.value);
  objects.delete(placeOf('key 48').objectId);
  objects.get(placeOf('key 79').objectId)![placeOf('key 79').offset]! ^= 1;
  for (const name of names) if (name.at(-1)! < '8') await store.delete(name);
  const keysOf = (error: unknown): string[] =>
    (error as { keys: Uint8Array[] }).keys.map((key) => text(key)!).sort();
  const lost = ['key 48', 'key 49', 'key 79'];
  const sparse = placeOf('key 99').objectId;
  expect(await store.tier.collectGarbage().catch(keysOf)).toEqual(lost);
  expect(placeOf('key 99').objectId).not.toBe(sparse);
  expect(
    (await store.tier.verify()).damages
      .filter((error) => 'keys' in error)
      .flatMap(keysOf)
      .sort(),
  ).toEqual(lost);
  expect(await store.tier.retire().catch(keysOf)).toEqual(lost);
  expect((await store.tier.status()).values).toBe(3);
  for (const key of lost) await store.delete(key);
  await store.tier.retire();
  expect(trial.engine.values().toArray()).toHaveLength(17);
});

test('a job that fails by itself says so, and runs again', async () => {
  trial.objects.fault = 'busy';
  const failures: unknown[] = [];
  const running = await trial.open({
    intervalMs: 1,
    onFailure: (error) => void failures.push(errorCode(error)),
  });
  await until(() => failures.length > 1);
  await running.close();
  expect(new Set(failures)).toEqual(new Set(['TIERING_UNAVAILABLE']));
});

test('a damaged object costs only the values that cannot be read, and is the failure of the tier until all verifies', async () => {
  await store.putMany([5, 6, 7, 8].map((key) => [`key ${key}`, 'v'.repeat(1000)]));
  await store.tier.migrate(0);
  const { objectId, offset } = decodePlace(trial.engine.getHeld('key 7')!.value);
  trial.objects.objects.get(objectId)![offset]! ^= 1;
  await expect(store.get('key 7')).rejects.toThrow('damaged');
  await store.tier.migrate();
  expect(store.tier.stats()).toMatchObject({ failures: 1, failure: { code: 'TIERING_CORRUPT' } });
  const { damages } = await store.tier.verify();
  expect(damages.flatMap((damage) => (damage as { keys?: Uint8Array[] }).keys ?? [])).toEqual([
    new TextEncoder().encode('key 7'),
  ]);
  await store.delete('key 7');
  await store.tier.erase();
  await store.tier.verify();
  expect(store.tier.stats()).toMatchObject({ failures: 1, failure: undefined });
});

test('a flipped bit is never a wrong value, wherever it is', async () => {
  // The other values make an object that takes longer, and has nothing else in it.
  await store.clear({ gt: 'cold 7' });
  await store.clear({ lt: 'cold 7' });
  await store.tier.collectGarbage();
  const [name, object] = [...trial.objects.objects].findLast(([each]) => each !== 'owner')!;
  for (let at = 0; at < object.length; at += 1) {
    const damaged = object.slice();
    damaged[at]! ^= 1 << (at % 8);
    trial.objects.objects.set(name, damaged);
    const { damages } = await store.tier.verify();
    expect(damages.length, `byte ${at}`).toBeGreaterThan(0);
    const value = await Promise.resolve(store.get('cold 7')).catch(errorCode);
    if (value !== 'TIERING_CORRUPT') expect(text(value as Uint8Array)).toBe('value 7');
  }
});

test('a second store on the same prefix is refused, and the first one continues', async () => {
  const other = new TrialTier();
  const second = await other.open({ objects: trial.objects } as never);
  await second.put('k', 'v');
  expect(await codeOf(second.tier.migrate(0))).toBe('TIERING_PREFIX_TAKEN');
  expect(text(await second.get('k'))).toBe('v');
  await second.close();
  await other.close();
  expect(text(await store.get('cold 1'))).toBe('value 1');
});

test('a cold read is one request for what it needs, and nothing else makes any', async () => {
  await store.close();
  store = await trial.open({ returnAtRead: 0, cacheBytes: 0 });
  const { objects } = trial;
  const before = { reads: objects.reads, writes: objects.writes };
  const command: SingleInput = { type: 'set', key: 'cold 5', value: 'x', ifAbsent: true };
  await store.commit([command]);
  await store.has('cold 5');
  await store.count();
  await store.keys().toArray();
  await store.get('absent');
  await store.delete('cold 6');
  expect({ reads: objects.reads, writes: objects.writes }).toEqual(before);
  const { bytesRead } = objects;
  await store.get('cold 5');
  expect([objects.reads - before.reads, objects.bytesRead - bytesRead]).toEqual([1, 'value 5'.length]);
  await store.values().toArray();
  expect(objects.reads - before.reads).toBeLessThan(4);
});

test('a short value comes with its neighbours, and a damaged one is asked for again', async () => {
  await store.close();
  store = await trial.open({ returnAtRead: 0 });
  const { objects } = trial;
  const before = objects.reads;
  const reads = Array.from({ length: 50 }, async (_, key) => text(await store.get(`cold ${key}`)));
  expect(await Promise.all(reads)).toEqual(Array.from({ length: 50 }, (_, key) => `value ${key}`));
  expect(objects.reads - before).toBe(1);

  await store.close();
  store = await trial.open({ returnAtRead: 0 });
  const [name, object] = [...objects.objects].find(([each]) => each !== 'owner')!;
  objects.objects.set(
    name,
    object.map((byte) => byte ^ 1),
  );
  expect(await codeOf(Promise.resolve(store.get('cold 7')))).toBe('TIERING_CORRUPT');
  objects.objects.set(name, object);
  expect(text(await store.get('cold 7'))).toBe('value 7');
});

test('a value comes back at its second read, as it was', async () => {
  const before = trial.engine.getHeld('cold 4')!;
  expect(text(await store.get('cold 4'))).toBe('value 4');
  expect(trial.engine.getHeld('cold 4')?.outside).toBe(true);
  expect(text(await store.get('cold 4'))).toBe('value 4');
  const { value, ...entry } = trial.engine.getEntry('cold 4')!;
  expect(text(value)).toBe('value 4');
  expect(entry).toEqual({ version: before.version, timestamp: before.timestamp });
});

test('closing does not wait for a server that hangs', async () => {
  trial.objects.fault = 'hanging';
  const patient = await trial.open({ readTimeoutMs: 3_600_000, writeTimeoutMs: 3_600_000 });
  await patient.put('here', 'value');
  const reads = vi.spyOn(trial.objects, 'read');
  const requestsBefore = trial.objects.requests;
  const calls = [codeOf(patient.tier.migrate(0)), codeOf(Promise.resolve(patient.get('cold 1')))];
  await until(() => trial.objects.requests >= requestsBefore + 2);
  await patient.close();
  expect(reads.mock.calls[0]![3].aborted).toBe(true);
  expect(await Promise.all(calls)).toEqual(['TIERING_UNAVAILABLE', 'TIERING_UNAVAILABLE']);
});

test('of two calls of close, both resolve when the tier has ended', async () => {
  let hasEnded = false;
  const first = store.close().then(() => (hasEnded = true));
  await store.close();
  expect(hasEnded).toBe(true);
  await first;
});
