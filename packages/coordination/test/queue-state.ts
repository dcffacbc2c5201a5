/** What the tests of queues ask of the engine below them. */
import { setImmediate } from 'node:timers/promises';

import type { SingleNodeEngine } from '@htkv/engine';

/** Lets the workers do all they can without time passing. */
export async function settleOn(engine: SingleNodeEngine): Promise<void> {
  for (let quiet = 0; quiet < 7;) {
    const before = engine.latestSequence();
    await engine.flush();
    await setImmediate();
    quiet = before === engine.latestSequence() ? quiet + 1 : 0;
  }
}

/** The number of keys, without changes to the counts that cancel each other and so vanish in the next fold. */
export function keysLeftIn(engine: SingleNodeEngine): number {
  const changes = engine
    .entries({ prefix: 'queues/' })
    .toArray()
    .filter(([key]) => Buffer.from(key).includes('/counts/'));
  const totals = changes.map(([, value]) =>
    value.length === 0 ? -1 : Number.parseInt(Buffer.from(value).toString()),
  );
  return engine.size - (totals.reduce((sum, total) => sum + total, 0) === 0 ? changes.length : 0);
}
