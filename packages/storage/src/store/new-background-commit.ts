/** Connects the background commits of a thread to its store, if the store has them. */
import { BackgroundCommit, type BackgroundOwner } from '../commit/background-commit.ts';
import type { LogStore } from './log-store.ts';
import type { HybridLog } from '../log/hybrid-log.ts';
import type { StoreParts } from '../store-parts.ts';
import { handleEvent } from '../threads/event-handler.ts';
import type { StoreSession } from '../threads/store-session.ts';

export function newBackgroundCommit(
  parts: StoreParts,
  log: HybridLog,
  session: StoreSession,
  store: Pick<LogStore, 'refresh' | 'pollBackground'>,
  { write, settle, isClosed }: Pick<BackgroundOwner, 'write' | 'settle'> & { isClosed: () => boolean },
): BackgroundCommit | undefined {
  const { startCommitRunner, poison } = parts;
  if (startCommitRunner === undefined) return undefined;
  const onEnded = (): void => void handleEvent(poison, () => store.pollBackground());
  const ended = (): void => void (isClosed() || handleEvent(poison, () => store.refresh()));
  const owner: BackgroundOwner = { write, settle, poison: () => poison.failure, ended };
  const background = new BackgroundCommit({ ...parts, control: parts.control.block }, log, owner, () => {
    session.guard();
    return startCommitRunner(onEnded);
  });
  // A thread that attaches has to notice from the start if the commit thread that it registered with is gone.
  if (parts.leave !== undefined) background.start();
  return background;
}
