/** Proves that a piece depends on its bytes alone, not on how Node allocates buffers. */
import { expect, onTestFinished, test, vi } from 'vitest';

import { blocksOf, piecesOf, PieceWriter } from '../src/format/piece.ts';

function pieceWith(text: string): Promise<Uint8Array> {
  const writer = new PieceWriter(undefined);
  writer.add(new TextEncoder().encode(text));
  return writer.finish({ name: 'object', sequence: 1, version: 1 });
}

async function textsOf(bytes: Uint8Array): Promise<string[]> {
  const texts: string[] = [];
  for await (const piece of piecesOf('object', bytes))
    for await (const block of blocksOf('object', piece, [])) texts.push(new TextDecoder().decode(block));
  return texts;
}

// Node 26 pads its pool, and a program may change the size at any time.
test("blocks of any size are compressed and read while Node's pool is larger than Buffer.poolSize", async () => {
  const { poolSize } = Buffer;
  onTestFinished(() => void (Buffer.poolSize = poolSize));
  Buffer.poolSize = 2 ** 20;
  let neighbour = Buffer.from('neighbour');
  while (neighbour.buffer.byteLength < Buffer.poolSize) neighbour = Buffer.from('neighbour');
  Buffer.poolSize = poolSize;

  for (const count of [100, 1000, 10_000, 100_000]) {
    const text = 'some value '.repeat(count);
    const piece = await pieceWith(text);
    expect(piece.length).toBeLessThan(text.length / 2);
    expect(await textsOf(piece)).toEqual([text]);
  }
  expect(neighbour.toString()).toBe('neighbour');
});

test('a failed allocation is not reported as damage', async () => {
  const piece = await pieceWith('some value '.repeat(100));
  const failure = new RangeError('Array buffer allocation failed');
  const concat = vi.spyOn(Buffer, 'concat').mockThrowOnce(failure);
  onTestFinished(() => concat.mockRestore());
  await expect(textsOf(piece)).rejects.toBe(failure);
});
