/**
 * A 32-bit address identifies a record of the log: the slot of its segment, and its offset there in multiples
 * of the store's alignment. A coarser alignment leaves more bits for the slot, and so allows a longer log. 0
 * is never a record's address, because every segment begins with its header.
 */
import { assert } from '@htkv/base';

import { ALIGNMENT_LOG2_MAX, SLOT_BYTES, SLOT_LOG2, UNIT_LOG2 } from './geometry.ts';

export class AddressSpace {
  /** The base-2 logarithm of the record alignment. */
  readonly alignmentLog2: number;
  /** Segments that can exist at the same time. */
  readonly slotCount: number;
  readonly #slotShift: number;
  readonly #positionMask: number;
  readonly #alignmentMask: number;

  constructor(alignmentLog2: number = UNIT_LOG2) {
    assert(
      alignmentLog2 >= UNIT_LOG2 && alignmentLog2 <= ALIGNMENT_LOG2_MAX,
      'the alignment is one of the format',
    );
    this.alignmentLog2 = alignmentLog2;
    this.#slotShift = SLOT_LOG2 - alignmentLog2;
    this.#positionMask = (1 << this.#slotShift) - 1;
    this.#alignmentMask = (1 << alignmentLog2) - 1;
    this.slotCount = 1 << (32 - this.#slotShift);
  }

  /** The smallest address space with `slots` slots; undefined if there is none. */
  static withSlots(slots: number): AddressSpace | undefined {
    const alignmentLog2 = Math.max(UNIT_LOG2, Math.ceil(Math.log2(slots)) + SLOT_LOG2 - 32);
    return alignmentLog2 > ALIGNMENT_LOG2_MAX ? undefined : new AddressSpace(alignmentLog2);
  }

  /** Address of the record at byte `offset` of the segment in `slot`. */
  addressOf(slot: number, offset: number): number {
    assert(
      offset > 0 && offset < SLOT_BYTES && (offset & this.#alignmentMask) === 0,
      'a record is aligned in its slot',
    );
    return this.addressAround(slot, offset);
  }

  /** The last address at or before byte `offset` of the segment in `slot`. It identifies the page of any byte. */
  addressAround(slot: number, offset: number): number {
    return ((slot << this.#slotShift) | (offset >>> this.alignmentLog2)) >>> 0;
  }

  slotOf(address: number): number {
    return address >>> this.#slotShift;
  }

  /** Bytes from the start of the segment. */
  offsetOf(address: number): number {
    return (address & this.#positionMask) << this.alignmentLog2;
  }

  /**
   * Rounds an offset or length below 2 GiB up to the alignment. For a record's length, the result is the
   * space that the record takes.
   */
  aligned(bytes: number): number {
    return (bytes + this.#alignmentMask) & ~this.#alignmentMask;
  }
}
