/**
 * Proves that a thread hears of writes of its own that were rolled back when another thread found no space.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import { resultOf } from '@htkv/development/results';
import { afterEach, expect, test } from 'vitest';

import { SharedEngine } from './shared-engine.ts';

let shared: SharedEngine;

afterEach(() => shared.end());

/** In a thread, writes when the device is full, and says what that came to. */
function writeWithoutRoom(shared: SharedEngine): Promise<string> {
  return shared.threads[0]!.run((engine) => {
    process.env['DEVICE_IS_FULL'] = 'yes';
    try {
      return engine.putSync('refused', '2', { durability: 'disk' });
    } catch (error) {
      return (error as { readonly code: string }).code;
    } finally {
      delete process.env['DEVICE_IS_FULL'];
    }
  }, undefined);
}

test('flush and durable report a write that was rolled back when another thread found no space', async () => {
  shared = await SharedEngine.start(1, { fsyncIntervalMs: 60_000 });
  const { engine } = shared;
  engine.putSync('old', '1', { durability: 'disk' });
  engine.putSync('lost', '1', AT_MEMORY);
  const lost = engine.latestSequence();
  expect(await writeWithoutRoom(shared)).toBe('STORAGE_NO_SPACE');
  expect([engine.has('old'), engine.has('lost')]).toEqual([true, false]);
  expect(await resultOf(engine.durable(lost))).toBe('STORAGE_NO_SPACE');
  expect(await resultOf(engine.flush())).toBe('STORAGE_NO_SPACE');
  await expect(engine.flush()).resolves.toBeUndefined();
  await expect(engine.durable(lost - 1)).resolves.toBeUndefined();
});

test('a flush that comes first reports it, too', async () => {
  shared = await SharedEngine.start(1, { fsyncIntervalMs: 60_000 });
  const { engine } = shared;
  engine.putSync('lost', '1', AT_MEMORY);
  expect(await writeWithoutRoom(shared)).toBe('STORAGE_NO_SPACE');
  expect(await resultOf(engine.flush())).toBe('STORAGE_NO_SPACE');
});
