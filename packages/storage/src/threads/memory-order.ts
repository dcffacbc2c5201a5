/**
 * The order in which other threads see loads and stores.
 *
 * Shared memory is read without a lock: a reader copies what it needs, and then validates a counter that the
 * writer changes before it overwrites anything (a seqlock). That requires that the loads of the reader and
 * the stores of the writer stay in order, which x86 processors guarantee and others do not.
 *
 * `Atomics` is sufficient everywhere: later accesses do not move before an atomic load, earlier ones do not
 * move after an atomic store, and all atomic accesses have one order. So an atomic store followed by an
 * atomic load is a full fence. For the compiler each is a call, across which it moves no memory access. On
 * x86 a plain access has the same effect in a tenth of the time.
 */

// The global, since importing `node:process` opens the standard streams.
const { arch } = process;
const REORDERS = arch !== 'x64' && arch !== 'ia32';

/** Private to this thread. */
const word = new Int32Array(new SharedArrayBuffer(4));

/**
 * Keeps memory accesses from being reordered across the call. On x86, a store may still move past a later
 * load.
 */
export function fence(): void {
  if (!REORDERS) return;
  Atomics.store(word, 0, 0);
  Atomics.load(word, 0);
}

/** Loads a word before all accesses that follow the call. */
export function loadAcquire(words: Int32Array, index: number): number {
  return REORDERS ? Atomics.load(words, index) : words[index]!;
}

/** Stores `value` after all accesses before the call. */
export function storeRelease(words: Int32Array, index: number, value: number): void {
  if (REORDERS) Atomics.store(words, index, value);
  else words[index] = value;
}
