/**
 * A commit job as doubles in shared memory: its segment id, whether it syncs, whether it has a group, whether that is rewritten, and
 * then the numbers of the group, or of `written`. Each field is named here, because a loop over the names is slower.
 */
import { assert } from '@htkv/base';

import type { ClosedGroup } from '../log/group-writer.ts';

export interface CommitJob {
  readonly segmentId: number;
  /** Undefined if there is only something to sync. */
  readonly group: ClosedGroup | undefined;
  readonly durable: boolean;
  /** Without a group: what the segment had when the job was posted. Its sync proves no more. */
  readonly written?: { readonly bytes: number; readonly lastSequence: number };
  /** With a group: the length to which filler extends the segment before the sync. */
  readonly fillerEnd?: number | undefined;
}

/** The last of the numbers. */
const FILLER_END = 20;

export function writeJob(numbers: Float64Array, job: CommitJob): void {
  const { segmentId, durable, group, written } = job;
  assert(numbers.length > FILLER_END, 'a job fits its memory');
  numbers[FILLER_END] = job.fillerEnd ?? 0;
  numbers[0] = segmentId;
  numbers[1] = Number(durable);
  numbers[2] = Number(group !== undefined);
  if (group !== undefined) return writeGroup(numbers, group);
  numbers[4] = written?.bytes ?? 0;
  numbers[5] = written?.lastSequence ?? 0;
}

export function readJob(numbers: Float64Array): CommitJob {
  const segmentId = numbers[0]!;
  const durable = numbers[1] === 1;
  if (numbers[2] === 1)
    return { segmentId, durable, group: readGroup(numbers), fillerEnd: numbers[FILLER_END] || undefined };
  if (numbers[4] === 0) return { segmentId, durable, group: undefined };
  return { segmentId, durable, group: undefined, written: { bytes: numbers[4]!, lastSequence: numbers[5]! } };
}

/** Whether the job has no group, and syncs the segment with this id. */
export function isSyncOf(numbers: Float64Array, segmentId: number): boolean {
  return numbers[0] === segmentId && numbers[2] === 0;
}

function writeGroup(numbers: Float64Array, group: ClosedGroup): void {
  numbers[3] = Number(group.rewritten);
  numbers[4] = group.slot;
  numbers[5] = group.seed;
  numbers[6] = group.start;
  numbers[7] = group.trailerOffset;
  numbers[8] = group.previousChain;
  numbers[9] = group.recordCount;
  numbers[10] = group.deleteCount;
  numbers[11] = group.firstSequence;
  numbers[12] = group.lastSequence;
  numbers[13] = group.highestVersion;
  numbers[14] = group.durableSegmentId;
  numbers[15] = group.durableBytes;
  numbers[16] = group.firstValueId;
  numbers[17] = group.endValueId;
  numbers[18] = group.newGeneration;
  numbers[19] = group.unsyncedId ?? 0;
}

function readGroup(numbers: Float64Array): Required<ClosedGroup> {
  return {
    slot: numbers[4]! | 0,
    seed: numbers[5]!,
    start: numbers[6]! | 0,
    trailerOffset: numbers[7]! | 0,
    previousChain: numbers[8]!,
    rewritten: numbers[3] === 1,
    recordCount: numbers[9]! | 0,
    deleteCount: numbers[10]! | 0,
    firstSequence: numbers[11]!,
    lastSequence: numbers[12]!,
    highestVersion: numbers[13]!,
    durableSegmentId: numbers[14]!,
    durableBytes: numbers[15]! | 0,
    firstValueId: numbers[16]!,
    endValueId: numbers[17]!,
    newGeneration: numbers[18]!,
    unsyncedId: numbers[19]!,
  };
}
