/**
 * The updates that cannot read and commit in one step, and the other calls that come between them. Those of one document wait in one queue, and all that have gathered there
 * share the next commit, instead of conflicting with each other.
 */
import { AsyncResource } from 'node:async_hooks';
import { keyText } from '@htkv/state/internal';

import { awaitedCallers } from '../base/schema-scope.ts';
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

export async function queueUpdate(update: Update): Promise<unknown> {
  const { layout } = update.registry;
  try {
    // The transactions of engines and their shards take turns, and wait for the disk together. Programs rely on their
    // first attempt being made in the call.
    const isAlone = layout.isSynchronous || layout.backend.readsKeysAtOnce();
    return await (isAlone ? updateAlone(update) : enqueue(update));
  } catch (error) {
    throw layout.errors.forCaller(error);
  }
}

function enqueue({ registry, key, revise, expiry, durability, isRead }: Update): Promise<unknown> {
  const { layout } = registry;
  let queues = queuesOfStores.get(layout.root);
  if (queues === undefined) queuesOfStores.set(layout.root, (queues = new Map()));
  // A schema or the holder of a reservation has its own queue, because the updates in any other may be waiting for it.
  const name = `${awaitedCallers()?.name ?? ''}/${keyText(layout.documentKey(key))}`;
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
    isRead,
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
    if (group.length === 1 && first.doubt === undefined)
      await first.context
        .runInAsyncScope(updateAlone, undefined, first)
        .then(first.done.resolve, first.done.reject);
    else updates.unshift(...(await first.context.runInAsyncScope(updateTogether, undefined, group)));
  }
  deadlines?.end();
  queues.delete(name);
}
