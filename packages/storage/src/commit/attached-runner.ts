/**
 * The commit thread as seen by a thread that did not start it: jobs are posted in shared memory, and a
 * message on this thread's own port reports that one has ended.
 */
import type { MessagePort } from 'node:worker_threads';

import type { Registered } from '../threads/registration.ts';
import type { ThreadSlots } from '../threads/thread-slots.ts';
import type { CommitJobCell } from './commit-job.ts';
import type { CommitRunner } from './commit-runner.ts';

export class AttachedRunner implements CommitRunner {
  readonly #cell: CommitJobCell;
  readonly #slots: ThreadSlots;
  readonly #slot: number;
  readonly #port: MessagePort;
  readonly #thread: number;
  #isLost = false;
  #hasLeft = false;

  /**
   * `onDone` is called when a job that this thread waited for has ended, and when the commit thread is gone.
   */
  constructor(
    cell: CommitJobCell,
    slots: ThreadSlots,
    registered: Pick<Registered, 'slot' | 'commits' | 'commitThread'>,
    onDone: () => void,
  ) {
    const { slot, commits: port } = registered;
    this.#cell = cell;
    this.#slots = slots;
    this.#slot = slot;
    this.#port = port;
    port.on('message', onDone);
    port.on('close', () => {
      // A thread that leaves closes its own end, and the commit thread continues for the others.
      if (this.#hasLeft) return;
      this.#lose();
      // A new commit thread may have begun this job. It does not know this thread, and would not notify it.
      if (slots.isWaiting(slot)) cell.waitOrLose();
      onDone();
    });
    port.unref();
    this.#thread = registered.commitThread;
  }

  /** False with a new commit thread as well, since it does not know this thread. */
  get isUp(): boolean {
    return !this.#isLost && this.#cell.hasRunner;
  }

  get failure(): string | undefined {
    return this.#isLost ? 'the background thread that wrote commits for this worker has exited' : undefined;
  }

  begin(): void {
    this.#slots.setWaiting(this.#slot, true);
    this.#port.ref();
  }

  rest(): void {
    this.#slots.setWaiting(this.#slot, false);
    this.#port.unref();
  }

  wait(): void {
    this.#cell.waitOrLose();
  }

  waitForWriting(): void {
    this.#cell.waitForWriting();
  }

  poll(): void {
    // Results are applied whenever a thread takes the writer lock.
  }

  close(): void {
    this.#hasLeft = true;
    this.#port.unref();
  }

  /** Gives up the job of a commit thread that is gone. From now on this thread commits by itself. */
  #lose(): void {
    this.#isLost = true;
    if (this.#cell.runnerThread !== this.#thread) return;
    this.#cell.hasRunner = false;
    this.#cell.lose(this.#thread);
  }
}
