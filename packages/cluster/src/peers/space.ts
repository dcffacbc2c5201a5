/**
 * Whether nodes are short of space. A node that cannot apply an entry ends, so sets are refused before that would happen to
 * all of them, while deletes still fit.
 */
import type { EngineStats } from '@htkv/engine';

import type { NodeReport } from './roll-call.ts';

/** Every store can have so many segments, of this size. */
const SEGMENTS_MIN = 1_024;
const SEGMENT_BYTES = 64 * 1024 * 1024;
const KEYS_MAX = 429_000_000;
const FULL_SHARE = 0.85;
const FREE_SHARE = 1 / 16;
const FREE_BYTES = 1024 * 1024 * 1024;

export function isEngineNearLimits(
  { segments, indexedKeys }: Pick<EngineStats, 'indexedKeys'> & { segments: { readonly length: number } },
  maxLogSize = 0,
): boolean {
  const segmentsMax = Math.max(SEGMENTS_MIN, maxLogSize / SEGMENT_BYTES);
  return segments.length > segmentsMax * FULL_SHARE || indexedKeys > KEYS_MAX * FULL_SHARE;
}

type DeviceSpace = { readonly totalBytes: number; readonly freeBytes: number } | undefined;

/** The free bytes above the limit at which sets are refused; negative below it. Background jobs use no others. */
export function spareBytesOf(space: DeviceSpace): number {
  if (space === undefined) return Infinity;
  return space.freeBytes - Math.min(FREE_BYTES, space.totalBytes * FREE_SHARE);
}

/**
 * Why sets are refused; undefined if they are not. Engines reach their limits together, so one is enough. A single full disk
 * is that node's own failure, and must not stop the others.
 */
export function shortageOf(reports: readonly Pick<NodeReport, 'node' | 'shortage'>[]): string | undefined {
  const short = (kind: NodeReport['shortage']): string[] =>
    reports.filter(({ shortage }) => shortage === kind).map(({ node }) => node);
  const [engines, disks] = [short('engine'), short('disk')];
  if (engines.length > 0)
    return `the store of ${engines.join(', ')} is near its limit of keys or data files; delete keys`;
  return disks.length > reports.length / 2
    ? `the disk of ${disks.join(', ')} is nearly full; delete keys or add disk space`
    : undefined;
}
