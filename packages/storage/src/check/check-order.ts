/**
 * Compares the ordered index with the hash index, in both key spaces: the number of keys, and whether it has their
 * hashes. A key missing from ranges would be the only fault that no read reports. An ordered index that differs is
 * built again from the log.
 */
import type { Steps } from '../base/steps.ts';
import { keysSet } from '../index/expiry/key-counts.ts';
import type { IndexContext } from '../index/index-context.ts';
import { EVERY_KEY } from '../index/ordered/key-tree/key-range.ts';
import { KeySteps } from '../index/ordered/key-tree/key-steps.ts';
import type { Damage } from '../segment/checked-file.ts';
import { Field } from '../threads/store-fields.ts';

export type OrderMismatch = Pick<Damage, 'expected' | 'actual'>;

const KEYS_PER_STEP = 4096;
/** A count is inconclusive if keys are added or deleted meanwhile, and is made at most this many times. */
const COUNTS_MAX = 3;

/** Returns the mismatch, or one that a backup has repaired since the last check. */
export function* checkOrder(context: IndexContext): Steps<OrderMismatch | undefined> {
  yield* repairOrder(context);
  const { ordered } = context.index;
  const mismatch = ordered.unreportedMismatch;
  ordered.unreportedMismatch = undefined;
  return mismatch;
}

/** Finds nothing if the index is neither built nor saved, or if keys are added or deleted all the time. */
export function* repairOrder(context: IndexContext): Steps<OrderMismatch | undefined> {
  const { index, session } = context;
  for (const system of [undefined, true] as const) {
    for (let count = 0; count < COUNTS_MAX && session.run(() => index.ordered.load()); count += 1) {
      const verdict = yield* compare(context, system);
      if (verdict === 'inconclusive') continue;
      if (verdict === 'equal') break;
      discardOrder(context, verdict);
      return verdict;
    }
  }
  return undefined;
}

/** Has the index built again, and the next check report why. */
export function discardOrder({ index, session }: IndexContext, mismatch: OrderMismatch): void {
  // It has passed over damaged records, and would do so again.
  if (index.ordered.hasOmitted) return;
  session.run(() => index.ordered.forget());
  index.ordered.unreportedMismatch = mismatch;
}

function* compare(
  { index, control, session }: IndexContext,
  system: true | undefined,
): Steps<OrderMismatch | 'equal' | 'inconclusive'> {
  while (!session.run(() => index.ordered.advance(KEYS_PER_STEP))) yield;
  const [changes, expected] = session.run(() => [control.get(Field.keyChanges), keysSet(control, system)]);
  const steps = new KeySteps({ ...EVERY_KEY, system }, KEYS_PER_STEP);
  let found = 0;
  let unknown = 0;
  for (;;) {
    const keys = session.run(() => {
      if (control.get(Field.keyChanges) !== changes) return undefined;
      const listed = index.ordered.list(steps.range, false, steps.limit, Number.POSITIVE_INFINITY).toArray();
      unknown += listed.length - index.countKnown(listed, system);
      return listed;
    });
    if (keys === undefined) return 'inconclusive';
    found += keys.length;
    if (!steps.pass(keys)) break;
    yield;
  }
  if (expected === found && unknown === 0) return 'equal';
  return {
    expected: `${expected} ${system === true ? 'system keys' : 'keys'} in order`,
    actual: unknown === 0 ? `${found}` : `${found}, ${unknown} of which do not exist`,
  };
}
