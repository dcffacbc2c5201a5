/**
 * The conditions of a batch on keys that it need not write: the read set of a transaction. All of them are checked
 * before the first item, at the batch's own timestamp, so every replay decides alike.
 */
import { Fnv64 } from '../bytes/fnv64.ts';
import type { BatchCommand, RangeCondition } from './command.ts';
import { isPresent } from './entry.ts';
import type { StatePort } from './state-port.ts';

/**
 * A digest of keys, in order, and their versions, as 16 hexadecimal digits. It detects accidental differences, not
 * deliberately built collisions. O(bytes of the keys).
 */
export function digestVersions(versions: Iterable<readonly [key: Uint8Array, version: number]>): string {
  const digest = new Fnv64();
  for (const [key, version] of versions) {
    digest.addInteger(version);
    digest.addInteger(key.length);
    digest.add(key);
  }
  return digest.toHex();
}

/** Whether all conditions of a batch hold in the state of `port`. O(conditions + keys of the ranges). */
export function batchConditionsHold(batch: BatchCommand, port: Pick<StatePort, 'head' | 'headsIn'>): boolean {
  const { conditions = [], ranges = [], timestamp } = batch;
  if (conditions.length + ranges.length === 0) return true;
  // A stamped conditional batch has a timestamp.
  const now = timestamp!;
  for (const { key, version, system } of conditions) {
    const header = port.head(key, system);
    if ((isPresent(header, now) ? header.version : undefined) !== version) return false;
  }
  return ranges.every((range) => digestVersions(versionsIn(port, range, now)) === range.digest);
}

function* versionsIn(
  port: Pick<StatePort, 'headsIn'>,
  range: RangeCondition,
  now: number,
): Generator<[key: Uint8Array, version: number], void, undefined> {
  for (const [key, header] of port.headsIn(range)) if (isPresent(header, now)) yield [key, header.version];
}
