/**
 * Pruning and merging of a line, by its only writer. Both work on states up to a `horizon`, which was the tip a while ago: a
 * copy of the store that continues from an older state has noticed by then that it is not alone.
 *
 * Objects are removed in an order that leaves a whole history after each step, so a crash or a listing may come at any time.
 */
import { errorCode } from '@htkv/state';

import type { Branch, Catalog, Step, StoredObject } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { changesName } from '../format/names.ts';
import { OBJECT_BYTES } from '../format/piece.ts';
import { dependenciesOf, isComplete } from '../timelines/restore-path.ts';
import { readVerified, type SnapshotChecks } from './snapshot-checks.ts';

type Objects = Pick<Bucket, 'read' | 'put' | 'remove'>;

export interface UpkeepTerms {
  /** The index of the last state that may change. */
  readonly horizon: number;
  /** Earlier times need not be restorable. */
  readonly keptFrom: number;
  readonly isRestoring: boolean;
  /** The id of the state whose snapshot is being uploaded. */
  readonly uploading: string | undefined;
}

/** Changes are merged within runs of so many states, the longest that ends before the horizon. */
const RUNS = [32 ** 4, 32 ** 3, 32 ** 2, 32];
const READS_AT_ONCE = 8;

/** Rejects with the errors of requests, and with `BACKUP_DAMAGED` once all else is done. */
export async function mergeAndPrune(
  bucket: Objects,
  catalog: Catalog,
  branch: Branch,
  terms: UpkeepTerms,
  checks: SnapshotChecks,
): Promise<void> {
  const needed = dependenciesOf(catalog, catalog.branches, terms.keptFrom).get(branch.line) ?? Infinity;
  let cut = terms.isRestoring ? 0 : Math.min(needed, firstKept(branch, terms));
  const first = branch.snapshots.find(({ state }) => state.index === cut && cut > branch.root.index);
  let damage: Error | undefined = first && (await checks.damageOf(first));
  if (damage !== undefined) cut = 0;
  for (const { name } of unneeded(catalog, branch, cut, terms)) await bucket.remove(name);
  for (const steps of groupsOf(branch, cut, terms)) {
    try {
      await merge(bucket, steps);
    } catch (error) {
      if (errorCode(error) !== 'BACKUP_DAMAGED') throw error;
      damage = error as Error;
    }
  }
  if (damage !== undefined) throw damage;
}

/** The index of the newest whole snapshot from which all times that are kept can be restored; 0 if there is none. */
function firstKept({ snapshots }: Branch, { horizon, keptFrom }: UpkeepTerms): number {
  const old = snapshots.filter(({ state }) => state.time <= keptFrom && state.index <= horizon);
  return old.findLast(isComplete)?.state.index ?? 0;
}

/** What comes before the state `cut`, and what a crash or a failure has left. Snapshots come first, then the oldest changes. */
function unneeded(catalog: Catalog, branch: Branch, cut: number, terms: UpkeepTerms): StoredObject[] {
  const snapshots = branch.snapshots.filter(({ state }) => state.index >= cut);
  const steps = branch.steps.filter(({ from }) => from.index >= cut);
  const needed = new Set(
    [...steps, ...snapshots, ...snapshots.flatMap(({ parts }) => parts)].map(({ name }) => name),
  );
  const order = ['snapshot', 'part', 'changes'];
  return catalog.objects
    .filter(({ line, to }) => line === branch.line && to.index <= terms.horizon && to.id !== terms.uploading)
    .filter(({ name }) => !needed.has(name))
    .sort(
      (one, other) => order.indexOf(one.kind) - order.indexOf(other.kind) || one.to.index - other.to.index,
    );
}

/** The steps to merge. The state of a snapshot stays between two objects, so that what comes before it can be pruned. */
function groupsOf(branch: Branch, cut: number, { horizon, uploading }: UpkeepTerms): Step[][] {
  const fixed = new Set([uploading, ...branch.snapshots.map(({ state }) => state.id)]);
  const groups: { readonly run: number; readonly steps: Step[]; bytes: number }[] = [];
  for (const step of branch.steps) {
    const ends = RUNS.map((length) => Math.ceil(step.to.index / length) * length);
    const run = ends.find((end) => end <= horizon);
    if (step.kind !== 'changes' || step.from.index < cut || run === undefined) continue;
    const last = groups.at(-1);
    const follows =
      last?.run === run && last.steps.at(-1)!.to.id === step.from.id && !fixed.has(step.from.id);
    if (follows && last.bytes + step.bytes <= OBJECT_BYTES) {
      last.steps.push(step);
      last.bytes += step.bytes;
    } else groups.push({ run, steps: [step], bytes: step.bytes });
  }
  return groups.map(({ steps }) => steps).filter((steps) => steps.length > 1);
}

async function merge(bucket: Objects, steps: readonly Step[]): Promise<void> {
  const merged = new Uint8Array(steps.reduce((sum, { bytes }) => sum + bytes, 0));
  let length = 0;
  for (let first = 0; first < steps.length; first += READS_AT_ONCE) {
    const reads = steps.slice(first, first + READS_AT_ONCE).map((step) => readVerified(bucket, step));
    for (const bytes of await Promise.all(reads)) {
      merged.set(bytes, length);
      length += bytes.length;
    }
  }
  await bucket.put(changesName({ ...steps[0]!, to: steps.at(-1)!.to }), merged.subarray(0, length));
  for (const { name } of steps) await bucket.remove(name);
}
