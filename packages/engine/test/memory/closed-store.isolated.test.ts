/** Proves that a closed engine keeps neither its pages nor its indexes in memory, although the program still has it. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { expect, test } from 'vitest';

import { Container, MEBIBYTE } from './container.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

async function bufferBytes(): Promise<number> {
  // Buffers are freed in the background, and the next collection waits for that.
  for (let round = 0; round < 3; round += 1) {
    await setImmediate();
    collectGarbage();
  }
  return process.memoryUsage().arrayBuffers;
}

test('closing frees both indexes', async () => {
  const before = await bufferBytes();
  const engine = new Container(8192 * MEBIBYTE).open({ indexLoadFactor: 0.1, workerThreads: 0 });
  for (let index = 0; index < 60_000; index += 1) engine.putSync(`${index}`.padEnd(60, `${index}`), 'a');
  expect(await engine.clear({ lt: '2' })).toBeGreaterThan(0);
  expect([engine.keys({ limit: 5 }).toArray(), engine.has('missing')]).toMatchObject([{ length: 5 }, false]);
  expect((await bufferBytes()) - before).toBeGreaterThan(12 * MEBIBYTE);
  await engine.close();
  expect((await bufferBytes()) - before).toBeLessThan(6 * MEBIBYTE);
});
