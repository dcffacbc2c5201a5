/** Records that are appended but not yet written, and may be rolled back. */
import { PageWalk } from '../format/page-walk.ts';
import { pieces } from './group-writer.ts';
import type { PageRing } from '../segment/page-ring.ts';

/**
 * Addresses of the sets and deletes between two offsets of the segment in `slot`, whose pages are in memory.
 */
export function recordsBetween(ring: PageRing, slot: number, start: number, end: number): number[] {
  const addresses: number[] = [];
  for (const { offset, bytes } of pieces(ring.pageBytes, start, end)) {
    const at = ring.atOffset(slot, offset);
    const walk = new PageWalk(ring.view, at, at + bytes);
    while (walk.nextRecord()) addresses.push(ring.addresses.addressOf(slot, offset + walk.at - at));
  }
  return addresses;
}

/** Zeroes a range of the segment in `slot` that was rolled back, so that it reads as never written. */
export function zeroBetween(ring: PageRing, slot: number, start: number, end: number): void {
  for (const { offset, bytes } of pieces(ring.pageBytes, start, end)) {
    const at = ring.atOffset(slot, offset);
    ring.bytes.fill(0, at, at + bytes);
  }
}
