/**
 * Does a commit job: makes its values durable, writes the group, and syncs it. It needs only shared memory and
 * files, so any thread can do it, and doing it again writes the same bytes to the same offsets.
 */
import { CodedError, errorCode } from '@htkv/base';

import { isBeforeWriting, isNoSpaceFailure, wrapFailure } from '../base/failure.ts';
import { pathOf, syncFile } from '../fs/checked-io.ts';
import type { File } from '../fs/file-system.ts';
import { performGroup, type CommitContext } from '../log/group-writer.ts';
import type { CommitJob, CommitOutcome } from './commit-job.ts';

/** The outcome of a job, as {@link CommitJobCell.end} takes it. */
export interface PerformedCommit {
  readonly outcome: CommitOutcome;
  readonly chain: number;
  readonly errno: string;
}

/** Does a whole job. Never throws. */
export function performCommit(
  context: CommitContext,
  job: CommitJob,
  openFile: (path: string) => File,
): PerformedCommit {
  const path = pathOf(context, 'segment', job.segmentId);
  let isWritten = false;
  try {
    const file = opened(path, openFile);
    const chain = job.group === undefined ? 0 : performGroup(context, file, job.group);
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
