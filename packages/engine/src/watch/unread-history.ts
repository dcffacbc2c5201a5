/**
 * A store in memory keeps less history than one burst of writes can fill. So compaction also leaves what the open sources have yet to
 * read, unless they lag far behind. And a source reads a burst without a pause, since another may come in each turn of the
 * event loop. A store in a directory counts no bursts, and leaves what is unread only when it gives up its history for memory.
 */
import type { LogStore } from '@htkv/storage/internal';

import type { Environment } from '../base/environment.ts';

/** A source lags after so many bursts have added to its backlog. Waking a stream takes up to five turns. */
const SETBACKS_MAX = 8;
/** A source that lags, perhaps only for one slow step of its consumer, may be behind by so many bytes of writes. */
const LAG_BYTES_MAX = 32 * 1024 * 1024;

export interface Follower {
  /** The last write that it has taken from the log. */
  readonly readerPosition: number;
}

interface Pace {
  /** It has caught up once it reaches this sequence. */
  goal: number;
  backlog: number;
  setbacks: number;
}

/** A flag of the thread, because a stream may read through other sources, such as that of a sharded store. */
let isHurried = false;

/** Whether a source that was read since the last call wants the next read before the event loop runs. */
export function takeHurry(): boolean {
  const was = isHurried;
  isHurried = false;
  return was;
}

export class UnreadHistory {
  readonly #store: LogStore;
  readonly #soon: Environment['soon'];
  /** Weak, because a program may drop a stream without ending it. */
  readonly #paces = new Map<WeakRef<Follower>, Pace>();
  /** The last write of the last burst. */
  #burstEnd = 0;
  #isScheduled = false;
  /** How much was written by which sequence. The first mark is about {@link LAG_BYTES_MAX} old. */
  readonly #marks: { readonly written: number; readonly sequence: number }[] = [{ written: 0, sequence: 0 }];

  constructor(store: LogStore, soon: Environment['soon']) {
    this.#store = store;
    this.#soon = soon;
  }

  /** Returns the function that removes the source. */
  add(source: Follower): () => void {
    const reference = new WeakRef(source);
    this.#paces.set(reference, { goal: 0, backlog: 0, setbacks: 0 });
    return () => void this.#paces.delete(reference);
  }

  /** The first write after `compacted` that a source has yet to read, unless that source lags too far; infinite for none. */
  firstUnread(compacted: number): number {
    let first = Infinity;
    for (const [reference, { setbacks }] of this.#paces) {
      const position = reference.deref()?.readerPosition ?? -1;
      const isNear = setbacks < SETBACKS_MAX || position >= this.#marks[0]!.sequence;
      if (position >= compacted && isNear) first = Math.min(first, position + 1);
    }
    return first;
  }

  /** Must be called for about each mebibyte of writes, with their bytes so far. Those until the next check, one or two turns, count as one burst. */
  noteGrowth(written: number): void {
    const marks = this.#marks;
    marks.push({ written, sequence: this.#store.progress.lastSequence });
    while (written - marks[1]!.written >= LAG_BYTES_MAX) marks.shift();
    if (this.#isScheduled || this.#paces.size === 0) return;
    this.#isScheduled = true;
    this.#soon(() => this.#afterBurst());
  }

  /** Whether a reader at `position` has yet to reach the end of the last burst. */
  isBehind(position: number): boolean {
    return position < this.#burstEnd;
  }

  /** Must be called after a read that has not reached the end of the log. */
  noteRead(position: number): void {
    isHurried ||= this.isBehind(position);
  }

  #afterBurst(): void {
    this.#isScheduled = false;
    if (this.#store.hasEnded) return;
    const { last } = this.#store.feed.bounds();
    this.#burstEnd = last;
    for (const [reference, pace] of this.#paces) {
      const position = reference.deref()?.readerPosition;
      if (position === undefined) this.#paces.delete(reference);
      else if (position >= pace.goal)
        Object.assign(pace, { goal: last, backlog: last - position, setbacks: 0 });
      else {
        pace.setbacks = Math.max(0, pace.setbacks + Math.sign(last - position - pace.backlog));
        pace.backlog = last - position;
      }
    }
  }
}
