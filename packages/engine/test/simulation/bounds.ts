/** The bounds on disk and index of `docs/internals/compaction.md`: the one that holds at any moment, and the one at rest. */
import { DIRECTORY } from '../simulated-machine.ts';
import type { Change } from './ledger.ts';
import { SYSTEM, type Life } from './life.ts';

/** Longer than the history, the grace of tombstones, two sweeps and two passes of compaction, with a stall among them. */
const REST_MS = 20 * 60_000;
/** With pages of 128 KiB: longer values have a file of their own, and longer records are often followed by padding. */
const INLINE_BYTES_MAX = 32 * 1024;
const UNPADDED_BYTES_MAX = 8 * 1024;
const SLOTS_FOR_NEW_KEYS = 32;

/** What a record takes in the log, with its share of a trailer. */
function recordBytes({ profile }: Life, [key, entry]: Change): number {
  const keyBytes = key.length + (key.startsWith(SYSTEM) ? 16 : 0);
  const valueBytes = entry?.value.length ?? 0;
  const bytes =
    48 + keyBytes + 8 + (valueBytes > INLINE_BYTES_MAX ? 16 : valueBytes) + 8 + profile.alignmentBytes;
  return 64 + (bytes > UNPADDED_BYTES_MAX ? (bytes * 4) / 3 : bytes);
}

function fileBytes([, entry]: Change): number {
  const bytes = entry?.value.length ?? 0;
  return bytes > INLINE_BYTES_MAX ? bytes : 0;
}

function sum<Item>(items: readonly Item[], bytesOf: (item: Item) => number): number {
  return items.reduce((total, item) => total + bytesOf(item), 0);
}

function expectAtMost(what: string, actual: number, bound: number): void {
  if (actual > bound) throw new Error(`expected ${what} to be at most ${Math.round(bound)}, got ${actual}`);
}

function segmentBytes({ profile, largestWriteBytes }: Life): number {
  return Math.max(profile.config.maxSegmentSize, largestWriteBytes);
}

/** The bound that holds at any moment, unless a snapshot or a limit has held compaction back since the last rest. */
export function checkLogBound(life: Life): void {
  if (life.wasHeldBack) return;
  const { maxSegmentSize, compactionGarbageRatio: ratio = 0.5, historyMs } = life.profile.config;
  const { logBytes, indexedKeys } = life.engine.stats();
  // Deleted and expired keys count until the next rest, which covers their grace and the time until a pass.
  const live =
    sum(life.ledger.entries(), (entry) => recordBytes(life, entry) + fileBytes(entry)) + life.passingBytes;
  const history = historyMs === 0 ? 0 : 16 * maxSegmentSize;
  const slack = 3 * segmentBytes(life) + 2 * life.largestWriteBytes;
  const bound = Math.max(2, 1 / (1 - ratio)) * live + history + slack;
  expectAtMost('the log', logBytes, bound);
  expectAtMost('the index', indexedKeys, bound / 48);
}

/** Records what a write adds to the figures that the bounds are made of. */
export function noteWrite(life: Life, changes: readonly Change[], replaced: readonly Change[]): void {
  const bytesOf = (change: Change): number => recordBytes(life, change) + fileBytes(change);
  life.largestWriteBytes = Math.max(life.largestWriteBytes, sum([...changes, ...replaced], bytesOf));
  const passing = changes.filter(([, entry]) => entry === undefined || entry.expiresAt < Infinity);
  life.passingBytes += sum(passing, bytesOf);
}

/** Leaves the engine alone with its maintenance, and checks the bounds that follow from the model alone. */
export async function rest(life: Life): Promise<void> {
  const { engine, machine, profile } = life;
  for (const { view } of life.snapshots.splice(0)) view[Symbol.dispose]();
  machine.disk.capacity = Infinity;
  await machine.runFor(REST_MS / 4);
  if (life.hasCrashed) return;
  life.followRollbacks();
  const entries = life.ledger.entries();
  await machine.runFor(REST_MS);
  // An idle commit thread wakes every second, which is no timer of this machine.
  machine.compute(1);
  const { logBytes, indexedKeys, segments, readOnlyReason } = engine.stats();
  if (life.hasCrashed || readOnlyReason === 'poisoned') return;
  // Live keys may use all segments. Then only deletes help, which the way out of each life checks.
  const { space, context } = engine.parts.store;
  const isFullOfKeys = profile.fillsSegments && context.segments.freeSlots < SLOTS_FOR_NEW_KEYS;
  if (space.isFull || readOnlyReason !== (isFullOfKeys ? 'noSpace' : undefined))
    throw new Error(`expected writes to have resumed unless keys fill the log, got ${readOnlyReason}`);
  const { compactionGarbageRatio: ratio = 0.5 } = profile.config;
  const [live, segment] = [sum(entries, (entry) => recordBytes(life, entry)), segmentBytes(life)];
  expectAtMost('the log at rest', logBytes, live / (1 - ratio) + 2 * segment + 128 * segments.length);
  const forgettable = ((ratio / (1 - ratio)) * live) / 240 + (2 * segment) / 48;
  expectAtMost('the index at rest', indexedKeys, entries.length + forgettable);
  const names = machine.disk.list(DIRECTORY);
  const count = (kind: string): number => names.filter((name) => name.startsWith(kind)).length;
  const values = names.filter((name) => name.startsWith('value'));
  const valueBytes = sum(values, (name) => machine.disk.bytesOf(`${DIRECTORY}/${name}`).length - 256);
  expectAtMost('the value files at rest', valueBytes, ((sum(entries, fileBytes) + 1.5 * segment) * 16) / 15);
  expectAtMost('the segment files at rest', count('segment'), segments.length);
  expectAtMost('the manifests at rest', count('manifest'), 3);
  // A checkpoint and one that opening has refused, each with its order, and a file for changes of the order.
  expectAtMost('the checkpoint files at rest', count('checkpoint'), 5);
  life.ledger.acknowledge(life.ledger.lastId, 'disk');
  life.wasHeldBack = false;
  life.passingBytes = sum(entries, (entry) =>
    entry[1]!.expiresAt < Infinity ? recordBytes(life, entry) + fileBytes(entry) : 0,
  );
  life.count('rests');
}
