/**
 * What a reader may see of a writer on a processor that reorders, as those of the ARM family do. Both run
 * alone once, on real code, and what they do to shared memory is recorded. Then every order is looked at in
 * which such a processor may do these accesses: each in its thread's own order, except that two may be
 * swapped unless
 *
 * * they are of the same word,
 * * the first is an atomic load, or the second an atomic store,
 * * the first is an atomic store and the second an atomic load.
 *
 * These are the rules of Armv8 for plain accesses, `ldar` and `stlr`, which `Atomics` is made of there, without those for
 * dependencies: whatever is right here is right with them, too. An atomic change is such a load and such a store.
 */
import type { Change } from './altered-source.ts';

/** Makes `threads/memory-order.ts` that of another processor than this one. */
export const OTHER_PROCESSOR: Change = ["arch !== 'x64' && arch !== 'ia32'", 'true'];

export interface Access {
  /** Array and index. */
  readonly word: string;
  readonly isWrite: boolean;
  readonly isAtomic: boolean;
  readonly value: number;
}

type Words = Int32Array | Float64Array;
type AnyAtomics = Record<string, (words: Words, index: number, ...values: number[]) => number>;

/** Shared memory whose accesses are recorded. */
export class RecordedMemory {
  readonly #names = new Map<unknown, string>();
  readonly #arrays = new Map<unknown, Words>();
  #accesses: Access[] = [];

  /** `array`, as code that is to be recorded gets it. */
  array<T extends Words>(name: string, array: T): T {
    const proxy = new Proxy(array, {
      get: (_, key) => {
        if (typeof key === 'string' && /^\d+$/.test(key)) return this.#load(name, array, Number(key));
        if (key === 'fill') return this.#fill(name, array);
        if (key === 'copyWithin') return this.#copyWithin(name, array);
        const property: unknown = Reflect.get(array, key);
        return typeof property === 'function' ? (property.bind(array) as unknown) : property;
      },
      set: (_, key, value: number) => {
        this.#store(name, array, Number(key), value);
        return true;
      },
    });
    this.#names.set(proxy, name);
    this.#arrays.set(proxy, array);
    return proxy;
  }

  /** What `step` does to the memory. */
  record(step: () => void): Access[] {
    const real = globalThis.Atomics;
    this.#accesses = [];
    globalThis.Atomics = this.#atomics(real as unknown as AnyAtomics);
    try {
      step();
    } finally {
      globalThis.Atomics = real;
    }
    return this.#accesses;
  }

  #note(word: string, value: number, isWrite: boolean, isAtomic = false): void {
    this.#accesses.push({ word, isWrite, isAtomic, value });
  }

  #load(name: string, array: Words, index: number): number {
    this.#note(`${name} ${index}`, array[index]!, false);
    return array[index]!;
  }

  #store(name: string, array: Words, index: number, value: number): void {
    array[index] = value;
    this.#note(`${name} ${index}`, array[index], true);
  }

  #fill(name: string, array: Words): (value: number, from?: number, end?: number) => void {
    return (value, from = 0, end = array.length) => {
      for (let index = from; index < end; index += 1) this.#store(name, array, index, value);
    };
  }

  #copyWithin(name: string, array: Words): (to: number, from: number, end: number) => void {
    return (to, from, end) => {
      for (let index = from; index < end; index += 1)
        this.#store(name, array, to + index - from, this.#load(name, array, index));
    };
  }

  #atomics(real: AnyAtomics): typeof Atomics {
    const recorded = Object.fromEntries(
      ['load', 'store', 'add', 'exchange', 'compareExchange'].map((method) => [
        method,
        (words: Words, index: number, ...values: number[]): number => {
          const array = this.#arrays.get(words) ?? words;
          const before = array[index]!;
          const result = real[method]!(array, index, ...values);
          // What is not recorded is the thread's own.
          const word = `${this.#names.get(words) ?? 'own'} ${index}`;
          const isWrite = method !== 'load' && (method !== 'compareExchange' || before === values[0]);
          if (method !== 'store') this.#note(word, before, false, true);
          if (isWrite) this.#note(word, array[index]!, true, true);
          return result;
        },
      ]),
    );
    return recorded as unknown as typeof Atomics;
  }
}

/** Whether the accesses are seen in this order, whatever the processor does. */
function staysBefore(first: Access, second: Access): boolean {
  if (first.word === second.word && !first.word.startsWith('own')) return true;
  if (first.isAtomic && !first.isWrite) return true;
  if (second.isAtomic && second.isWrite) return true;
  return first.isAtomic && second.isAtomic;
}

/** Of each access, those before it that stay there. */
function predecessors(accesses: readonly Access[]): number[][] {
  return accesses.map((access, index) =>
    accesses.flatMap((before, at) => (at < index && staysBefore(before, access) ? [at] : [])),
  );
}

/** Plain accesses to words that the other thread leaves alone order nothing. */
function relevant(accesses: readonly Access[], others: readonly Access[]): Access[] {
  const words = new Set(others.map(({ word }) => word));
  return accesses.filter(({ word, isAtomic }) => isAtomic || words.has(word));
}

/**
 * An order in which `reader` finds everything as it did alone, but for a word of `data` that `writer` has changed: it would
 * take that for what was there. Undefined if no processor allows one.
 */
export function wrongRead(
  writer: readonly Access[],
  reader: readonly Access[],
  isData: (word: string) => boolean,
  isWrong: (found: number, alone: number) => boolean = (found, alone) => found !== alone,
): string | undefined {
  const threads = [relevant(writer, reader), relevant(reader, writer)] as const;
  const before = threads.map(predecessors);
  const seen = new Set<string>();

  const found = (done: ReadonlySet<number>, { word, value }: Access): number => {
    let last = value;
    for (const [index, access] of threads[0].entries()) {
      if (access.isWrite && access.word === word && done.has(index)) last = access.value;
    }
    return last;
  };

  const search = (
    done: readonly ReadonlySet<number>[],
    isMisled: boolean,
    order: string,
  ): string | undefined => {
    if (done[1]!.size === threads[1].length) return isMisled ? order : undefined;
    const state = `${isMisled} ${done.map((each) => [...each].sort((a, b) => a - b).join()).join(' ')}`;
    if (seen.has(state)) return undefined;
    seen.add(state);
    for (const [thread, accesses] of threads.entries()) {
      for (const [index, access] of accesses.entries()) {
        if (done[thread]!.has(index)) continue;
        if (!before[thread]![index]!.every((each) => done[thread]!.has(each))) continue;
        let isWrongNow = isMisled;
        if (thread === 1 && !access.isWrite && !access.word.startsWith('own')) {
          const value = found(done[0]!, access);
          if (isData(access.word) && isWrong(value, access.value)) isWrongNow = true;
          else if (value !== access.value) continue;
        }
        const next = done.map((each, at) => (at === thread ? new Set([...each, index]) : each));
        const step = `${thread === 0 ? 'writer' : 'reader'} ${access.isWrite ? 'stores' : 'loads'} ${access.word}`;
        const wrong = search(next, isWrongNow, `${order}\n${step}`);
        if (wrong !== undefined) return wrong;
      }
    }
    return undefined;
  };
  return search([new Set(), new Set()], false, '');
}
