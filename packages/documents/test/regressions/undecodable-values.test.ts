/** Proves that what was accepted is read in any state of the runtime, and that only bad bytes are called undecodable. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { collection, structured } from '@htkv/documents';
import { errorCode } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

import { trialEngine } from '../trial-engine.ts';

const { encode, decode } = structured() as {
  encode: (value: unknown) => Uint8Array;
  decode: (bytes: Uint8Array) => unknown;
};

test('values come back if Object.prototype is frozen', () => {
  const program = join(import.meta.dirname, 'frozen-prototype-program.ts');
  expect(execFileSync(process.execPath, [program], { encoding: 'utf8' })).toBe('11\n');
});

test.for([1, 2n ** 70n])('a full stack is not blamed on a value with %s', (leaf) => {
  const bytes = encode(Array.from({ length: 200 }).reduce((inner) => [inner], leaf));
  const errors = new Set<unknown>();
  const descend = (): unknown => {
    try {
      return descend();
    } catch (error) {
      errors.add((error as Error).name);
      return decode(bytes);
    }
  };
  descend();
  expect([...errors]).toEqual(['RangeError']);
});

test('a runtime without Float16Array is not blamed on the value', () => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('Float16Array', undefined);
  expect(codeOfReading(Uint8Array.of(0xd8, 84, 0x42, 0, 0))).toBe('ENGINE_UNSUPPORTED');
});

test('the tag of a Float16Array without a byte string is undecodable in every runtime', () => {
  const tagOnNumber = Uint8Array.of(0xd8, 84, 2);
  expect(codeOfReading(tagOnNumber)).toBe('ENGINE_NOT_DECODABLE');
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('Float16Array', undefined);
  expect(codeOfReading(tagOnNumber)).toBe('ENGINE_NOT_DECODABLE');
});

test('bytes that nest without end are undecodable', () => {
  expect(codeOfReading(new Uint8Array(100_000).fill(0x81))).toBe('ENGINE_NOT_DECODABLE');
});

function codeOfReading(bytes: Uint8Array): unknown {
  try {
    return decode(bytes);
  } catch (error) {
    return errorCode(error);
  }
}

test('the position of a watch stays before a batch that cannot be decoded', async () => {
  const engine = trialEngine();
  const notes = await collection(engine, 'notes');
  const since = engine.latestSequence();
  await notes.put('a note');
  await engine.put('collections/notes/d/raw', 'no document', { durability: 'disk' });
  await using changes = notes.watch({ since });
  await expect(changes.batches().next()).rejects.toThrow('tuple');
  expect(changes.position).toBe(since);
});
