/** A simple commit policy, in place of the engine's. */
import type { LogStore } from '@htkv/storage/internal';

import { Field } from '../src/threads/store-fields.ts';

/** Posts a commit from the third on, if the commit thread runs, and any that has value files. */
export function commitInBackground(
  store: LogStore,
  ...[durable, onCommitted]: Parameters<LogStore['postCommit']>
): boolean | 'busy' {
  return store.withLock(() => {
    store.requireWritable();
    const { control, log } = store.context;
    if (!log.hasOpenValues && (!log.isDirty || control.get(Field.commits) < 2 || !store.expectCommits()))
      return false;
    const start = store.postCommit(durable, onCommitted);
    return start === 'otherJobRunning' ? 'busy' : start === 'posted';
  });
}
