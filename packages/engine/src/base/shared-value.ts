/**
 * A small JSON value that all threads of an engine read and change. It takes shared memory only once it is shared.
 *
 * A writer fills the half of the memory that is not current, and then publishes it, so readers never wait and a thread
 * that is killed leaves nothing half written. Writers cannot use the store's lock, as they may be in the middle of a read.
 */
import { utf8 } from '@htkv/state';

const Word = { version: 0, lock: 1, lengths: 2 } as const;
const HEADER_BYTES = 16;
const HALF_BYTES = 512 * 1024;
/** A writer that holds the lock for this long was killed. If it has only stalled, one change may be lost. */
const LOCK_MS = 1000;

export class SharedValue<Value> {
  #value: Value;
  #version = 0;
  #words: Int32Array<SharedArrayBuffer> | undefined;

  /** With the `memory` that {@link share} has returned in another thread, it has that thread's value. */
  constructor(initial: Value, memory?: SharedArrayBuffer) {
    this.#value = initial;
    this.#words = memory && new Int32Array(memory);
  }

  /** The same object until the value is changed. */
  get value(): Value {
    const words = this.#words;
    if (words === undefined) return this.#value;
    for (;;) {
      const version = Atomics.load(words, Word.version);
      if (version === this.#version) return this.#value;
      const bytes = halfOf(words, version).slice(0, Atomics.load(words, Word.lengths + (version & 1)));
      if (version !== Atomics.load(words, Word.version)) continue;
      this.#version = version;
      this.#value = JSON.parse(new TextDecoder().decode(bytes)) as Value;
    }
  }

  update(change: (value: Value) => Value): void {
    const words = this.#words;
    if (words === undefined) {
      this.#value = change(this.#value);
      return;
    }
    while (Atomics.exchange(words, Word.lock, 1) === 1) {
      if (Atomics.wait(words, Word.lock, 1, LOCK_MS) === 'timed-out') break;
    }
    try {
      const value = change(this.value);
      const bytes = utf8(JSON.stringify(value));
      const version = Atomics.load(words, Word.version) + 1;
      halfOf(words, version).set(bytes);
      Atomics.store(words, Word.lengths + (version & 1), bytes.length);
      Atomics.store(words, Word.version, version);
      [this.#value, this.#version] = [value, version];
    } finally {
      Atomics.store(words, Word.lock, 0);
      Atomics.notify(words, Word.lock);
    }
  }

  share(): SharedArrayBuffer {
    if (this.#words === undefined) {
      this.#words = new Int32Array(new SharedArrayBuffer(HEADER_BYTES + 2 * HALF_BYTES));
      this.update((value) => value);
    }
    return this.#words.buffer;
  }
}

function halfOf({ buffer }: Int32Array, version: number): Uint8Array {
  return new Uint8Array(buffer, HEADER_BYTES + (version & 1) * HALF_BYTES, HALF_BYTES);
}
