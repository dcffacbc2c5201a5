/**
 * Checks the ordered index: the file beside a checkpoint by its checksums, and the keys that ranges show by their
 * number. Damage to the file affects no key, since the index is then built from the log.
 */
import { CodedError } from '@htkv/base';

import { keysSet } from '../index/expiry/key-counts.ts';
import type { IndexContext } from '../index/index-context.ts';
import type { OrderReader } from '../index/ordered/order-reader.ts';
import { damageOf, type Damage } from '../segment/checked-file.ts';
import { Field } from '../threads/store-fields.ts';

const KEYS_PER_STEP = 4096;
/** If keys come and go during a count, it says nothing, and is repeated. */
const COUNTS_MAX = 3;

/** Yields the number of bytes checked. */
export function* checkSavedOrder(
  reader: OrderReader,
  found: (damage: Damage) => void,
): Generator<number, void, undefined> {
  try {
    for (const [index, { bytes }] of reader.blocks.entries()) {
      reader.read(index, () => true);
      yield bytes;
    }
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    found(damageOf(error, reader.path));
  } finally {
    reader.close();
  }
}

/**
 * Compares users' keys in order with the hash index: their number, of those whose hash it has. A key that ranges do not
 * show would be the only fault that no read reports. An index that differs is built again. Yields after each step; says nothing if keys come and go all the
 * time.
 */
export function* checkOrder({
  index,
  control,
  session,
}: IndexContext): Generator<void, Pick<Damage, 'expected' | 'actual'> | undefined, undefined> {
  for (let count = 0; count < COUNTS_MAX && index.ordered.bytes > 0; count += 1) {
    const changes = control.peek(Field.keyChanges);
    let after: Uint8Array | undefined;
    let found = 0;
    let unknown = 0;
    for (;;) {
      const range = { lower: after, lowerInclusive: false, upper: undefined, upperInclusive: true };
      const keys = session.run(() => {
        const listed = index.ordered.list(range, false, KEYS_PER_STEP, Number.POSITIVE_INFINITY).toArray();
        unknown += listed.length - index.countKnown(listed);
        return listed;
      });
      found += keys.length;
      after = keys.at(-1);
      yield;
      if (keys.length < KEYS_PER_STEP) break;
    }
    const expected = session.run(() =>
      control.get(Field.keyChanges) === changes ? keysSet(control, undefined) : undefined,
    );
    if (expected === undefined) continue;
    if (expected === found && unknown === 0) return undefined;
    session.run(() => index.ordered.forget());
    const more = unknown === 0 ? '' : `, ${unknown} of which do not exist`;
    return { expected: `${expected} keys in order`, actual: `${found}${more}` };
  }
  return undefined;
}
