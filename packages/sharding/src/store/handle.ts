/** What a worker thread needs to join a sharded store, and how it gets shards that were added since. */
import { BroadcastChannel, receiveMessageOnPort } from 'node:worker_threads';

import { SingleNodeEngine, type EngineHandle, type KvStore } from '@htkv/engine';
import { isEngine } from '@htkv/engine/internal';
import { assert, CodedError } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';

import type { Shards } from '../shard/shards.ts';

const KIND = 'htkv sharded store';

/** A handle to a store in shared memory. It can be sent to a worker thread, but not persisted. */
export interface ShardedHandle {
  readonly kind: typeof KIND;
  readonly shards: readonly EngineHandle[];
  readonly board: SharedArrayBuffer;
  /** The channel on which the opening thread provides the handles of all shards. */
  readonly channel: string;
}

/** How long a thread waits for a reply; the other one has to run its event loop within it. */
const PATIENCE_MS = 10_000;
const SLICE_MS = 1;

interface Reply {
  readonly shards: readonly EngineHandle[];
}

/** Shares the shards of the thread that opened them. */
export class ShardedHandles {
  readonly #shards: Shards;
  readonly #board: SharedArrayBuffer;
  readonly #channel: BroadcastChannel;
  readonly #handles: EngineHandle[] = [];

  constructor(shards: Shards, board: SharedArrayBuffer) {
    this.#shards = shards;
    this.#board = board;
    this.#channel = new BroadcastChannel(`htkv-sharding-${crypto.randomUUID()}`);
    this.#channel.unref();
    const reply = (): void => this.#channel.postMessage({ shards: this.#all } satisfies Reply);
    this.#channel.addEventListener('message', reply);
  }

  get handle(): ShardedHandle {
    return { kind: KIND, shards: this.#all, board: this.#board, channel: this.#channel.name };
  }

  close(): void {
    this.#channel.close();
  }

  get #all(): readonly EngineHandle[] {
    for (const shard of this.#shards.all.slice(this.#handles.length)) {
      this.#handles.push(shareEngine(shard.location.base));
    }
    return this.#handles;
  }
}

/** Throws a `TypeError` unless `handle` came from `share`. */
export function checkHandle(handle: unknown): asserts handle is ShardedHandle {
  if (typeof handle === 'object' && handle !== null && 'kind' in handle && handle.kind === KIND) return;
  throw new ArgumentTypeError('handle must be the value that share() returned');
}

/** Attaches to shards until there are `count`, and waits for their handles if there are more than at the last time. */
export function attachShards(
  shards: Shards,
  known: readonly EngineHandle[],
  channelName: string,
  count: number,
): void {
  const handles = known.length >= count ? known : askFor(channelName, count);
  for (const handle of handles.slice(shards.all.length, count)) shards.add(SingleNodeEngine.attach(handle));
}

function askFor(channelName: string, count: number): readonly EngineHandle[] {
  const channel = new BroadcastChannel(channelName);
  const never = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  try {
    channel.postMessage('shards');
    for (let leftMs = PATIENCE_MS; leftMs > 0; leftMs -= SLICE_MS) {
      // `receiveMessageOnPort` is documented to take a `BroadcastChannel`, although its types do not say so.
      const received = receiveMessageOnPort(channel as never);
      if (received !== undefined && typeof received.message === 'object') {
        if (received.message.shards.length >= count) return received.message.shards;
      }
      Atomics.wait(never, 0, 0, SLICE_MS);
    }
  } finally {
    channel.close();
  }
  throw new CodedError(
    'SHARDING_NOT_REACHED',
    `the thread that opened the store did not respond within ${PATIENCE_MS} ms; ` +
      'it is busy or has closed the store',
  );
}

function shareEngine(store: KvStore): EngineHandle {
  assert(isEngine(store), 'only whole engines are shared');
  return store.share();
}
