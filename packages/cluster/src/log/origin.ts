/**
 * The sequence after which the replicas of a new, empty cluster begin, so that it refuses the positions of other stores. It is the
 * end of the log's id. Nodes that would begin at 0 refuse such an id.
 */

/** Above the origin of every plain store, so an unused directory can skip to it. */
const ORIGIN_MIN = 1_000_000_000;
const ORIGIN_COUNT = 900_000_000;

/** `id` is random, and hexadecimal. */
export function withOrigin(id: string): string {
  return `${id}-${ORIGIN_MIN + (Number.parseInt(id.slice(0, 8), 16) % ORIGIN_COUNT)}`;
}

/** 0 for a log whose id has none. */
export function originOf(id: string): number {
  return Number(id.split('-')[1] ?? 0);
}
