/**
 * The lowest of the contexts. A context holds one thread's objects of a layer and of all layers below it, and is what
 * the modules of that layer are given: `ThreadContext`, `SegmentContext`, `IndexContext`, `LogContext`, `StoreContext`.
 */
import { BatchSeqlock } from './batch-seqlock.ts';
import type { ControlBlock } from './control-block.ts';
import { LogSignal } from './log-signal.ts';
import { Poison } from './poison.ts';
import { SharedClock } from './shared-clock.ts';
import type { ControlMemory } from './shared-memory.ts';
import { SnapshotPins } from './snapshot-pins.ts';
import { StoreLock } from './store-lock.ts';
import { StoreSession } from './store-session.ts';
import { ThreadSlots } from './thread-slots.ts';

/** How a thread has the store open. */
export interface ThreadRole {
  /** Whether another thread has opened the store, and this one has attached to it. */
  readonly isAttached: boolean;
  readonly isReadOnly: boolean;
  /** Whether commits can run in the background. Otherwise the calling thread does them all. */
  readonly canCommitInBackground: boolean;
}

/** A thread's views of the control memory. */
export interface ThreadContext extends ThreadRole {
  readonly shared: ControlMemory;
  readonly control: ControlBlock;
  readonly slots: ThreadSlots;
  /** Number of this thread's slot. */
  readonly slot: number;
  /** Takes and releases the writer lock. */
  readonly session: StoreSession;
  readonly pins: SnapshotPins;
  readonly seqlock: BatchSeqlock;
  readonly poison: Poison;
  readonly clock: SharedClock;
  readonly signal: LogSignal;
}

/** Claims a slot, unless the thread received `givenSlot` when it registered. */
export function threadContext(shared: ControlMemory, role: ThreadRole, givenSlot?: number): ThreadContext {
  const slots = new ThreadSlots(shared.threadSlots);
  const slot = givenSlot ?? slots.claim();
  return {
    ...role,
    shared,
    control: shared.block,
    slots,
    slot,
    session: new StoreSession(shared, new StoreLock(shared.words, slots, slot), role.isAttached),
    pins: new SnapshotPins(shared),
    seqlock: new BatchSeqlock(shared),
    poison: new Poison(shared),
    clock: new SharedClock(shared),
    signal: new LogSignal(shared.words),
  };
}
