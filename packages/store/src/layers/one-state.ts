/** Lets a call or a loop of several reads show one state of a store. A store that holds no states is read as it is. */
import { isPromise, type Awaitable } from '../base/awaitable.ts';
import { isStateLost, stateLost } from '../base/failure.ts';
import { realTime } from '../base/real-time.ts';
import { NOT_JSON } from '../input/likely-mistakes.ts';
import type { PagedRange } from '../read/paged-range.ts';
import type { HoldingRange, StoreRange } from '../read/ranges.ts';
import { backendOf } from '../store/backend.ts';
import type { HeldState } from '../store/held-state.ts';
import type { KvStore } from '../store/kv-store.ts';
import { isPrefixedView, PrefixedStore } from '../views/prefixed-store.ts';
import { ViewState } from './view-state.ts';

/** Writers never cause a loss, so this many mean that no read will last. */
const ATTEMPTS_MAX = 20;
/** A loop that takes no result for one such period, or at most two, loses its state. */
const IDLE_MS = 1_800_000;

/** The present state of any store, which the caller must release. It may show writes that are waiting for the disk. */
export function holdState(store: KvStore): HeldState | undefined {
  if (!isPrefixedView(store)) return backendOf(store).holdState();
  const whole = holdState(store.whole.store);
  return whole && new ViewState(new PrefixedStore(whole, store.whole.keys), whole);
}

/** Call it with {@link holdState}. Resolves when that state is on disk, and rejects as a lost state does if it never gets there. */
export function whenStateIsDurable(store: KvStore): Promise<void> | undefined {
  const synced = backendOf(isPrefixedView(store) ? store.whole.store : store)
    .unsynced()
    ?.wait();
  return synced?.then((failure) => (failure === undefined ? undefined : Promise.reject(stateLost(failure))));
}

/** The result of `read`, which is called again if its state is lost. No promise unless it has to wait. */
export function readInOneState<Result>(
  store: KvStore,
  read: (state: KvStore) => Awaitable<Result>,
  attempt = 1,
): Awaitable<Result> {
  const state = holdState(store);
  if (state === undefined) return read(store);
  const startOver = (error: unknown): Awaitable<Result> => {
    state.release();
    if (!isStateLost(error) || attempt === ATTEMPTS_MAX) throw error;
    return readInOneState(store, read, attempt + 1);
  };
  const end = (result: Result): Result => {
    state.release();
    return result;
  };
  const durable = whenStateIsDurable(store);
  let result: Awaitable<Result>;
  try {
    result = durable === undefined ? read(state) : durable.then(() => read(state));
  } catch (error) {
    return startOver(error);
  }
  return isPromise(result) ? result.then(end, startOver) : end(result);
}

/** The items of `list`. If its state is lost, it starts again before the first item, and rejects after it. */
export async function* loopInOneState<Item>(
  store: KvStore,
  list: (state: KvStore) => AsyncIterable<Item>,
): AsyncGenerator<Item, void, undefined> {
  for (let attempt = 1; ; attempt += 1) {
    const state = holdState(store);
    if (state === undefined) return yield* list(store);
    const loop = new OpenLoop(state);
    let hasYielded = false;
    try {
      const durable = whenStateIsDurable(store);
      if (durable !== undefined) await durable;
      for await (const item of list(state)) {
        hasYielded = true;
        yield item;
        loop.noteUse();
      }
      return undefined;
    } catch (error) {
      if (!isStateLost(error)) throw error;
      if (hasYielded || attempt === ATTEMPTS_MAX) throw stateLost(error);
    } finally {
      loop.end();
    }
  }
}

/** {@link loopInOneState} for an engine. It does not start again. */
export function* loopInOneStateSync<Item>(
  store: KvStore,
  list: (state: KvStore) => Iterable<Item>,
): Generator<Item, void, undefined> {
  const state = holdState(store);
  const loop = state && new OpenLoop(state);
  try {
    for (const item of list(state ?? store)) {
      yield item;
      loop?.noteUse();
    }
  } catch (error) {
    throw isStateLost(error) ? stateLost(error) : error;
  } finally {
    loop?.end();
  }
}

/**
 * A range of a store that reads by requests, each of which shows one state. If the first of `present` does not have all items, `list`
 * reads them again from a held state, so that a short range costs one request.
 */
export function rangeInOneState<Item>(
  store: KvStore,
  present: PagedRange<Item>,
  list: (state: KvStore) => StoreRange<Item>,
): HoldingRange<Item> {
  return {
    unheld: () => present,
    async *[Symbol.asyncIterator]() {
      yield* (await present.ifOnePage()) ?? loopInOneState(store, list);
    },
    ...NOT_JSON,
    toArray: async () =>
      (await present.ifOnePage())?.toArray() ?? readInOneState(store, (state) => list(state).toArray()),
  };
}

/** Releases the states of the loops that were not used since the last call. A timer calls it while any are open. */
export function releaseIdleLoops(): void {
  for (const held of heldByLoops) {
    if (held.wasUsed) held.wasUsed = false;
    else release(held);
  }
}

interface HeldByLoop {
  readonly state: HeldState;
  wasUsed: boolean;
}

const heldByLoops = new Set<HeldByLoop>();
const abandoned = new FinalizationRegistry<HeldByLoop>(release);
let hasTimer = false;

/** Only its loop refers to it, so it is collected with an iterator that was abandoned. */
class OpenLoop {
  readonly #held: HeldByLoop;

  constructor(state: HeldState) {
    this.#held = { state, wasUsed: true };
    heldByLoops.add(this.#held);
    abandoned.register(this, this.#held, this);
    if (!hasTimer) startTimer();
  }

  noteUse(): void {
    this.#held.wasUsed = true;
  }

  end(): void {
    abandoned.unregister(this);
    release(this.#held);
  }
}

function release(held: HeldByLoop): void {
  heldByLoops.delete(held);
  held.state.release();
}

function startTimer(): void {
  hasTimer = true;
  realTime.whenever(IDLE_MS, () => {
    hasTimer = false;
    releaseIdleLoops();
    if (heldByLoops.size > 0) startTimer();
  });
}
