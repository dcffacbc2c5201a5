/**
 * Lets a running continuous backup ship the writes that a requested compaction is about to remove from the log. The backup runs in
 * the thread that opened the store, so another thread asks that one through shared memory.
 */
import type { LogStore } from '@htkv/storage/internal';

import type { Environment } from '../base/environment.ts';

/** Ships the durable writes up to `sequence`. No promise if it has them. Never rejects, and gives up if it fails or stalls. */
export type BackupCatchUp = (sequence: number) => Promise<void> | undefined;

const Word = { isRunning: 0, asked: 1, answered: 2 } as const;
const POLL_MS = 20;
/** The thread that opened the store may be blocked. */
const ANSWER_MS_MAX = 30_000;

export class BackupWait {
  readonly #store: LogStore;
  readonly #environment: Environment;
  #words: Int32Array<SharedArrayBuffer> | undefined;
  #catchUp: BackupCatchUp | undefined;
  #isAnswering = false;

  constructor(store: LogStore, environment: Environment, shared: SharedArrayBuffer | undefined) {
    this.#store = store;
    this.#environment = environment;
    this.#words = shared && new Int32Array(shared);
  }

  /** Undefined once the backup has stopped. */
  setBackup(catchUp: BackupCatchUp | undefined): void {
    this.#catchUp = catchUp;
    this.#announce();
  }

  share(): SharedArrayBuffer {
    this.#words ??= new Int32Array(new SharedArrayBuffer(Object.keys(Word).length * 4));
    this.#announce();
    return this.#words.buffer;
  }

  /** The wait of one pass. It waits once for each write, so a backup that fails is not asked again for every segment. */
  forPass(): BackupCatchUp {
    let waitedUpTo = 0;
    return (dropped) => {
      const { durable } = this.#store.feed;
      const sequence = Math.min(dropped, durable);
      if (sequence <= waitedUpTo) return undefined;
      const pending = this.#store.isJoined ? this.#ask() : this.#catchUp?.(sequence);
      if (pending !== undefined) waitedUpTo = durable;
      return pending;
    };
  }

  /** The thread that opened the store must call this regularly while it is shared. */
  answer(): void {
    const words = this.#words;
    if (words === undefined || this.#isAnswering) return;
    const asked = Atomics.load(words, Word.asked);
    if (asked === Atomics.load(words, Word.answered)) return;
    this.#isAnswering = true;
    void Promise.resolve(this.#catchUp?.(this.#store.feed.durable)).finally(() => {
      Atomics.store(words, Word.answered, asked);
      this.#isAnswering = false;
    });
  }

  #ask(): Promise<void> | undefined {
    const words = this.#words;
    if (words === undefined || Atomics.load(words, Word.isRunning) === 0) return undefined;
    return this.#untilAnswered(words, Atomics.add(words, Word.asked, 1));
  }

  async #untilAnswered(words: Int32Array, askedBefore: number): Promise<void> {
    for (let waitedMs = 0; waitedMs < ANSWER_MS_MAX; waitedMs += POLL_MS) {
      if (this.#store.hasEnded || Atomics.load(words, Word.answered) > askedBefore) return;
      await new Promise<void>((resolve) => this.#environment.later(POLL_MS, resolve));
    }
  }

  #announce(): void {
    if (this.#words === undefined || this.#store.isJoined) return;
    Atomics.store(this.#words, Word.isRunning, Number(this.#catchUp !== undefined));
  }
}
