/**
 * Read-modify-write operations as steps: each takes the entry of a key and returns the command that replaces
 * it, and the caller's result. The command carries the condition that the entry has not changed
 * (compare-and-swap), so it does what was decided or nothing, wherever and whenever it is applied.
 */
import { CodedError, type ApplyOutcome, type Entry, type SetCommand, type SingleCommand } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError, changesState } from '@htkv/state/internal';

import { isPromise, whenReady, type Awaitable } from '../base/awaitable.ts';
import { nextAttempt } from '../base/failure.ts';
import { kindOf } from '../base/known-options.ts';
import { textBytes } from '../input/key-bytes.ts';
import {
  changeOf,
  expiryAfter,
  expiryOf,
  type ExpiryOptions,
  type ValueChange,
} from '../input/write-options.ts';

const CONFLICT = Symbol('conflict');

/** The result of a step; no command if there is nothing to change. */
interface Attempt<Result> {
  readonly command: SingleCommand | undefined;
  readonly result: Result;
}

/** Called again if the entry has changed before the command was applied. */
export type AtomicStep<Result> = (key: Uint8Array, entry: Entry | undefined) => Attempt<Result>;

/** The store that a step runs on. */
export interface StepTarget {
  getEntry(key: Uint8Array): Awaitable<Entry | undefined>;
  submit(command: SingleCommand): Awaitable<ApplyOutcome>;
  /**
   * Runs one attempt under the writer lock, if there is one; then only the entry's expiry can cause a conflict. The promise of
   * `submit` is awaited after the lock is released: the outcome is decided by then, only its commit group is pending.
   */
  withLock?<Result>(attempt: () => Result): Result;
}

/**
 * Reads, decides and submits, until no other writer has come in between. Synchronous if the target is. Throws
 * `ENGINE_CONFLICT` after too many attempts, and what reading, the step and submitting throw.
 */
export function runStep<Result>(
  target: StepTarget,
  key: Uint8Array,
  step: AtomicStep<Result>,
  first = 1,
): Awaitable<Result> {
  const attempt = (): Awaitable<Result | typeof CONFLICT> =>
    whenReady(target.getEntry(key), (entry) => {
      const { command, result } = step(key, entry);
      if (command === undefined) return result;
      return whenReady(target.submit(command), (outcome) => (changesState(outcome) ? result : CONFLICT));
    });
  for (let number = first; ; number = nextAttempt(number)) {
    const ended = target.withLock === undefined ? attempt() : target.withLock(attempt);
    if (isPromise(ended))
      return ended.then((result) =>
        result === CONFLICT ? runStep(target, key, step, nextAttempt(number)) : result,
      );
    if (ended !== CONFLICT) return ended;
  }
}

/**
 * Adds to a counter, which is 0 if absent; its expiry time is kept. The result is the sum. Throws a `TypeError` or `RangeError`
 * unless `by` is a safe integer; the step throws `ENGINE_NOT_A_COUNTER` or `ENGINE_COUNTER_RANGE`.
 */
export function incrementStep(by: number): AtomicStep<number> {
  if (typeof by !== 'number')
    throw new ArgumentTypeError(`the increment must be a number, received ${kindOf(by)}`);
  if (!Number.isSafeInteger(by))
    throw new ArgumentRangeError(`the increment must be a safe integer, received ${by}`);
  return (key, entry) => {
    const sum = (entry === undefined ? 0 : decodeCounter(entry.value)) + by;
    if (!Number.isSafeInteger(sum))
      throw new CodedError('ENGINE_COUNTER_RANGE', 'the counter would exceed the safe integer range');
    const set: SetCommand = { type: 'set', key, value: textBytes(String(sum)), expiresAt: entry?.expiresAt };
    return { command: { ...set, ...stillIs(entry) }, result: sum };
  };
}

/**
 * Replaces the value of a present key; its expiry time is kept unless `options` give one. Throws a `TypeError` or `RangeError`;
 * the step throws `ENGINE_KEY_ABSENT`.
 */
export function updateStep(
  change: ValueChange,
  options: ExpiryOptions,
  now: () => number,
): AtomicStep<Uint8Array> {
  const given = expiryOf(options, now);
  const { ttl } = options;
  const valueAfter = changeOf(change);
  return (key, entry) => {
    if (entry === undefined)
      throw new CodedError('ENGINE_KEY_ABSENT', 'cannot update a key that does not exist');
    const value = valueAfter(entry);
    // The step may have waited for earlier ones.
    const expiresAt = ttl === undefined ? (given ?? entry.expiresAt) : expiryAfter(now(), ttl);
    const set: SetCommand = { type: 'set', key, value, expiresAt };
    return { command: { ...set, ...stillIs(entry) }, result: value };
  };
}

/** Deletes a key. The result is the entry that it had. */
export const consumeStep: AtomicStep<Entry | undefined> = (key, entry) => ({
  command: entry === undefined ? undefined : { type: 'delete', key, ifVersion: entry.version },
  result: entry,
});

function stillIs(entry: Entry | undefined): Pick<SetCommand, 'ifAbsent' | 'ifVersion'> {
  return entry === undefined ? { ifAbsent: true } : { ifVersion: entry.version };
}

/** Length of the longest counter, with its sign. */
const COUNTER_BYTES_MAX = 17;
const COUNTER = /^(?:0|-?[1-9][0-9]*)$/;

const decoder = new TextDecoder('latin1');

/**
 * A counter is a safe integer in decimal, as text: `-7`, `0` and `1234` are counters; `+7`, `007`, `-0` and `1.5` are not.
 */
function decodeCounter(value: Uint8Array): number {
  const text = value.length > COUNTER_BYTES_MAX ? '' : decoder.decode(value);
  const count = COUNTER.test(text) ? Number(text) : Number.NaN;
  if (Number.isSafeInteger(count)) return count;
  throw new CodedError('ENGINE_NOT_A_COUNTER', 'cannot increment a value that is not a decimal integer');
}
