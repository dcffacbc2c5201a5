/**
 * Scans all keys of a replica without their values, a page at a time, so that neither memory nor pauses grow
 * with the store.
 */
import type { EntryHead, SingleNodeEngine } from '@htkv/engine';

import { isStub } from './value-stub.ts';

const KEYS_PER_PAGE = 1_024;

/** The keys with their headers, in pages. `pause` lets the event loop run between two pages. */
export async function* headerPages(
  engine: Pick<SingleNodeEngine, 'heads'>,
  pause: () => Promise<void>,
): AsyncGenerator<(readonly [key: Uint8Array, header: EntryHead])[], void, undefined> {
  for (let after: Uint8Array | undefined; ;) {
    const page = engine.heads({ gt: after, limit: KEYS_PER_PAGE }).toArray();
    yield page;
    if (page.length < KEYS_PER_PAGE) return;
    after = page.at(-1)![0];
    await pause();
  }
}

/** The keys whose values are dropped, in pages that may be empty. */
export async function* droppedKeys(
  engine: SingleNodeEngine,
  pause: () => Promise<void>,
): AsyncGenerator<Uint8Array[], void, undefined> {
  if (!engine.stats().hasValuesOutside) return;
  for await (const page of headerPages(engine, pause)) {
    yield page.filter(([, { outside, valueBytes }]) => isStub(outside, valueBytes)).map(([key]) => key);
  }
}
