/**
 * Reports each access of one thread to shared memory before it is made, so that a test can run another thread there.
 * The thread's views of that memory are replaced when it creates them, so the product has no hooks for this.
 */

/** `isStore` is also true for an atomic operation that may write. */
export type OnAccess = (buffer: ArrayBufferLike, start: number, end: number, isStore: boolean) => void;

type AnyFunction = (this: unknown, ...values: unknown[]) => unknown;
type Words = Int32Array | Float64Array | BigInt64Array;

const WORD_VIEWS = ['Int32Array', 'Float64Array', 'BigInt64Array'] as const;
const ATOMICS = ['add', 'compareExchange', 'exchange', 'load', 'notify', 'store', 'sub', 'wait'] as const;
const BYTE_READS = ['slice', 'subarray'] as const;
const FIELD_READS = ['getUint8', 'getUint16', 'getUint32', 'getInt32', 'getFloat64', 'getBigUint64'] as const;

export class WatchedMemory implements Disposable {
  readonly #isWatched: (view: ArrayBufferView) => boolean;
  readonly #onAccess: OnAccess;
  readonly #targets = new WeakMap<object, Words>();
  readonly #restore: (() => void)[];
  #isOwnThread = false;

  /** Atomic operations accept the replaced views until this object is disposed. */
  constructor(isWatched: (view: ArrayBufferView) => boolean, onAccess: OnAccess) {
    this.#isWatched = isWatched;
    this.#onAccess = onAccess;
    this.#restore = ATOMICS.map((name) => this.#watchAtomic(name));
  }

  /** As {@link run}, for the code that creates the thread's objects. It makes no views of bytes later. */
  build<Result>(step: () => Result): Result {
    const restore = [
      this.#watchViews('Uint8Array', (view) => this.#withWatchedMethods(view, BYTE_READS)),
      this.#watchViews('DataView', (view) => this.#withWatchedMethods(view, FIELD_READS)),
    ];
    try {
      return this.run(step);
    } finally {
      for (const each of restore) each();
    }
  }

  /** Runs code of the watched thread. `onAccess` itself runs as another thread. */
  run<Result>(step: () => Result): Result {
    const restore = WORD_VIEWS.map((name) =>
      this.#watchViews(name, (view) => this.#watchedWords(view as Words)),
    );
    this.#isOwnThread = true;
    try {
      return step();
    } finally {
      this.#isOwnThread = false;
      for (const each of restore) each();
    }
  }

  /** Runs code of another thread from within {@link run}. */
  elsewhere(step: () => void): void {
    this.#isOwnThread = false;
    try {
      step();
    } finally {
      this.#isOwnThread = true;
    }
  }

  [Symbol.dispose](): void {
    for (const each of this.#restore) each();
  }

  #report(view: ArrayBufferView, offset: number, bytes: number, isStore: boolean): void {
    const start = view.byteOffset + offset;
    if (this.#isOwnThread) this.elsewhere(() => this.#onAccess(view.buffer, start, start + bytes, isStore));
  }

  #reportWord(words: Words, index: number, isStore: boolean): void {
    const bytes = words.BYTES_PER_ELEMENT;
    if (Number.isInteger(index)) this.#report(words, index * bytes, bytes, isStore);
  }

  #watchViews(
    name: (typeof WORD_VIEWS)[number] | 'Uint8Array' | 'DataView',
    watched: (view: ArrayBufferView) => ArrayBufferView,
  ): () => void {
    const constructor = new Proxy(globalThis[name], {
      construct: (target, values) => {
        const view = Reflect.construct(target, values) as ArrayBufferView;
        const isOverBuffer = this.#isOwnThread && typeof values[0] === 'object';
        return isOverBuffer && this.#isWatched(view) ? watched(view) : view;
      },
    });
    return replace(globalThis, name, constructor);
  }

  #watchedWords(words: Words): Words {
    const indexOf = (property: string | symbol): number => Number(String(property));
    const proxy = new Proxy(words, {
      get: (target, property) => {
        this.#reportWord(target, indexOf(property), false);
        const value: unknown = Reflect.get(target, property, target);
        if (typeof value !== 'function') return value;
        return (...values: unknown[]): unknown => {
          this.#report(target, 0, target.byteLength, false);
          return (value as AnyFunction).apply(target, values);
        };
      },
      set: (target, property, value) => {
        this.#reportWord(target, indexOf(property), true);
        return Reflect.set(target, property, value, target);
      },
    });
    this.#targets.set(proxy, words);
    return proxy;
  }

  /** Views of bytes are passed to Node, which accepts no proxy. Each call counts as a read of the whole view. */
  #withWatchedMethods(view: ArrayBufferView, names: readonly string[]): ArrayBufferView {
    for (const name of names) {
      const method = Reflect.get(view, name) as AnyFunction;
      Reflect.set(view, name, (...values: unknown[]): unknown => {
        this.#report(view, 0, view.byteLength, false);
        return method.apply(view, values);
      });
    }
    return view;
  }

  #watchAtomic(name: (typeof ATOMICS)[number]): () => void {
    const operation = Atomics[name] as AnyFunction;
    return replace(Atomics, name, (words: object, index: number, ...values: unknown[]) => {
      const target = this.#targets.get(words);
      if (target !== undefined) this.#reportWord(target, index, name !== 'load');
      return operation.call(Atomics, target ?? words, index, ...values);
    });
  }
}

function replace(holder: object, name: string, replacement: unknown): () => void {
  const original: unknown = Reflect.get(holder, name);
  Reflect.set(holder, name, replacement);
  return () => void Reflect.set(holder, name, original);
}
