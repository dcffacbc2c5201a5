/** What `LogStore.commitInBackground` returns for each way in which a commit begins. */
import type { CommitStart } from '../commit/background-commit.ts';

export type BegunCommit = boolean | 'busy' | 'synced';

export const BEGUN_COMMITS: Readonly<Record<CommitStart, BegunCommit>> = {
  declined: false,
  posted: true,
  otherJobRunning: 'busy',
  syncing: 'synced',
};
