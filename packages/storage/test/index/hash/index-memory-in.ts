/** The memory of an index in one buffer, so that a test can watch it, or bound it, as a whole. */
import {
  capacityLog2Max,
  INDEX_WORDS,
  wordsOfTable,
  type IndexMemory,
} from '../../../src/index/hash/index-memory.ts';

/** With two regions for tables, as large as they fit, or one if only the smallest table fits. */
export function indexMemoryIn(buffer: ArrayBuffer | SharedArrayBuffer): IndexMemory {
  const wordsMax = Math.floor(buffer.byteLength / 4);
  const tableWords = wordsOfTable(capacityLog2Max(wordsMax));
  const hasSecond = INDEX_WORDS + 2 * tableWords <= wordsMax;
  return {
    words: new Int32Array(buffer, 0, INDEX_WORDS),
    first: new Int32Array(buffer, INDEX_WORDS * 4, tableWords),
    second: new Int32Array(buffer, (INDEX_WORDS + tableWords) * 4, hasSecond ? tableWords : 0),
  };
}
