/** Asks before the Keys page changes keys that a collection or a queue maintains. */
import { bytesOfHex } from './bytes.ts';
import { isConfirmed } from './elements.ts';

const WARNINGS: readonly (readonly [keys: RegExp, warning: string])[] = [
  [
    /^collections\/[^/]*\/d#?\//,
    'This bypasses the indexes and the format of a collection, so its queries can fail or be wrong. ' +
      'Change documents in the application, or call repair() on the collection afterwards.',
  ],
  [
    /^queues\/[^/]+\/(?:pending|running|dead|data|counts|due|ids|next)\//,
    'This bypasses the bookkeeping of a queue, so its counts can be wrong and jobs can be stuck. ' +
      'Use Retry or Discard on the Queues page instead.',
  ],
];

/** Rejects with an `AbortError` if the user cancels. The folder of a whole collection or queue needs no confirmation. */
export async function confirmRawWrite(keyOrPrefix: string): Promise<void> {
  const text = new TextDecoder().decode(bytesOfHex(keyOrPrefix));
  const warning = WARNINGS.find(([keys]) => keys.test(text))?.[1];
  if (warning !== undefined && !(await isConfirmed(warning, 'Change anyway')))
    throw new DOMException('Nothing was changed.', 'AbortError');
}
