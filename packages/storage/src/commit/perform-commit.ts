/**
 * Does a commit job: makes its values durable, writes the group, and syncs it. It needs only shared memory and
 * files, so any thread can do it, and doing it again writes the same bytes to the same place.
 */
import { CodedError, errorCode } from '@htkv/base';

import { isBeforeWriting, isNoSpaceFailure, wrapFailure } from '../base/failure.ts';
import { storeFileName } from '../format/file-names.ts';
import { syncDirectory, syncFile } from '../fs/checked-io.ts';
import type { File, Files } from '../fs/file-system.ts';
import { writeGroup, type ClosedGroup } from '../log/group-writer.ts';
import { nameSegment, newHeaderChain } from '../segment/name-segment.ts';
import type { PageRing } from '../segment/page-ring.ts';
import type { CommitJob, CommitOutcome } from './commit-job.ts';
import { syncValues } from './sync-values.ts';

/** The files and memory that a job needs. */
export interface CommitPlace {
  readonly fileSystem: Files;
  readonly directory: string;
  readonly ring: PageRing;
}

/**
 * Writes a group, after its segment is part of the store and the values that it points to are durable; returns the
 * chain value after it.
 */
export function performGroup(place: CommitPlace, file: File, group: ClosedGroup): number {
  if (group.newGeneration !== 0) {
    const chain = newHeaderChain(group.start, group.previousChain);
    nameSegment(place.fileSystem, place.directory, file, chain, group.newGeneration);
  }
  if (group.endValueId > group.firstValueId) {
    syncValues(place, group);
    syncDirectory(place.fileSystem, place.directory);
  }
  return writeGroup(place.ring, file, group);
}

/** The outcome of a job, as {@link CommitJobCell.end} takes it. */
export interface PerformedCommit {
  readonly outcome: CommitOutcome;
  readonly chain: number;
  readonly errno: string;
}

/** Does a whole job. Never throws. */
export function performCommit(
  place: CommitPlace,
  job: CommitJob,
  openFile: (path: string) => File,
): PerformedCommit {
  const path = place.fileSystem.join(place.directory, storeFileName('segment', job.segmentId));
  let isWritten = false;
  try {
    const file = opened(path, openFile);
    const chain = job.group === undefined ? 0 : performGroup(place, file, job.group);
    isWritten = true;
    if (job.durable) syncFile(file);
    return { outcome: 'written', chain, errno: '' };
  } catch (error) {
    const errno = errorCode((error as Error).cause) ?? errorCode(error) ?? 'UNKNOWN';
    if (isNoSpaceFailure(error)) return { outcome: 'noSpace', chain: 0, errno };
    if (error instanceof CodedError && isBeforeWriting(error))
      return { outcome: 'notBegun', chain: 0, errno };
    return { outcome: isWritten ? 'syncFailed' : 'writeFailed', chain: 0, errno };
  }
}

function opened(path: string, openFile: (path: string) => File): File {
  try {
    return openFile(path);
  } catch (error) {
    throw wrapFailure(path, 'open', error);
  }
}
