/** The documents that the opening of a collection tests: the first and the last, which are often the oldest and the newest. */
import { CodedError } from '@htkv/state';
import { keyText } from '@htkv/state/internal';

import type { IndexLayout } from '../catalog/layout.ts';
import type { SampledDocument } from '../maintenance/differences.ts';
import type { Maintenance } from './maintenance.ts';

const DOCUMENTS_AT_EACH_END = 16;
const BYTES_AT_EACH_END = 2 ** 20;

/** Never rejects. */
export async function sampleDocuments({ documents }: IndexLayout): Promise<SampledDocument[]> {
  const sample = new Map<string, SampledDocument>();
  const read = async (reverse: boolean): Promise<void> => {
    let bytes = 0;
    for await (const [key, value] of documents.entries({ reverse, limit: DOCUMENTS_AT_EACH_END })) {
      sample.set(keyText(key), { key, value });
      if ((bytes += value.length) >= BYTES_AT_EACH_END) return;
    }
  };
  // A document may be damaged, or the store may have no ranges.
  await Promise.allSettled([read(false), read(true)]);
  return [...sample.values()];
}

/**
 * Sets `layout.misplacement` if the key function yields another key for a sampled document. Each refused call takes a new sample,
 * because another process may have moved the documents.
 */
export function testKeys(
  layout: IndexLayout,
  maintenance: Maintenance,
  sample: readonly SampledDocument[],
): void {
  const misplaced = maintenance.misplacedAmong(sample);
  let isSampling = false;
  layout.misplacement =
    misplaced &&
    (() => {
      if (!isSampling) void sampleDocuments(layout).then((next) => testKeys(layout, maintenance, next));
      isSampling = true;
      const message =
        'a document is not stored under the key that the key function returns, so this call might duplicate or miss it; ' +
        'restore the function, or move the documents with reencode({ applyKey: true })';
      return layout.withKey(new CodedError('DOCUMENTS_KEY_CHANGED', message), misplaced.key);
    });
}
