/** One process of the simulation: a disk in memory, timers on the world's clock, and a way to the bucket that fails. */
import { SingleNodeEngine, type Environment, type StoreConfig } from '@htkv/engine';
import { CodedError } from '@htkv/state';
import { MemoryFileSystem, type SeededRandom } from '@htkv/storage/testing';
import { realTime } from '@htkv/store/internal';
import type { ObjectStore } from '@htkv/tiering';

export interface Surroundings {
  readonly random: SeededRandom;
  readonly objects: Map<string, Uint8Array>;
  /** Uploads that have failed for their callers, and are still on their way. */
  readonly late: (readonly [name: string, bytes: Uint8Array])[];
  now: number;
}

/** Few, so that merging and pruning happen between the pages of a listing. */
const NAMES_PER_PAGE = 25;
const STEP_MS = 120_000;
const CONFIG: StoreConfig = {
  dataDir: '/store',
  memoryBudget: 2 ** 20,
  maxSegmentSize: 2 ** 16,
  historyMs: 0,
  historyBytes: 2 ** 26,
  ballastBytes: 0,
  inlineSync: true,
};

export class SimulatedMachine implements ObjectStore {
  readonly environment: Environment;
  /** The share of requests that fail: before they are executed, after it, or with an upload that arrives later. */
  faultShare = 0;
  /** Runs before each request. */
  onRequest: ((name: string) => unknown) | undefined;
  isDead = false;
  /** How far the system clock is ahead. */
  clockStepMs = 0;
  /** Pages that repeat the previous name, or that never advance. */
  listingFault: 'repeats' | 'stuck' | undefined;
  /** An object that listings omit. */
  unlisted: string | undefined;
  /** Uploads of the parts of snapshots fail. */
  refusesParts = false;
  readonly #world: Surroundings;
  readonly #random: SeededRandom;
  readonly #timers = new Set<{ readonly due: number; readonly task: () => void }>();
  #disk: MemoryFileSystem;

  constructor(world: Surroundings, disk: MemoryFileSystem = new MemoryFileSystem()) {
    this.#world = world;
    this.#disk = disk;
    this.#random = world.random.fork(world.random.word());
    const later = (delayMs: number, task: () => void): (() => void) => {
      const timer = { due: world.now + delayMs, task };
      this.#timers.add(timer);
      return () => void this.#timers.delete(timer);
    };
    this.environment = {
      fileSystem: disk,
      systemTime: () => world.now + this.clockStepMs,
      monotonicTime: () => world.now,
      randomBytes: (count) => this.#random.bytes(count),
      startCommitThread: undefined,
      soon: (task) => void setImmediate(task),
      later,
      whenever: later,
    };
  }

  get config(): StoreConfig {
    return CONFIG;
  }

  open(config: StoreConfig = {}): SingleNodeEngine {
    return SingleNodeEngine.openSync({ ...CONFIG, ...config }, this.environment);
  }

  /** Removes the store's files. */
  wipe(): void {
    const directory = CONFIG.dataDir!;
    this.#disk.makeDirectory(directory);
    for (const name of this.#disk.list(directory)) this.#disk.remove(this.#disk.join(directory, name));
  }

  runTimers(): void {
    for (const timer of [...this.#timers].filter(({ due }) => due <= this.#world.now))
      if (!this.isDead && this.#timers.delete(timer)) timer.task();
  }

  /** Moves the time in steps, so that a restore on this machine renews its lease. */
  async runFor(milliseconds: number): Promise<void> {
    for (let left = milliseconds; left > 0; left -= STEP_MS) {
      this.#world.now += Math.min(left, STEP_MS);
      this.runTimers();
      await turns(2);
    }
  }

  /** What a snapshot of the volume has now. */
  copyOfDisk(): MemoryFileSystem {
    return this.isDead ? this.#disk : this.#disk.crashed({ random: this.#random });
  }

  /** The power fails. What the process still does reaches neither the disk nor the bucket. */
  die(): void {
    this.#disk = this.copyOfDisk();
    this.isDead = true;
  }

  put(name: string, given: Uint8Array): Promise<void> {
    const { objects, late } = this.#world;
    const bytes = given.slice();
    const store = (): void => {
      if (objects.has(name)) throw new CodedError('TIERING_PREFIX_TAKEN', name);
      objects.set(name, bytes);
    };
    if (this.refusesParts && name.endsWith('.part'))
      return Promise.reject(new CodedError('TIERING_UNAVAILABLE', 'simulated'));
    return this.#request(name, store, () => late.push([name, bytes]));
  }

  read(name: string, offset: number, length: number): Promise<Uint8Array> {
    return this.#request(name, () => {
      const bytes = this.#world.objects.get(name);
      if (bytes === undefined) throw new CodedError('TIERING_OBJECT_MISSING', name);
      return bytes.slice(offset, offset + length);
    });
  }

  remove(name: string): Promise<void> {
    return this.#request(name, () => void this.#world.objects.delete(name));
  }

  list(after: string): Promise<(readonly [name: string, bytes: number])[]> {
    const { objects } = this.#world;
    return this.#request('', () => {
      const fault = this.listingFault;
      const isListed = (name: string): boolean =>
        name > after ? name !== this.unlisted : fault === 'stuck' || (fault === 'repeats' && name === after);
      const names = [...objects.keys()].filter(isListed).sort();
      return names.slice(0, NAMES_PER_PAGE).map((name) => [name, objects.get(name)!.length] as const);
    });
  }

  close(): void {}

  async #request<Result>(name: string, execute: () => Result, delay?: () => void): Promise<Result> {
    const failure = new CodedError('TIERING_UNAVAILABLE', 'simulated');
    await turns(1);
    if (this.isDead) throw failure;
    await this.onRequest?.(name);
    if (!(this.isDead as boolean) && !this.#random.chance(this.faultShare)) return execute();
    this.#random.pick([undefined, execute, delay])?.();
    throw failure;
  }
}

export async function turns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn += 1) await realTime.nextTurn();
}
