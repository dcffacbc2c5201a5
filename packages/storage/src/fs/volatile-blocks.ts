/**
 * The memory of volatile files: blocks of equal size, cut from slabs. Shrinking a resizable buffer returns its memory to the system at
 * once. Other buffers wait for the garbage collector, and the allocator may then keep them.
 */
import { processMemory } from './memory/memory-account.ts';

export const BLOCK_BYTES: number = 32 * 1024;
const SLAB_BLOCKS_MIN = 4;
const SLAB_BLOCKS_MAX = 32;
/** Unused blocks that are kept, since the system takes longer to provide memory than it takes to fill it. */
const SPARE_BLOCKS = 128;
/** Fewer blocks are not why a process lacks memory, so their writes are not refused. */
const UNLIMITED_BLOCKS = 256;

export interface Block {
  /** May hold the bytes of an earlier file. */
  readonly bytes: Uint8Array;
  readonly slab: Slab;
}

interface Slab {
  readonly buffer: ArrayBuffer;
  readonly unused: Block[];
}

export class VolatileBlocks {
  /** The slabs with unused blocks. */
  readonly #open = new Set<Slab>();
  #used = 0;
  #unused = 0;

  /** The memory of all slabs. */
  get bytes(): number {
    return (this.#used + this.#unused) * BLOCK_BYTES;
  }

  /** The bytes that more blocks can take before the process reaches a limit; infinite without one. */
  get freeBytes(): number {
    if (this.#used < UNLIMITED_BLOCKS) return Infinity;
    return Math.max(0, processMemory.fileRoomBytes + this.#unused * BLOCK_BYTES);
  }

  /** Throws a `RangeError` if the system refuses the memory. */
  take(): Block {
    const slab = this.#open.values().next().value ?? this.#addSlab();
    if (slab.unused.length === 1) this.#open.delete(slab);
    this.#used += 1;
    this.#unused -= 1;
    return slab.unused.pop()!;
  }

  give(block: Block): void {
    const { slab } = block;
    const count = slab.unused.push(block);
    this.#open.add(slab);
    this.#used -= 1;
    this.#unused += 1;
    if (count * BLOCK_BYTES < slab.buffer.byteLength || this.#unused <= SPARE_BLOCKS) return;
    this.#open.delete(slab);
    this.#unused -= count;
    slab.buffer.resize(0);
  }

  /** Leaves the spare blocks to the garbage collector. */
  dropSpare(): void {
    this.#open.clear();
    this.#unused = 0;
  }

  #addSlab(): Slab {
    const count = Math.min(SLAB_BLOCKS_MAX, Math.max(SLAB_BLOCKS_MIN, this.#used));
    const bytes = count * BLOCK_BYTES;
    const slab: Slab = { buffer: new ArrayBuffer(bytes, { maxByteLength: bytes }), unused: [] };
    for (let at = bytes - BLOCK_BYTES; at >= 0; at -= BLOCK_BYTES)
      slab.unused.push({ bytes: new Uint8Array(slab.buffer, at, BLOCK_BYTES), slab });
    this.#open.add(slab);
    this.#unused += count;
    processMemory.take(bytes);
    return slab;
  }
}
