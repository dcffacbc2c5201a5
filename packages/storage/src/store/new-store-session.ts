/** What the store does around the sections in which a thread holds the writer lock. */
import type { BackgroundCommit } from '../commit/background-commit.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import { repairStore } from '../write/repair-store.ts';
import { StoreLock } from '../threads/store-lock.ts';
import { StoreSession, type SessionOwner } from '../threads/store-session.ts';
import type { StoreParts } from '../store-parts.ts';
import type { FailureSettler } from '../write/settle-failure.ts';

export interface SessionHooks {
  /** The background commits, if they are in use. */
  background(): BackgroundCommit | undefined;
  /** Called before the writer lock is released, in a store that threads share. */
  end(): void;
}

export function newStoreSession(
  parts: StoreParts,
  log: HybridLog,
  failures: FailureSettler,
  hooks: SessionHooks,
): StoreSession {
  const { control, slots, slot, index, cell, values } = parts;
  const lock = new StoreLock(control.words, slots, slot);
  const owner: SessionOwner = {
    repair: () => repairStore(parts, log, failures),
    begin: () => {
      index.counts.follow();
      const background = hooks.background();
      if (cell.isDone || background?.isWaiting === true) background?.land();
      if (values.hasUnsynced) values.closeSynced(log.groups.firstUnwrittenValue);
    },
    end: () => hooks.end(),
  };
  return new StoreSession(control, lock, owner, parts.leave !== undefined);
}
