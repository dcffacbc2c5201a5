/**
 * A checkpoint file while it is written: blocks of index cells first, then the segments, and the header last.
 * It is synced every few blocks, since syncing a large file at the end would take long.
 */
import {
  CHECKPOINT_BLOCK_CELLS,
  CHECKPOINT_BLOCK_END_BYTES,
  CHECKPOINT_CELL_BYTES,
  CHECKPOINT_HEADER_BYTES,
  checkpointCellsBytes,
  encodeCheckpointHeader,
  sealCheckpointBlock,
  type CheckpointHeader,
} from '../format/checkpoint.ts';
import { createFile, writeFile } from '../fs/checked-io.ts';
import type { File, FileSystem } from '../fs/file-system.ts';
import type { StepSyncs } from '../fs/stepped-task.ts';

/** A sync in the background ends the slice, and takes up to two turns of a busy program. */
const BLOCKS_PER_SYNC = 4;

const NO_WORDS: Int32Array<ArrayBuffer> = new Int32Array();

export class CheckpointFile {
  readonly #file: File;
  readonly #seed: number;
  #block = new Int32Array(CHECKPOINT_BLOCK_CELLS * 2 + 2);
  /** Cells in the current block; cells in the blocks before it; number of those blocks. */
  #inBlock = 0;
  #cellCount = 0;
  #blocks = 0;
  readonly #syncs: StepSyncs;

  /** Creates the file. `seed` is the seed of its checksums. */
  constructor(fileSystem: FileSystem, path: string, seed: number, syncs: StepSyncs) {
    this.#file = createFile(fileSystem, path);
    this.#seed = seed;
    this.#syncs = syncs;
  }

  /** Cells written to the file. */
  get cellCount(): number {
    return this.#cellCount;
  }

  /** Adds those of the first `count` cells that are not empty. */
  addCells(cells: Int32Array, count: number): void {
    const block = this.#block;
    let inBlock = this.#inBlock;
    for (let word = 0; word < count * 2; word += 2) {
      const hash = cells[word]!;
      const address = cells[word + 1]!;
      block[inBlock * 2] = hash;
      block[inBlock * 2 + 1] = address;
      // 1 if neither is 0. A branch would be mispredicted for every other cell.
      inBlock += ((hash | (~hash + 1)) & (address | (~address + 1))) >>> 31;
      if (inBlock < CHECKPOINT_BLOCK_CELLS) continue;
      this.#writeBlock(inBlock);
      inBlock = 0;
    }
    this.#inBlock = inBlock;
  }

  /** Writes the last block. */
  endCells(): void {
    if (this.#inBlock > 0) this.#writeBlock(this.#inBlock);
    if (this.#blocks % BLOCKS_PER_SYNC > 0) this.#syncs.file(this.#file);
    this.#block = NO_WORDS;
  }

  /** Writes the segments after the cells, and the header. */
  finish(segments: Uint8Array, header: CheckpointHeader): void {
    writeFile(this.#file, segments, CHECKPOINT_HEADER_BYTES + checkpointCellsBytes(this.#cellCount));
    writeFile(this.#file, encodeCheckpointHeader(header), 0);
    this.#syncs.file(this.#file);
  }

  close(): void {
    this.#file.close();
  }

  #writeBlock(cells: number): void {
    const cellBytes = cells * CHECKPOINT_CELL_BYTES;
    const bytes = new Uint8Array(this.#block.buffer, 0, cellBytes + CHECKPOINT_BLOCK_END_BYTES);
    sealCheckpointBlock(bytes, this.#seed, this.#blocks);
    writeFile(this.#file, bytes, CHECKPOINT_HEADER_BYTES + checkpointCellsBytes(this.#cellCount));
    this.#cellCount += cells;
    this.#blocks += 1;
    if (this.#blocks % BLOCKS_PER_SYNC === 0) this.#syncs.file(this.#file);
  }
}
