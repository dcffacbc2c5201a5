/**
 * How far back a store keeps its line. Pure.
 *
 * A store that starts on another device or boot than the last one may be a snapshot of the volume, whose original still
 * runs and is idle. So the times before its start stay for as long as the original would keep them, and at least until
 * the original has listed the bucket, and begun a line of its own.
 */
import type { Retention } from '../format/progress.ts';

/** An idle store lists the bucket so often. */
export const IDLE_LISTING_MS = 86_400_000;

export function retentionAfter(
  last: Retention | undefined,
  { mount, keepMs }: Omit<Retention, 'inherited'>,
  now: number,
): Retention {
  const inherited = last?.inherited.filter(({ until }) => until > now) ?? [];
  if (last === undefined || (mount !== undefined && mount === last.mount))
    return { mount, keepMs, inherited };
  const lastKeepMs = Math.max(last.keepMs, 2 * IDLE_LISTING_MS);
  const others = inherited.filter((each) => each.keepMs !== lastKeepMs);
  return { mount, keepMs, inherited: [...others, { keepMs: lastKeepMs, until: now + lastKeepMs }] };
}

/** Earlier times need not be restorable. */
export function keptFrom({ keepMs, inherited }: Retention, now: number): number {
  return now - Math.max(keepMs, ...inherited.filter(({ until }) => until > now).map((each) => each.keepMs));
}
