/** `LogStore.commitInBackground`, for programs that use a store without the engine and its commit policy. */
import type { BackgroundCommit, CommitStart } from '../commit/background-commit.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field } from '../threads/store-fields.ts';

export type BegunCommit = boolean | 'busy' | 'synced';

/** Starting a thread takes longer than a few commits. */
const COMMITS_BEFORE_THREAD = 2;

/** Calls `post` if the commit thread runs, or if the group has value files, which take longer than its start. */
export function commitIfThreadIsReady(
  { control, log }: LogContext,
  background: BackgroundCommit,
  post: () => CommitStart,
): BegunCommit {
  if (!log.hasOpenValues) {
    if (!log.isDirty || control.get(Field.commits) < COMMITS_BEFORE_THREAD) return false;
    if (!background.start()) return false;
  }
  const start = post();
  return start === 'otherJobRunning' ? 'busy' : start === 'posted';
}
