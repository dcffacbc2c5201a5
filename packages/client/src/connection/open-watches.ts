/**
 * Counts the watches that hold a request of `fetch`. All clients of a thread share its requests, and one beyond the limit waits
 * without any sign, so a timeout has to name the watches.
 */

const counts = new Map<string, number>();

/** Counts a response from `url` until `signal` aborts. */
export function countWatch(url: string, signal: AbortSignal): void {
  if (signal.aborted) return;
  const pool = poolOf(url);
  counts.set(pool, (counts.get(pool) ?? 0) + 1);
  const end = (): void => {
    const left = counts.get(pool)! - 1;
    if (left === 0) counts.delete(pool);
    else counts.set(pool, left);
  };
  signal.addEventListener('abort', end, { once: true });
}

/** For a request that got no response: the possible cause and its remedy, if any watch is open. */
export function watchNote(url: string): string | undefined {
  const count = counts.get(poolOf(url));
  if (count === undefined) return undefined;
  const watches = count === 1 ? '1 open watch' : `${count} open watches`;
  return (
    `${watches}, including those of queue workers and lock waiters, may have used up the connections of fetch; ` +
    'use fewer watches, or raise the limit (see "Open watches" in docs/versions.md)'
  );
}

/** Bun has one limit for all servers. */
function poolOf(url: string): string {
  return 'Bun' in globalThis ? '' : new URL(url).origin;
}
