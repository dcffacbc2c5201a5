/**
 * Tells a call which callbacks it was made from, by its asynchronous context. That slows down promises on some runtimes, so it is
 * enabled only while such a callback runs. Without `AsyncLocalStorage`, as in a browser, no call is inside one.
 */
export interface AsyncContext<Store> {
  run<Result, Given extends unknown[]>(
    store: Store,
    task: (...given: Given) => Result,
    ...given: Given
  ): Result;
  enterWith(store: Store): void;
  getStore(): Store | undefined;
  disable?(): void;
}

const hooks = (globalThis as Partial<typeof globalThis>).process?.getBuiltinModule?.('node:async_hooks');

export class AsyncScope<Item> {
  readonly #running = new Set<Item>();
  #context: AsyncContext<readonly Item[]> | undefined;

  get isInUse(): boolean {
    return this.#running.size > 0;
  }

  /** The items whose tasks have made the current call, outermost first. */
  enclosing(): Item[] {
    return this.#context?.getStore()?.filter((item) => this.#running.has(item)) ?? [];
  }

  /** `item` encloses `task`, and everything that it starts, until {@link leave}. */
  enter<Result>(item: Item, task: () => Result): Result {
    this.#context ??= createContext();
    if (this.#context === undefined) return task();
    const items = [...this.enclosing(), item];
    this.#running.add(item);
    return this.#context.run(items, task);
  }

  leave(item: Item): void {
    if (this.#running.delete(item) && this.#running.size === 0) this.#context?.disable?.();
  }
}

/** As `context.run`, at half the cost: in Node 24, that builds a new frame to restore the old one, whereas a resource keeps it. */
export function runInContext<Store, Given, Result>(
  context: AsyncContext<Store>,
  store: Store,
  task: (given: Given) => Result,
  given: Given,
): Result {
  return new hooks!.AsyncResource('htkv').runInAsyncScope(() => {
    context.enterWith(store);
    return task(given);
  });
}

export function createContext<Store>(): AsyncContext<Store> | undefined {
  return hooks && new hooks.AsyncLocalStorage<Store>();
}
