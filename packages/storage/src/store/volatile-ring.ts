/**
 * In a store in memory, the pages of the log are a second copy of its files, which only makes reads faster. The ring starts with
 * a few frames, so that opening is quick, and returns memory to the system by moving to a new buffer. Callers hold the writer lock.
 */
import { PAGES_MIN } from '../format/geometry.ts';
import { allocateOrRefuse } from '../threads/allocate.ts';
import { leftMemory } from '../fs/memory/left-memory.ts';
import type { StoreContext } from './store-context.ts';

/** The least that is worth a garbage collection. */
const GAIN_BYTES_MIN = 24 * 1024 * 1024;

/** Allocates the full ring of a store that has started small, and the table of its read cache. Throws `STORAGE_NO_MEMORY`. */
export function enlargeRing({ growth, memory, reader }: StoreContext): ArrayBuffer | SharedArrayBuffer {
  const { ring, cacheCells } = memory.fullBytes!;
  leftMemory.collectIfOver();
  memory.cacheCells = allocateOrRefuse(growth!.allocate, cacheCells);
  reader.cache.useTable(memory.cacheCells);
  return (memory.ring = allocateOrRefuse(growth!.allocate, ring));
}

/** Frees the frames of a log that has shrunk, or undoes {@link giveUpPages} if there is room. Returns whether it has. O(frames). */
export function fitRing(context: StoreContext): boolean {
  const { memory, ring, space } = context;
  const { logBytes, touchedBytes } = ring;
  if (ring.enlarge !== undefined) return false;
  const lentBytes = memory.fullBytes!.cacheCells;
  const isReduced = ring.frames * ring.pageBytes < memory.ring.byteLength - lentBytes;
  const isWorthIt = isReduced
    ? space.hasRoomFor(2 * memory.ring.byteLength)
    : touchedBytes - logBytes >= Math.max(GAIN_BYTES_MIN, logBytes);
  return isWorthIt && moveRing(context, lentBytes, () => true);
}

/** Reduces the ring to the fewest frames, unless that frees little. Throws what a commit throws. */
export function giveUpPages(context: StoreContext): void {
  const { guard, log, memory, ring, segments } = context;
  const keptBytes = PAGES_MIN * ring.pageBytes;
  if (ring.touchedBytes - keptBytes < GAIN_BYTES_MIN) return;
  guard.attempt(() => log.commit(false));
  const { active } = segments;
  const last = active && ring.pageOf(ring.addresses.addressAround(active.slot, log.tail));
  moveRing(context, memory.ring.byteLength - keptBytes, (page) => page === last);
}

function moveRing(context: StoreContext, lentBytes: number, isKept: (page: number) => boolean): boolean {
  const { growth, memory, reader, ring } = context;
  try {
    memory.ring = growth!.allocate(memory.ring.byteLength);
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
  ring.moveTo(memory.ring, lentBytes, isKept);
  reader.stand(0, 0, 0);
  // V8 does not count shared memory, and an idle program collects no garbage.
  leftMemory.collect();
  return true;
}
