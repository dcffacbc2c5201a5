/**
 * Registers a thread with a store that another thread has opened, so that its end is noticed however it ends.
 * The commit thread and the thread that opened the store each get a message port; when a port closes, the
 * thread at its other end is gone. The commit thread responds with a slot.
 *
 * ```
 * reply, 32-bit words: | 0 waiting, 1 claimed, 2 refused, 3 given up | slot | claim |
 * ```
 */
import * as threads from 'node:worker_threads';
import { MessageChannel, receiveMessageOnPort, type MessagePort } from 'node:worker_threads';

import { CodedError, errorCode } from '@htkv/base';

import { notShared } from '../base/failure.ts';
import type { ThreadSlots } from './thread-slots.ts';

const OUTCOME = 0;
const SLOT = 1;
const CLAIM = 2;

const WAITING = 0;
const CLAIMED = 1;
const REFUSED = 2;
const GIVEN_UP = 3;

/**
 * Long enough for threads that start. The thread that opened the store has to run its event loop within it.
 */
const PATIENCE_MS = 10_000;
/** How often a waiting thread checks whether the thread that it asked is still there. */
const SLICE_MS = 50;

/** The message to both threads. */
interface Registration {
  readonly htkv: 'attach';
  /** Identifies the store within the process. */
  readonly store: string;
  readonly reply: SharedArrayBuffer;
  /**
   * Carries one message, the port to the new thread: Deno gives a port the methods of Node only if it comes
   * through another port.
   */
  readonly envelope: MessagePort;
}

/** The registration of a thread with a store. */
export interface Registered {
  readonly slot: number;
  /** Receives a message from the commit thread for each awaited commit. */
  readonly commits: MessagePort;
  /** Id of the commit thread at the other end. */
  readonly commitThread: number;
  /** Notifies both threads that this one leaves. */
  leave(): void;
}

/**
 * Throws `STORAGE_NOT_SHARED` where threads cannot post messages to each other, an experimental feature of
 * Node.
 */
export function requireThreadMessages(): void {
  if (typeof threads.postMessageToThread === 'function') return;
  throw notShared('this runtime has no postMessageToThread in node:worker_threads; use Node 22.12 or later');
}

/**
 * Registers this thread with the two threads. `commitThread` waits until there is a commit thread and returns
 * its id; it is called again if that thread dies before it responds. Throws `STORAGE_TOO_MANY_THREADS`,
 * `STORAGE_NOT_SHARED`.
 */
export function registerThread(
  store: string,
  commitThread: () => number,
  isCommitThread: (thread: number) => boolean,
  openingThread: number,
): Registered {
  requireThreadMessages();
  let leftMs = PATIENCE_MS;
  for (;;) {
    const target = commitThread();
    const registered = register(store, [target, openingThread], () => {
      leftMs -= SLICE_MS;
      return isCommitThread(target) && leftMs > 0;
    });
    if (registered !== undefined) return registered;
    if (leftMs > 0) continue;
    throw new CodedError(
      'STORAGE_NOT_SHARED',
      `the thread that opened the store did not respond within ${PATIENCE_MS} ms; ` +
        'it is busy or has closed the store',
    );
  }
}

/** One attempt to register; undefined if no response comes while `keepsWaiting` returns true. */
function register(
  store: string,
  targets: readonly number[],
  keepsWaiting: () => boolean,
): Registered | undefined {
  const reply = new SharedArrayBuffer(3 * Int32Array.BYTES_PER_ELEMENT);
  const words = new Int32Array(reply);
  const [commits, opener] = targets.map((target) => {
    const { port1, port2 } = new MessageChannel();
    const { port1: sender, port2: envelope } = new MessageChannel();
    sender.postMessage(port2, [port2]);
    const registration: Registration = { htkv: 'attach', store, reply, envelope };
    // If the thread is gone, no response comes, and the loop below ends.
    threads.postMessageToThread(target, registration, [envelope]).catch(() => undefined);
    port1.unref();
    return port1;
  });
  const leave = (): void => {
    commits!.close();
    opener!.close();
  };
  while (Atomics.wait(words, OUTCOME, WAITING, SLICE_MS) === 'timed-out' && keepsWaiting());
  // A late response fails its compare-and-swap, and the commit thread frees the slot again.
  const outcome = Atomics.compareExchange(words, OUTCOME, WAITING, GIVEN_UP);
  if (outcome === CLAIMED) return { slot: words[SLOT]!, commits: commits!, commitThread: targets[0]!, leave };
  leave();
  if (outcome === WAITING) return undefined;
  throw new CodedError(
    'STORAGE_TOO_MANY_THREADS',
    'too many threads have the store open; close it in another thread first',
  );
}

/** How the commit thread, or the thread that opened the store, handles threads that attach and leave. */
export interface ThreadWatcher {
  readonly store: string;
  readonly slots: ThreadSlots;
  /** Whether this thread gives out the slots. */
  readonly claims: boolean;
  /** Called when a thread has registered; messages may be posted to its port. */
  onCome?(slot: number, port: MessagePort): void;
  /** Called when a thread is gone. Its slot is marked as dead unless it had left cleanly. */
  onGone(slot: number, port: MessagePort): void;
}

/** Starts to listen for threads of a store; the returned function stops it. */
export function watchThreads(watcher: ThreadWatcher): () => void {
  const onMessage = (value: unknown): void => {
    if (isRegistration(value) && value.store === watcher.store) admit(watcher, value);
  };
  process.on('workerMessage', onMessage);
  return () => void process.off('workerMessage', onMessage);
}

function admit(watcher: ThreadWatcher, { reply, envelope }: Registration): void {
  const words = new Int32Array(reply);
  const port = (receiveMessageOnPort(envelope) as { message: MessagePort }).message;
  envelope.close();
  port.on('close', () => {
    if (Atomics.load(words, OUTCOME) !== CLAIMED) return;
    watcher.slots.bury(words[SLOT]!, words[CLAIM]!);
    watcher.onGone(words[SLOT]!, port);
  });
  // Deno reports that the other end is closed only on a port that was started.
  port.start();
  port.unref();
  if (!watcher.claims) return;
  try {
    const slot = watcher.slots.claim();
    words[SLOT] = slot;
    words[CLAIM] = watcher.slots.claimOf(slot);
    if (Atomics.compareExchange(words, OUTCOME, WAITING, CLAIMED) === WAITING) watcher.onCome?.(slot, port);
    else watcher.slots.free(slot);
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_TOO_MANY_THREADS') throw error;
    Atomics.compareExchange(words, OUTCOME, WAITING, REFUSED);
  }
  Atomics.notify(words, OUTCOME);
}

function isRegistration(value: unknown): value is Registration {
  return typeof value === 'object' && value !== null && 'htkv' in value && value.htkv === 'attach';
}
