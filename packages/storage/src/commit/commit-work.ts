/**
 * The work of the commit thread, without its event loop: claims the posted job or posts an overdue one, does it with
 * its own file handle for the segment, and reports its end.
 */
import type { File, Files } from '../fs/file-system.ts';
import { CommitGroups } from '../log/commit-groups.ts';
import type { CommitContext } from '../log/group-writer.ts';
import { PageRing } from '../segment/page-ring.ts';
import { SegmentTable } from '../segment/segment-table.ts';
import { LogSignal } from '../threads/log-signal.ts';
import { wholeArray } from '../threads/shared-arrays.ts';
import { controlMemoryOf } from '../threads/shared-memory.ts';
import { ThreadSlots } from '../threads/thread-slots.ts';
import { CommitJobCell } from './commit-job.ts';
import type { CommitMemory } from './commit-runner.ts';
import { OverdueCommit, type OverdueClock } from './overdue-commit.ts';
import { performCommit, type PerformedCommit } from './perform-commit.ts';

/** Node keeps the timer of a wait until it is due, even if the wait was woken, so long time-outs would pile up. */
const WAIT_MS_MAX = 1000;

export class CommitWork {
  readonly cell: CommitJobCell;
  readonly slots: ThreadSlots;
  readonly ring: PageRing;
  readonly #context: CommitContext;
  readonly #overdue: OverdueCommit;
  readonly #notifyWaiting: () => void;
  #file: File | undefined;

  /** `notifyWaiting` has every thread that waits for a job check whether it has ended. */
  constructor(memory: CommitMemory, fileSystem: Files, clock: OverdueClock, notifyWaiting: () => void) {
    const { directory, pageLog2 } = memory;
    const shared = controlMemoryOf(memory, pageLog2);
    const cell = (this.cell = new CommitJobCell(shared));
    const slots = (this.slots = new ThreadSlots(shared.threadSlots));
    const ring = (this.ring = new PageRing(memory.ring, wholeArray(memory.pageTable), pageLog2, shared));
    const segments = new SegmentTable(fileSystem, directory, shared);
    const control = shared.block;
    const groups = new CommitGroups({ ring, segments, control, signal: new LogSignal(shared.words) });
    const intervalMs = memory.syncIntervalMs ?? Infinity;
    this.#overdue = new OverdueCommit({ shared, control, slots, segments, groups, cell }, intervalMs, clock);
    this.#context = { fileSystem, directory, ring };
    this.#notifyWaiting = notifyWaiting;
  }

  /** How long the thread may wait for a job now. */
  beginWait(): number {
    return Math.min(this.#overdue.beginWait(), WAIT_MS_MAX);
  }

  /** Claims the next job, for {@link perform} and {@link end}; false if there is none. */
  begin(): boolean {
    if ((this.cell.isPosted || this.#overdue.begin()) && this.cell.claim()) return true;
    // A writer may have taken a job back before this thread saw it. Others that wait for it learn of its end only here.
    this.#announce();
    return false;
  }

  perform(): PerformedCommit {
    return performCommit(this.#context, this.cell.job(), (path) => this.#open(path));
  }

  end({ outcome, chain, errno }: PerformedCommit): void {
    const { group, durable } = this.cell.job();
    if (outcome === 'written' && durable) this.#overdue.noteSynced(group?.lastSequence ?? 0);
    this.cell.end(this.cell.number, outcome, chain, errno);
    this.#announce();
  }

  #announce(): void {
    this.cell.hasRunner = true;
    this.#notifyWaiting();
  }

  #open(path: string): File {
    if (this.#file?.path === path) return this.#file;
    this.#file?.close();
    this.#file = undefined;
    this.#file = this.#context.fileSystem.open(path, 'write');
    return this.#file;
  }
}
