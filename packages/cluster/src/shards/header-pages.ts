/**
 * Scans all keys of a replica without their values, a page at a time, so that neither memory nor pauses grow
 * with the store.
 */
import type { EntryHead, SingleNodeEngine } from '@htkv/engine';
import { pagesOf, type Pace } from '@htkv/store/internal';

import { isStub } from './value-stub.ts';

const KEYS_PER_PAGE = 1_024;

/** The keys with their headers, in pages. */
export function headerPages(
  engine: Pick<SingleNodeEngine, 'heads'>,
  pace: Pace,
): AsyncGenerator<readonly (readonly [key: Uint8Array, header: EntryHead])[], void, undefined> {
  return pagesOf({}, KEYS_PER_PAGE, (rest) => engine.heads(rest).toArray(), pace);
}

/** The keys whose values are dropped, in pages that may be empty. */
export async function* droppedKeys(
  engine: SingleNodeEngine,
  pace: Pace,
): AsyncGenerator<Uint8Array[], void, undefined> {
  if (!engine.stats().hasValuesOutside) return;
  for await (const page of headerPages(engine, pace)) {
    yield page.filter(([, { outside, valueBytes }]) => isStub(outside, valueBytes)).map(([key]) => key);
  }
}
