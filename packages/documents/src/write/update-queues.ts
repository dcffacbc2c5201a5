/**
 * The updates that cannot read and commit in one step. Those of one document wait in one queue, and all that have gathered there
 * share the next commit, instead of conflicting with each other.
 */
import { AsyncResource } from 'node:async_hooks';
import { keyText } from '@htkv/state/internal';
import { holders, realTime } from '@htkv/store/internal';

import type { Revise } from './transaction-scope.ts';
import { UpdateDeadlines } from './update-deadlines.ts';
import { PATIENCE_MS, updateAlone, updateTogether, type Update, type WaitingUpdate } from './update-group.ts';

const GROUP_SIZE_MAX = 512;

interface Queue {
  readonly updates: WaitingUpdate[];
  /** Undefined if the store's requests have no timeout. */
  readonly deadlines: UpdateDeadlines | undefined;
  hasBegun: boolean;
}

/** By store, so that all objects of a collection share them. Handles do not, because their options and rights differ. */
const queuesOfStores = new WeakMap<object, Map<string, Queue>>();

/** `earlier` resolves when the writes of the document that were made before the update have ended. */
export async function queueUpdate(update: Update, earlier: Promise<void> | undefined): Promise<unknown> {
  const { layout } = update.registry;
  try {
    // The transactions of engines and their shards take turns, and wait for the disk together. Programs rely on their
    // first attempt being made in the call.
    const isAlone = layout.isSynchronous || layout.backend.readsKeysAtOnce();
    return await (isAlone ? updateAlone(update) : enqueue(update, earlier));
  } catch (error) {
    throw layout.errors.forCaller(error);
  }
}

function enqueue(
  { registry, key, revise, expiry, durability }: Update,
  earlier: Promise<void> | undefined,
): Promise<unknown> {
  const { layout } = registry;
  let queues = queuesOfStores.get(layout.root);
  if (queues === undefined) queuesOfStores.set(layout.root, (queues = new Map()));
  // The holder of a reservation has its own queue, because the updates in any other may be waiting for it.
  const name = `${holders.isInUse ? holders.enclosing().join() : ''}/${keyText(layout.documentKey(key))}`;
  const known = queues.get(name);
  const queue = known ?? newQueue(layout.backend.timeoutMs());
  const waiting: WaitingUpdate = {
    registry,
    key,
    revise: (value) => {
      if (waiting.abandoned !== undefined) throw waiting.abandoned;
      queue.deadlines?.noteRead(waiting);
      return revise(value);
    },
    expiry,
    durability,
    context: new AsyncResource('htkv.update'),
    done: Promise.withResolvers(),
    earlier,
    groupSizeMax: GROUP_SIZE_MAX,
    abandoned: undefined,
    doubt: undefined,
  };
  queue.updates.push(waiting);
  if (known === undefined) void runQueue(queues, name, queue);
  else if (queue.hasBegun) queue.deadlines?.add(waiting);
  return waiting.done.promise;
}

function newQueue(timeoutMs: number | undefined): Queue {
  // A group that times out fails first, with the more precise error.
  const deadlines = timeoutMs === undefined ? undefined : new UpdateDeadlines(timeoutMs + PATIENCE_MS);
  return { updates: [], deadlines, hasBegun: false };
}

async function runQueue(queues: Map<string, Queue>, name: string, queue: Queue): Promise<void> {
  const { updates, deadlines } = queue;
  queues.set(name, queue);
  // Calls that are made together join the first.
  await Promise.resolve();
  queue.hasBegun = true;
  if (updates.length > 1) for (const update of updates) deadlines?.add(update);
  while (updates.length > 0) {
    // None joins a group after its first request, so each follows the writes that were sent before it was called.
    const group = updates
      .splice(0, updates[0]!.groupSizeMax)
      .filter(({ abandoned }) => abandoned === undefined);
    const [first] = group;
    if (first === undefined) continue;
    if (deadlines !== undefined) for (const { done } of group) done.promise.catch(deadlines.noteFailure);
    // A write that reads first is sent later than it was called.
    for (const { earlier } of group) if (earlier !== undefined) await earlier;
    if (group.length === 1 && first.doubt === undefined)
      await first.context.runInAsyncScope(runAlone, undefined, first);
    else updates.unshift(...(await first.context.runInAsyncScope(updateTogether, undefined, group)));
  }
  deadlines?.end();
  queues.delete(name);
}

/** Resolves when the update has ended, or its schema is taking long: that may be waiting for a later update. */
function runAlone(update: WaitingUpdate): Promise<void> {
  const turn = Promise.withResolvers<void>();
  const revise: Revise = (value) => {
    const revised = update.revise(value);
    if (!('then' in revised)) return revised;
    return Promise.resolve(revised).finally(realTime.later(PATIENCE_MS, turn.resolve));
  };
  void updateAlone(update, revise).then(update.done.resolve, update.done.reject).then(turn.resolve);
  return turn.promise;
}
