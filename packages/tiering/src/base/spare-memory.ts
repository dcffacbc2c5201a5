/**
 * Large buffers for reuse. The system provides each page of new memory when it is first written to, which takes longer than
 * copying into it. What was not used for a few seconds is released.
 */
const IDLE_MS = 5_000;
const BUFFERS_MAX = 4;

export class SpareMemory {
  #buffers: ArrayBufferLike[] = [];
  #timer: NodeJS.Timeout | undefined;

  /** Memory of `length` bytes, with any content. */
  take(length: number): Uint8Array {
    const index = this.#buffers.findIndex(({ byteLength }) => byteLength >= length);
    // Not zeroed: that would be a pause of several milliseconds.
    const buffer = this.#buffers.splice(index, index < 0 ? 0 : 1)[0] ?? Buffer.allocUnsafeSlow(length).buffer;
    return new Uint8Array(buffer, 0, length);
  }

  /** Returns what {@link take} gave, once nothing reads or writes it any more. */
  give({ buffer }: Uint8Array): void {
    if (this.#buffers.length < BUFFERS_MAX) this.#buffers.push(buffer);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => (this.#buffers = []), IDLE_MS).unref();
  }
}
