/**
 * Read-modify-write operations as steps: each takes the entry of a key and returns the command that replaces
 * it, and the caller's result. The command carries the condition that the entry has not changed
 * (compare-and-swap), so it does what was decided or nothing, wherever and whenever it is applied.
 */
import { CodedError, type Entry, type SetCommand, type SingleCommand } from '@htkv/state';

import { addToCounter, decodeCounter, encodeCounter } from './counter.ts';

/** The result of a step; no command if there is nothing to change. */
export interface Attempt<Result> {
  readonly command: SingleCommand | undefined;
  readonly result: Result;
}

/** Called again if the entry has changed before the command was applied. */
export type AtomicStep<Result> = (key: Uint8Array, entry: Entry | undefined) => Attempt<Result>;

/** Adds to a counter, which is 0 if absent; its expiry time is kept. The result is the sum. */
export function incrementStep(by: number): AtomicStep<number> {
  return (key, entry) => {
    const sum = addToCounter(entry === undefined ? 0 : decodeCounter(entry.value), by);
    const set: SetCommand = { type: 'set', key, value: encodeCounter(sum), expiresAt: entry?.expiresAt };
    return { command: { ...set, ...stillIs(entry) }, result: sum };
  };
}

/**
 * Replaces the value of a present key; its expiry time is kept unless `expiresAt` is given. Throws
 * `ENGINE_KEY_ABSENT`.
 */
export function updateStep(
  change: (entry: Entry) => Uint8Array,
  expiresAt: number | undefined,
): AtomicStep<Uint8Array> {
  return (key, entry) => {
    if (entry === undefined) throw new CodedError('ENGINE_KEY_ABSENT', 'expected the key to be present');
    const value = change(entry);
    const set: SetCommand = { type: 'set', key, value, expiresAt: expiresAt ?? entry.expiresAt };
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
