/** Recovers the key of a record that does not match its checksum. Most damage is in values, which take most of the log. */
import { keyLengthAt, keyWordAt, RECORD_HEADER_BYTES, systemAt } from '../../format/record.ts';
import type { PageReader } from '../../segment/page-reader.ts';
import { LookupKey } from '../hash/lookup-key.ts';
import type { WalkContext } from './log-walk.ts';

/**
 * The key of the record at byte `from` of the page, if the hash index has that record under the key's hash; a damaged
 * key passes for one in 2^32. The caller holds the writer lock.
 */
export function keyOfDamaged(
  { identity, ring, table }: WalkContext,
  { image: { bytes, words }, slot, shift, end }: PageReader,
  from: number,
): LookupKey | undefined {
  if (from + RECORD_HEADER_BYTES > end) return undefined;
  const at = from >>> 2;
  const start = keyWordAt(words, at) * 4;
  const key = new LookupKey(identity.keyHashSeed);
  key.load(bytes.subarray(start, start + keyLengthAt(words, at)), systemAt(words, at));
  return table.holds(key.hash, ring.addresses.addressOf(slot, from + shift)) ? key : undefined;
}
