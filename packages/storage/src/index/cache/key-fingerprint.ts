/**
 * A 48-bit fingerprint of a key: three multilinear hashes of 16 bits each (Lemire and Kaser, "Strongly universal string
 * hashing is fast", 2014). The factors are random and never leave the process, so two different keys have the same
 * fingerprint with probability 2^-48, however they were chosen.
 */
import { FINGERPRINT_FACTORS } from '../../threads/shared-memory.ts';

/** A word of the key takes two factors for each hash, and so does its length. */
const FACTORS_PER_WORD = 6;
export const FINGERPRINT_KEY_BYTES_MAX: number = 4 * (FINGERPRINT_FACTORS / FACTORS_PER_WORD - 1);

export class KeyFingerprint {
  /** The upper 32 bits and the lower 16 bits of the last fingerprint. */
  high = 0;
  low = 0;
  readonly #factors: Int32Array;

  constructor(factors: Int32Array) {
    this.#factors = factors;
  }

  /** Computes the fingerprint of the key of `length` bytes from word `from` on, which is zero-filled to a whole word. */
  compute(words: Int32Array, from: number, length: number): void {
    const factors = this.#factors;
    let one = (factors[0]! + Math.imul(factors[1]!, length)) | 0;
    let two = (factors[2]! + Math.imul(factors[3]!, length)) | 0;
    let three = (factors[4]! + Math.imul(factors[5]!, length)) | 0;
    const end = from + ((length + 3) >>> 2);
    for (let word = from, at = FACTORS_PER_WORD; word < end; word += 1, at += FACTORS_PER_WORD) {
      const low = words[word]! & 0xffff;
      const high = words[word]! >>> 16;
      one = (one + Math.imul(factors[at]!, low) + Math.imul(factors[at + 1]!, high)) | 0;
      two = (two + Math.imul(factors[at + 2]!, low) + Math.imul(factors[at + 3]!, high)) | 0;
      three = (three + Math.imul(factors[at + 4]!, low) + Math.imul(factors[at + 5]!, high)) | 0;
    }
    this.high = (one & 0xffff0000) | (two >>> 16);
    this.low = three >>> 16;
  }
}
