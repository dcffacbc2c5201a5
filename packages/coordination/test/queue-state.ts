/** What the tests of queues ask of the engine below them. */
import { setImmediate } from 'node:timers/promises';

import { openQueue } from '@htkv/coordination';
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, vi } from 'vitest';

/** Lets the workers do all they can without time passing. */
export async function settleOn(engine: SingleNodeEngine): Promise<void> {
  for (let quiet = 0; quiet < 7;) {
    const before = engine.latestSequence();
    await engine.flush();
    await setImmediate();
    quiet = before === engine.latestSequence() ? quiet + 1 : 0;
  }
}

/** The number of keys once a later job has merged the changes to the counts. */
export async function keysLeftIn(engine: SingleNodeEngine, name = 'mails'): Promise<number> {
  using _ = vi.spyOn(Math, 'random').mockReturnValue(0);
  const queue = openQueue(engine, name);
  const { promise: started, resolve } = Promise.withResolvers<unknown>();
  await queue.add('later');
  const worker = queue.work(resolve);
  expect(await started).toBe('later');
  await worker.close();
  return engine.size;
}
