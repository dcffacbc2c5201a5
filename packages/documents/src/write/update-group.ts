/** Runs waiting updates and other calls of one document in one transaction, in order, and gives each its own result or error after the commit. */
import type { AsyncResource } from 'node:async_hooks';
import { errorCode, type CodedError } from '@htkv/state';
import type { DurabilityOption, StoreTransaction, TransactionOptions } from '@htkv/store';
import { nextAttempt, plainSet, realTime, SharedCommit } from '@htkv/store/internal';

import { isRefusedForSize } from '../base/refusals.ts';
import type { IndexRegistry } from '../maintenance/registry.ts';
import { TransactionScope, type Change, type Expiry } from './transaction-scope.ts';
import type { Abandonable } from './update-deadlines.ts';

type Durability = DurabilityOption['durability'];

export interface Update {
  readonly registry: IndexRegistry;
  readonly key: Uint8Array;
  readonly revise: Change;
  /** Set if it never writes. */
  readonly isRead?: true | undefined;
  readonly expiry: Expiry | undefined;
  readonly durability: Durability;
}

/**
 * A commit that a proxy has refused, most likely for its size, although it may have replaced the server's response. It was
 * conditional, so it has not been applied while the document has this version, and cannot be after another commit on that version.
 */
interface Doubt {
  readonly version: number | undefined;
  readonly error: unknown;
  isOver: boolean;
}

export interface WaitingUpdate extends Update, Abandonable {
  /** The asynchronous context of the call. */
  readonly context: AsyncResource;
  readonly done: PromiseWithResolvers<unknown>;
  /** The size of the largest group that it may lead. */
  groupSizeMax: number;
  /** Set if that commit had its write. */
  doubt: Doubt | undefined;
}

/** What became of an update in an attempt. With `alone`, it has to run in a transaction of its own, outside the queue. */
type Outcome = { readonly result: unknown; readonly isRead: boolean } | { readonly error: unknown } | 'alone';

/** After so long, a group takes no further update. It is well within a reservation. */
export const PATIENCE_MS = 250;
/** In base64 and with one more document, that is within the 1 MiB that proxies commonly accept. */
const GROUP_BYTES_MAX = 256 * 1024;
/** A server has no reservations, and there a long attempt could always lose against the short ones of another process. */
const ATTEMPTS_PER_HALVING = 8;

/** An update in a transaction of its own. */
export function updateAlone({ registry, key, revise, expiry, durability }: Update): Promise<unknown> {
  const body = (whole: StoreTransaction): unknown =>
    new TransactionScope(registry, whole).update(key, revise, expiry);
  return untilCommitted(registry, body, { durability });
}

/** Settles some of `updates`, and resolves with those that have to run again, in order. Never rejects. */
export async function updateTogether(updates: readonly WaitingUpdate[]): Promise<WaitingUpdate[]> {
  const { registry, key } = updates[0]!;
  const { layout } = registry;
  const commit = new SharedCommit(
    layout.root,
    layout.documentKey(key),
    updates.length,
    durabilityFor(updates),
  );
  let outcomes: Outcome[] = [];
  let version: number | undefined;
  const body = async (whole: StoreTransaction): Promise<void> => {
    outcomes = [];
    if (!commit.isSupported) return void (outcomes = updates.map(() => 'alone'));
    const count = Math.ceil(updates.length / 2 ** Math.floor(whole.attempt / ATTEMPTS_PER_HALVING));
    version = (await new TransactionScope(registry, whole).getEntryToWrite(key))?.version;
    outcomes = await applyInOrder(updates.slice(0, count), whole, commit, version);
  };
  try {
    await untilCommitted(registry, body, commit);
  } catch (error) {
    return afterFailure(updates, outcomes, error, version);
  }
  for (const [at, { doubt }] of updates.entries())
    if (doubt !== undefined && hasWritten(outcomes[at])) doubt.isOver = true;
  for (const [at, outcome] of outcomes.entries()) {
    const update = updates[at]!;
    if (outcome === 'alone' && update.doubt?.isOver === false) update.done.reject(update.doubt.error);
    else if (outcome === 'alone')
      update.done.resolve(update.context.runInAsyncScope(updateAlone, undefined, update));
    else if ('error' in outcome) update.done.reject(outcome.error);
    else update.done.resolve(outcome.result);
  }
  return updates.slice(outcomes.length);
}

/** Unlike a transaction, it gives up only after as many conflicts as any other write. */
export async function untilCommitted(
  { layout }: IndexRegistry,
  body: (whole: StoreTransaction) => unknown,
  options: TransactionOptions,
): Promise<unknown> {
  let attempts = 0;
  const counted = (whole: StoreTransaction): unknown => {
    attempts += 1;
    return body(whole);
  };
  // As with the `update` of a store, another writer has made progress whenever a transaction's attempts are used up.
  for (; ; nextAttempt(attempts)) {
    try {
      return await layout.root.transaction(counted, options);
    } catch (error) {
      if (errorCode(error) !== 'ENGINE_CONFLICT') throw error;
    }
  }
}

/** One attempt. It has outcomes for at least the first update, and stops when the group is large or has taken long. */
async function applyInOrder(
  updates: readonly WaitingUpdate[],
  whole: StoreTransaction,
  commit: SharedCommit,
  version: number | undefined,
): Promise<Outcome[]> {
  const { registry, key } = updates[0]!;
  const documentKey = registry.layout.documentKey(key);
  const outcomes: Outcome[] = [];
  const endsAt = realTime.now() + PATIENCE_MS;
  let last: ReturnType<typeof plainSet> | undefined;
  let bytes = 0;
  for (const update of updates) {
    const scope = new TransactionScope(update.registry, whole);
    // In the context of the attempt, the callback's own writes do not wait for its reservation.
    const revise: Change =
      updates.length === 1
        ? update.revise
        : (value) => update.context.runInAsyncScope(update.revise, undefined, value);
    try {
      if (update.doubt?.isOver === false && update.doubt.version !== version) throw update.doubt.error;
      outcomes.push({
        result: await scope.update(key, revise, update.expiry),
        isRead: update.isRead === true,
      });
    } catch (error) {
      outcomes.push({ error });
      if (realTime.now() >= endsAt) break;
      continue;
    }
    if (update.isRead) continue;
    if (last !== undefined) commit.keep(last);
    const written = await scope.getEntry(key);
    // It was deleted, or has expired at once.
    if (written === undefined) break;
    last = plainSet(documentKey, written.value, written.expiresAt);
    bytes += documentKey.length + written.value.length;
    if (bytes >= GROUP_BYTES_MAX || realTime.now() >= endsAt) break;
  }
  return outcomes;
}

/** Returns the updates that have to run again. None that may have been written is among them. */
function afterFailure(
  updates: readonly WaitingUpdate[],
  outcomes: readonly Outcome[],
  error: unknown,
  version: number | undefined,
): WaitingUpdate[] {
  const doubt = isRefusedByProxy(error) ? { version, error, isOver: false } : undefined;
  // With these, nothing was written, and the cause may be one of the writes.
  const isRefused = isRefusedForSize(error) || errorCode(error)?.startsWith('VALIDATION_') === true;
  if (outcomes.length > 1 && (isRefused || doubt !== undefined)) {
    for (const [at, update] of updates.slice(0, outcomes.length).entries()) {
      update.groupSizeMax = Math.ceil(outcomes.length / 2);
      // An earlier doubt that still stands has the same version, and ends together with those of other updates.
      if (hasWritten(outcomes[at]) && update.doubt?.isOver !== false) update.doubt = doubt;
    }
    return [...updates];
  }
  // Without a write, the store has failed to read.
  const isForAll = !outcomes.some(hasWritten);
  const again: WaitingUpdate[] = [];
  // The error of a callback may be due to a value that was never stored.
  for (const [at, update] of updates.entries())
    if (isForAll || hasWritten(outcomes[at]))
      update.done.reject(update.doubt?.isOver === false ? update.doubt.error : error);
    else again.push(update);
  return again;
}

function hasWritten(outcome: Outcome | undefined): boolean {
  return typeof outcome === 'object' && 'result' in outcome && !outcome.isRead;
}

function isRefusedByProxy(error: unknown): boolean {
  const cause = errorCode(error) === 'CLIENT_COMMIT_UNKNOWN' ? (error as Error).cause : undefined;
  const status = errorCode(cause) === 'CLIENT_NO_STORE' ? Number((cause as CodedError).details['status']) : 0;
  return status >= 400 && status < 500;
}

/** At least what each has asked for. Only the store knows its default, which may be any level. */
function durabilityFor(updates: readonly Update[]): Durability {
  const levels = new Set(updates.flatMap(({ durability, isRead }) => (isRead ? [] : [durability])));
  if (levels.size <= 1) return [...levels][0];
  return levels.has('disk') || levels.has(undefined) ? 'disk' : 'os';
}
