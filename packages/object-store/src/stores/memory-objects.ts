/** An object store in memory, for tests. It fails as real ones do, on request. */
import { realTime, untilAborted } from '@htkv/store/internal';

import { tieringFailure } from '../base/failure.ts';
import type { ObjectStore } from '../base/object-store.ts';

/**
 * - `slow`: requests take 30 milliseconds more.
 * - `busy`: requests are refused.
 * - `hanging`: requests get no response.
 * - `answers lost`: requests are executed, and get no response.
 */
export type ObjectStoreFault = 'slow' | 'busy' | 'hanging' | 'answers lost';

const NAMES_PER_PAGE = 1_000;
const SLOW_MS = 30;
const HANGING_MS = 60_000;

export class MemoryObjects implements ObjectStore {
  /** All objects by name. */
  readonly objects: Map<string, Uint8Array> = new Map();
  /** What is wrong with requests from now on. */
  fault: ObjectStoreFault | undefined;
  reads = 0;
  writes = 0;
  removals = 0;
  bytesRead = 0;
  #held: Promise<void> | undefined;

  async put(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    this.writes += 1;
    // The caller may reuse its buffer after a time-out.
    const copy = bytes.slice();
    await this.#respond(signal, () => {
      if (this.objects.has(name)) throw tieringFailure('TIERING_PREFIX_TAKEN', name);
      this.objects.set(name, copy);
    });
  }

  async read(name: string, offset: number, length: number, signal: AbortSignal): Promise<Uint8Array> {
    this.reads += 1;
    return this.#respond(signal, () => {
      const object = this.objects.get(name);
      if (object === undefined) throw tieringFailure('TIERING_OBJECT_MISSING', name);
      const part = object.slice(offset, offset + length);
      this.bytesRead += part.length;
      return part;
    });
  }

  async remove(name: string, signal: AbortSignal): Promise<void> {
    this.removals += 1;
    await this.#respond(signal, () => void this.objects.delete(name));
  }

  async replace(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    this.writes += 1;
    const copy = bytes.slice();
    await this.#respond(signal, () => void this.objects.set(name, copy));
  }

  async list(after: string, signal: AbortSignal): Promise<(readonly [name: string, bytes: number])[]> {
    this.reads += 1;
    return this.#respond(signal, () => {
      const names = [...this.objects.keys()].filter((name) => name > after).sort();
      return names.slice(0, NAMES_PER_PAGE).map((name) => [name, this.objects.get(name)!.length] as const);
    });
  }

  close(): void {}

  /** Number of requests so far. */
  get requests(): number {
    return this.reads + this.writes + this.removals;
  }

  /** Keeps requests waiting until the returned function is called. */
  hold(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#held = promise;
    return resolve;
  }

  async #respond<Result>(signal: AbortSignal, execute: () => Result): Promise<Result> {
    const { fault } = this;
    await realTime.nextTurn();
    await this.#held;
    if (fault === 'busy') throw tieringFailure('TIERING_UNAVAILABLE', '503');
    if (fault === 'slow') await realTime.sleep(SLOW_MS);
    const result = fault === 'hanging' ? undefined : execute();
    if (fault !== 'hanging' && fault !== 'answers lost') return result!;
    const { promise, resolve } = Promise.withResolvers<void>();
    await untilAborted(promise, signal)
      .finally(realTime.later(HANGING_MS, resolve))
      .catch(() => undefined);
    throw tieringFailure('TIERING_UNAVAILABLE', 'no response', signal.reason);
  }
}
