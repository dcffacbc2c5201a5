/**
 * Proves with a seeded model that shards are as atomic as one engine, through full devices, kills and power failures: no state
 * shows a part of a commit, a refused one, or one without what it has read, no watch splits one, and reads never fail.
 */
import { resultOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import {
  errorCode,
  type Durability,
  type KvSnapshot,
  type SingleInput,
  type SingleNodeEngine,
} from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { faultsOf, type Operation, type State } from './history.ts';
import { Machine, SHARDS_MAX } from './machine.ts';

type Store = ShardedStore | SingleNodeEngine;
type Open = (machine: Machine) => Promise<Store>;

const STEPS = 120;
const CRASHES = 4;
const KEYS = Array.from({ length: 16 }, (_, key) => `key ${key}`);
const FATES = { memory: 'unknown', os: 'kill', disk: 'power failure' } as const;
const REFUSALS = new Set<unknown>(['STORAGE_NO_SPACE', 'ENGINE_CONFLICT', 'ENGINE_KEY_ABSENT']);
const ACKNOWLEDGED = ['kill', 'power failure'] as const;

const text = new TextDecoder();

test.for<[string, Open, boolean]>([
  ['one engine', async (machine) => machine.engine(0), false],
  ['three shards', (machine) => machine.open(3), false],
  ['shards that are resized', (machine) => machine.open(3), true],
])('%s', async ([name, open, resizes]) => {
  await forSeeds(`atomicity of ${name}`, 60, (seed) => new Life(new SeededRandom(seed), open).live(resizes));
});

class Life {
  readonly #random: SeededRandom;
  readonly #open: Open;
  readonly #machine = new Machine();
  readonly #history: Operation[] = [];
  readonly #running: Promise<unknown>[] = [];
  readonly #crashes: { machine: Machine; history: Operation[]; isKill: boolean }[] = [];
  /** The operations that have resolved since the last flush. */
  #unflushed: Operation[] = [];
  /** Snapshots that were taken after a flush. */
  readonly #snapshots: KvSnapshot[] = [];
  #store!: Store;

  constructor(random: SeededRandom, open: Open) {
    this.#random = random;
    this.#open = open;
  }

  async live(resizes: boolean): Promise<void> {
    const [random, machine] = [this.#random, this.#machine];
    const store = (this.#store = await this.#open(machine));
    const watching = checkWatch(store);
    const steps: (() => unknown)[] = [
      () => this.#batch(false),
      () => this.#batch(true),
      () => this.#single(),
      () => this.#transaction(),
      () => this.#flush(),
      () => checkReads(store, this.#history),
      () => machine.pass(random.pick([0, 0, 1, 100, 2000])),
      () => {
        const fault = { at: random.pick([1, 1, 2]), code: 'ENOSPC', isSticky: random.chance(0.5) };
        random.pick(machine.devices).plan({ ...fault, kinds: ['write'] });
      },
      () => machine.heal(),
      () => this.#crashSoon(),
    ];
    // Each life favours other steps.
    const chosen = steps.flatMap((step) => Array.from({ length: random.pick([1, 1, 2, 5]) }, () => step));
    if (resizes && store instanceof ShardedStore)
      chosen.push(() => this.#running.push(resultOf(store.resize(random.between(1, SHARDS_MAX)))));
    for (let step = 0; step < STEPS; step += 1) {
      const result = random.pick(chosen)();
      if (result instanceof Promise) await result;
    }
    await machine.heal();
    await Promise.all(this.#running);
    await checkReads(store, this.#history);
    for (const snapshot of this.#snapshots) checkKept(snapshot, this.#history);
    await resultOf(store.close());
    await watching;
    machine.onCall = undefined;
    this.#crash();
    for (const { machine: after, history, isKill } of this.#crashes) {
      await using found = await this.#open(after);
      const kept = isKill ? ACKNOWLEDGED : (['power failure'] as const);
      await checkRecovered(found, history, kept);
    }
  }

  #begin(): Operation {
    const operation: Operation = {
      id: this.#history.length,
      sets: [],
      deletes: [],
      read: [],
      fate: 'unknown',
    };
    this.#history.push(operation);
    return operation;
  }

  /** `call` resolves with whether the operation was applied. */
  #run(operation: Operation, call: (options: { durability: Durability }) => Promise<boolean>): void {
    const durability = this.#random.pick(['disk', 'disk', 'os', 'memory'] as const);
    const onResult = (isApplied: boolean): void => {
      operation.fate = isApplied ? FATES[durability] : 'refused';
      if (isApplied) this.#unflushed.push(operation);
    };
    const onError = (error: unknown): void => {
      if (errorCode(error) === 'ENGINE_COMMIT_UNKNOWN') return;
      if (!REFUSALS.has(errorCode(error))) throw error;
      operation.fate = 'refused';
    };
    const running = call({ durability }).then(onResult, onError);
    // The end of the life reports it.
    running.catch(() => undefined);
    this.#running.push(running);
  }

  #someKeys(count: number): string[] {
    return this.#random.shuffle([...KEYS]).slice(0, count);
  }

  /** A commit that depends on keys which it may not write. */
  async #batch(reads: boolean): Promise<void> {
    const random = this.#random;
    const read = reads ? this.#someKeys(random.pick([1, 2, 3])) : [];
    const entries = await Promise.all(read.map(async (key) => this.#store.getEntry(key)));
    const operation = this.#begin();
    operation.read.push(...stateOf(entries.map((entry) => entry?.value)).values());
    const commands = this.#someKeys(random.pick([1, 2, 2, 5])).map((key): SingleInput => {
      const isDelete = random.chance(0.15);
      (isDelete ? operation.deletes : operation.sets).push(key);
      return isDelete ? { type: 'delete', key } : { type: 'set', key, value: String(operation.id) };
    });
    const conditions = read.map((key, at) => ({ key, version: entries[at]?.version }));
    this.#run(operation, async (options) => {
      return (await this.#store.commit(commands, { ...options, conditions })).applied;
    });
  }

  #single(): void {
    const [store, operation, key] = [this.#store, this.#begin(), this.#random.pick(KEYS)];
    const kind = this.#random.pick(['put', 'update', 'update', 'delete']);
    (kind === 'delete' ? operation.deletes : operation.sets).push(key);
    const change = ({ value }: { readonly value: Uint8Array }): string => {
      operation.read.push(...stateOf([value]).values());
      return String(operation.id);
    };
    this.#run(operation, async (options) => {
      if (kind === 'update') await store.update(key, change, options);
      else
        await (kind === 'put' ? store.put(key, String(operation.id), options) : store.delete(key, options));
      return true;
    });
  }

  async #transaction(): Promise<void> {
    const [store, operation, keys] = [this.#store, this.#begin(), this.#someKeys(3)];
    operation.sets.push(...keys.slice(this.#random.pick([1, 2])));
    const body = async (
      transaction: Pick<Store, 'get'> & { put(key: string, value: string): unknown },
    ): Promise<boolean> => {
      for (const key of keys) operation.read.push(...stateOf([await transaction.get(key)]).values());
      for (const key of operation.sets) transaction.put(key, String(operation.id));
      return true;
    };
    this.#run(operation, (options) => store.transaction(body, { ...options, attempts: 1 }));
    // It commits before the next operation, but no device gets a turn.
    await new Promise((resolve) => process.nextTick(resolve));
  }

  async #flush(): Promise<void> {
    await Promise.all(this.#running);
    const flushed = this.#unflushed;
    this.#unflushed = [];
    const failure = await resultOf(this.#store.flush());
    if (failure === undefined) for (const operation of flushed) operation.fate = 'power failure';
    if (failure === undefined) this.#snapshots.push(this.#store.snapshot());
  }

  /** Crashes a copy of the machine at one of its next calls to a device, which may be in the middle of a commit. */
  #crashSoon(): void {
    let calls = this.#random.pick([1, 2, 3, 5]);
    if (this.#crashes.length >= CRASHES || this.#random.chance(0.5)) return;
    this.#machine.onCall = () => {
      calls -= 1;
      if (calls === 0) this.#crash();
    };
  }

  #crash(): void {
    const random = this.#random;
    const isKill = random.chance(0.3);
    const disks = this.#machine.disks.map((disk) =>
      isKill || random.chance(0.4) ? disk.killed() : disk.crashed({ random }),
    );
    this.#crashes.push({ machine: new Machine(disks), history: structuredClone(this.#history), isKill });
  }
}

/** No commit comes in several groups. Resolves when the store is closed. */
async function checkWatch(store: Store): Promise<void> {
  const ids: string[] = [];
  for await (const changes of store.watch().batches())
    ids.push(
      ...new Set(changes.flatMap((change) => (change.type === 'set' ? text.decode(change.value) : []))),
    );
  expect(ids.filter((id, at) => ids.indexOf(id) !== at)).toEqual([]);
}

function checkKept(kept: KvSnapshot, history: readonly Operation[]): void {
  using snapshot = kept;
  expect(faultsOf(stateOf(snapshot.getMany(KEYS)), history, [])).toEqual([]);
}

/** Every kind of read gives the same state. */
async function checkReads(store: Store, history: readonly Operation[]): Promise<void> {
  using snapshot = store.snapshot();
  const state = stateOf(snapshot.getMany(KEYS));
  const entries = [...state].map(([key, id]) => `${key}=${id}`).toSorted(byKey);
  expect(faultsOf(state, history, ACKNOWLEDGED)).toEqual([]);
  expect(listed(snapshot.entries().toArray())).toEqual(entries);
  expect([snapshot.size, snapshot.count()]).toEqual([state.size, state.size]);
  const [many, singles] = [store.getMany(KEYS), KEYS.map(async (key) => store.get(key))];
  expect(stateOf(await many)).toEqual(state);
  expect(stateOf(await Promise.all(singles))).toEqual(state);
  const live = await store.entries().toArray();
  const found = new Map(live.map(([key, value]) => [text.decode(key), Number(text.decode(value))]));
  expect(faultsOf(found, history, [])).toEqual([]);
}

async function checkRecovered(
  store: Store,
  history: readonly Operation[],
  kept: readonly Operation['fate'][],
): Promise<void> {
  expect(faultsOf(stateOf(await store.getMany(KEYS)), history, kept)).toEqual([]);
}

/** `values` are those of the first keys. */
function stateOf(values: readonly (Uint8Array | undefined)[]): State {
  return new Map(values.flatMap((value, at) => (value ? [[KEYS[at]!, Number(text.decode(value))]] : [])));
}

function listed(entries: readonly (readonly [Uint8Array, Uint8Array])[]): string[] {
  return entries.map(([key, value]) => `${text.decode(key)}=${text.decode(value)}`);
}

function byKey(left: string, right: string): number {
  return left.split('=')[0]! < right.split('=')[0]! ? -1 : 1;
}
