/** The processes of one store, on a simulated clock. */
import { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';

import { freshDirectory } from '@htkv/development/fresh-directory';
import type { Resources } from '@htkv/development/resources';
import { open, type Database, type OpenOptions } from '@htkv/open';
import { realTime } from '@htkv/store/internal';
import { vi } from 'vitest';

import { served } from '../served.ts';

export const TICK_MS = 100;
export const CALL_TIMEOUT_MS = 500;
const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0, durability: 'memory' } as const;
/** More than the requests that one call makes in a row. */
const QUIET_ROUNDS = 6;

export type Place = 'memory' | 'a directory' | 'a server';

/** The connections of the guests. */
const sockets = new WeakMap<Database, Socket>();

/** Time passes only while every caller sleeps or waits for another. */
export class Clock implements Disposable {
  now = 0;
  /** Grows with whatever a caller does. */
  events = 0;
  requests = 0;
  readonly #timers = new Set<{ readonly at: number; readonly task: () => void }>();

  constructor() {
    const { later } = realTime;
    vi.spyOn(realTime, 'now').mockImplementation(() => this.now);
    // Shorter timers belong to commits.
    vi.spyOn(realTime, 'later').mockImplementation((delayMs, task) => {
      if (delayMs < TICK_MS / 2) return later(delayMs, task);
      const timer = { at: this.now + delayMs, task };
      this.#timers.add(timer);
      return () => void this.#timers.delete(timer);
    });
  }

  readonly fetch: typeof fetch = async (...given) => {
    this.requests += 1;
    try {
      const response = await fetch(...given);
      return new Response(response.body && (await response.arrayBuffer()), response);
    } finally {
      this.requests -= 1;
      this.events += 1;
    }
  };

  async sleep(delayMs: number): Promise<void> {
    this.events += 1;
    if (delayMs > 0) await realTime.sleep(delayMs);
  }

  /** A guest's requests are answered in order, so its own read shows that the earlier ones have arrived. */
  async runUntil(done: Promise<unknown>, guests: readonly Database[]): Promise<void> {
    const state = { isDone: false };
    const end = (): boolean => (state.isDone = true);
    done.then(end, end);
    while (!state.isDone) {
      for (let quiet = 0; quiet < QUIET_ROUNDS;) {
        const { events } = this;
        await Promise.all([setImmediate(), ...guests.map(roundTrip)]);
        quiet = events === this.events && this.requests === 0 ? quiet + 1 : 0;
      }
      this.now += TICK_MS;
      for (const timer of this.#timers) if (timer.at <= this.now && this.#timers.delete(timer)) timer.task();
    }
    await done;
  }

  [Symbol.dispose](): void {
    vi.restoreAllMocks();
  }
}

/** With `isImpatient`, the processes of a directory have `callTimeoutMs`. */
export async function processesAt(
  place: Place,
  clock: Clock,
  stack: Resources,
  isImpatient = false,
): Promise<Database[]> {
  const opened = async (location: string, options: OpenOptions): Promise<Database> =>
    stack.use(await open(location, options));
  if (place === 'memory') return [await opened(':memory:', CONFIG)];
  if (place === 'a server')
    return [await opened(stack.use(await served({}, CONFIG)).url, { fetch: clock.fetch })];
  const directory = freshDirectory();
  const all: Database[] = [];
  // Handles with different options do not share a connection.
  for (const timeoutMs of [60_000, 60_001, 60_002]) {
    using connect = vi.spyOn(Socket.prototype, 'connect');
    all.push(
      await opened(directory, {
        ...CONFIG,
        timeoutMs,
        ...(isImpatient && { callTimeoutMs: CALL_TIMEOUT_MS }),
      }),
    );
    if (all.length > 1) sockets.set(all.at(-1)!, connect.mock.contexts.at(-1) as Socket);
  }
  return all;
}

async function roundTrip(guest: Database): Promise<void> {
  const isSilent = (): boolean => sockets.get(guest)!.writableCorked > 0;
  const state = { isDone: isSilent() };
  const end = (): boolean => (state.isDone = true);
  if (!state.isDone) Promise.resolve(guest.store.count({ limit: 0 })).then(end, end);
  while (!state.isDone && !isSilent()) await setImmediate();
}

/** Holds back the messages of a guest. The owner cannot tell that from a guest that is paused, nor the guest from such an owner. */
export function silence(guest: Database): Disposable {
  const socket = sockets.get(guest)!;
  socket.cork();
  return { [Symbol.dispose]: () => socket.uncork() };
}
