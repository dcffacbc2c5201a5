/** Proves with a simulated clock that deadlines measure the time without progress, and that few reads are under way. */
import { errorCode } from '@htkv/engine';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';

import { tieringFailure } from '../src/base/failure.ts';
import type { ObjectStore } from '../src/base/object-store.ts';
import { Requests } from '../src/base/requests.ts';

const TIMEOUTS = { readTimeoutMs: 10_000, writeTimeoutMs: 60_000 };
const MIB = 2 ** 20;
const TICK_MS = 100;

/** What happens on the link, by the milliseconds that are left. */
const events = new Map<() => void, number>();

function schedule(delayMs: number, event: () => void): void {
  events.set(event, delayMs);
}

async function advance(milliseconds: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(0);
  for (let left = milliseconds; left > 0; left -= TICK_MS) {
    const tickMs = Math.min(left, TICK_MS);
    await vi.advanceTimersByTimeAsync(tickMs);
    for (const [event, delayMs] of new Map(events)) {
      if (delayMs > tickMs) events.set(event, delayMs - tickMs);
      else if (events.delete(event)) event();
    }
    await vi.advanceTimersByTimeAsync(0);
  }
}

beforeEach(() => {
  events.clear();
  vi.useFakeTimers();
});
afterEach(() => void vi.useRealTimers());

/** A bucket at the end of a link on which each mebibyte, or less, takes `stepMs`. */
class Link implements ObjectStore {
  underWay = 0;
  mostUnderWay = 0;
  readonly #stepMs: number;
  readonly #reportsProgress: boolean;

  constructor(stepMs: number, reportsProgress: boolean) {
    this.#stepMs = stepMs;
    this.#reportsProgress = reportsProgress;
  }

  async read(...[, , length, signal, , onProgress]: Parameters<ObjectStore['read']>): Promise<Uint8Array> {
    await this.#transfer(length, signal, this.#reportsProgress ? onProgress : undefined);
    return new Uint8Array();
  }

  put(_: string, { length }: Uint8Array, signal: AbortSignal): Promise<void> {
    return this.#transfer(length, signal, undefined);
  }

  remove(_: string, signal: AbortSignal): Promise<void> {
    return this.#transfer(1, signal, undefined);
  }

  close(): void {}

  async #transfer(
    bytes: number,
    signal: AbortSignal,
    onProgress: ((bytes: number) => void) | undefined,
  ): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    signal.addEventListener('abort', () => reject(tieringFailure('TIERING_UNAVAILABLE', 'given up')));
    this.mostUnderWay = Math.max(this.mostUnderWay, (this.underWay += 1));
    onProgress?.(0);
    const steps = Math.ceil(bytes / MIB);
    for (let step = 1; step <= steps; step += 1)
      schedule(step * this.#stepMs, () => (step < steps ? onProgress?.(MIB) : resolve()));
    await promise.finally(() => (this.underWay -= 1));
  }
}

/** The codes of the calls that have ended after `milliseconds`. */
async function codesAfter(milliseconds: number, calls: readonly Promise<unknown>[]): Promise<unknown[]> {
  const codes: unknown[] = [];
  for (const call of calls) void call.then(() => 'done', errorCode).then((code) => codes.push(code));
  await advance(milliseconds);
  return codes;
}

function reads(requests: Requests, count: number, bytes: number): Promise<unknown>[] {
  return Array.from({ length: count }, () => requests.read('object', 0, bytes));
}

test('any number of reads succeeds, a few at a time', async () => {
  const link = new Link(1000, false);
  const codes = await codesAfter(100_000, reads(new Requests(link, TIMEOUTS), 1000, 1));
  expect([codes.length, new Set(codes), link.mostUnderWay]).toEqual([1000, new Set(['done']), 24]);
});

test('long values come over a slow link, also those that wait for others', async () => {
  const codes = await codesAfter(800_000, reads(new Requests(new Link(9000, true), TIMEOUTS), 30, 40 * MIB));
  expect([codes.length, new Set(codes)]).toEqual([30, new Set(['done'])]);
});

test('without reports of progress, the deadline grows with the length', async () => {
  const requests = new Requests(new Link(2000, false), TIMEOUTS);
  const calls = [requests.read('object', 0, 40 * MIB), requests.put('object', new Uint8Array(40 * MIB))];
  expect(await codesAfter(80_000, calls)).toEqual(['done', 'done']);
});

test('a bucket that hangs fails all reads within the time-out, however many wait', async () => {
  const calls = reads(new Requests(new Link(1_000_000, true), TIMEOUTS), 1000, 40 * MIB);
  const codes = await codesAfter(10_000, calls);
  expect([codes.length, new Set(codes)]).toEqual([1000, new Set(['TIERING_UNAVAILABLE'])]);
});

test('a time-out beyond what a timer holds does not fire at once', async () => {
  const requests = new Requests(new Link(1000, false), { readTimeoutMs: Infinity, writeTimeoutMs: 2 ** 40 });
  expect(await codesAfter(1000, [...reads(requests, 1, 1), requests.remove('object')])).toEqual([
    'done',
    'done',
  ]);
});
