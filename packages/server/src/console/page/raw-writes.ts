/** Asks before the Keys page changes keys that a collection or a queue maintains. */
import { bytesOfHex, shownKey } from './bytes.ts';
import { isConfirmed } from './elements.ts';

const WARNINGS: readonly (readonly [keys: RegExp, warning: string])[] = [
  [
    /^collections\/[^/]*\/d#?\//,
    'belongs to a collection. Changing it here does not update the indexes, so queries can fail or be wrong. ' +
      'Change documents in the application, or call repair() on the collection afterwards.',
  ],
  [
    /^queues\/[^/]+\/(?:pending|running|dead|data|counts|due|ids|next)\//,
    'belongs to a queue. Changing it here can make the counts wrong and leave jobs stuck. ' +
      'Use Retry or Discard on the Queues page instead.',
  ],
];

/** Rejects with an `AbortError` if the user cancels. The folder of a whole collection or queue needs no confirmation. */
export async function confirmRawWrite(keyOrPrefix: string): Promise<void> {
  const text = new TextDecoder().decode(bytesOfHex(keyOrPrefix));
  const warning = WARNINGS.find(([keys]) => keys.test(text))?.[1];
  if (warning !== undefined && !(await isConfirmed(`${shownKey(keyOrPrefix)} ${warning}`, 'Change anyway')))
    throw new DOMException('Nothing was changed.', 'AbortError');
}
