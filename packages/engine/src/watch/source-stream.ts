/**
 * An asynchronous iterator over changes. It reads its source only when the caller asks for more, a group of
 * changes at a time, and lets the event loop run between two reads.
 *
 * At the end of what is durable it waits for a notification. The timer that keeps the thread alive in the
 * meantime also makes it check again.
 */
import { isShortage } from '@htkv/storage/internal';
import type { ChangeSource } from '@htkv/store';
import { BufferedStream } from '@htkv/store/internal';

import { nodeEnvironment, type Environment } from '../base/environment.ts';
import { takeHurry } from './unread-history.ts';

/** Period of the timer that keeps the thread alive. */
const ALIVE_MS = 30_000;
const SHORTAGE_RETRY_MS = 50;

export interface StreamOptions {
  /** The maximum number of changes. */
  readonly limit?: number | undefined;
  /** Whether to wait for more changes at the end; true by default. */
  readonly follows?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Whether waiting keeps the thread alive; true by default. */
  readonly persistent?: boolean | undefined;
}

export class SourceStream<Item extends { readonly sequence: At }, At = number> extends BufferedStream<
  Item,
  At
> {
  readonly #source: ChangeSource<Item, At>;
  readonly #options: StreamOptions;
  readonly #environment: Pick<Environment, 'soon' | 'later' | 'whenever'>;
  /** How many more changes may be read under the limit. */
  #left: number;
  /** Whether the event loop has not run since the last read. */
  #hasJustRead = false;
  #isOver = false;
  /** Ends the wait for more; undefined unless it waits. */
  #wake: (() => void) | undefined;

  constructor(
    source: ChangeSource<Item, At>,
    options: StreamOptions = {},
    environment: Pick<Environment, 'soon' | 'later' | 'whenever'> = nodeEnvironment(),
  ) {
    super(source.position, 'monotonicTime' in environment ? (environment as Environment) : undefined);
    this.#source = source;
    this.#options = options;
    this.#environment = environment;
    this.#left = options.limit ?? Number.POSITIVE_INFINITY;
  }

  override get position(): At {
    // While it waits, others may move the source past changes that do not concern it.
    return this.#wake === undefined ? super.position : this.#source.position;
  }

  protected override get isLive(): boolean {
    return !this.#isOver && this.#options.signal?.aborted !== true && this.#source.isOpen;
  }

  protected override async fill(): Promise<boolean> {
    try {
      while (!this.#isOver) {
        this.#options.signal?.throwIfAborted();
        if (!this.#source.isOpen) break;
        if (this.hasBuffered) return true;
        if (this.#left === 0) break;
        if (this.#hasJustRead) await this.#yieldToEventLoop();
        else if (!(await this.#read())) break;
      }
    } catch (error) {
      this.end();
      throw error;
    }
    this.end();
    return false;
  }

  /**
   * Reads the next changes, and waits if there are none yet. False at the end if the stream does not
   * follow its source.
   */
  async #read(): Promise<boolean> {
    const source = this.#source;
    const seen = source.news;
    let items: readonly Item[];
    try {
      items = source.read();
    } catch (error) {
      if (this.#options.follows === false || !isShortage(error)) throw error;
      await new Promise<void>((resolve) => this.#startTimer(SHORTAGE_RETRY_MS, resolve));
      return true;
    }
    this.#hasJustRead = !takeHurry();
    const isCut = items.length > this.#left;
    const wanted = isCut ? items.slice(0, this.#left) : items;
    this.#left -= wanted.length;
    this.buffer(wanted, isCut ? wanted.at(-1)!.sequence : source.position);
    if (items.length > 0) return true;
    if (!source.isAtEnd) return true;
    if (this.#options.follows === false) return false;
    this.#hasJustRead = true;
    await this.#waitForMore(seen);
    return true;
  }

  #startTimer(delayMs: number, task: () => void): () => void {
    const { later, whenever } = this.#environment;
    return (this.#options.persistent === false ? whenever : later)(delayMs, task);
  }

  #yieldToEventLoop(): Promise<void> {
    this.#hasJustRead = false;
    return new Promise((resolve) => this.#environment.soon(resolve));
  }

  /**
   * Resolves when there may be more than when the source's counter was `seen`, or when the stream may have
   * ended.
   */
  #waitForMore(seen: number): Promise<void> {
    const { signal } = this.#options;
    // `#hasJustRead` stays set, so streams that are woken together read in separate tasks. Each caller then gets its changes
    // before the next copy of a large value is made.
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#wake = undefined;
        stopTimer();
        stopListening();
        signal?.removeEventListener('abort', wake);
        this.buffer([], this.#source.position);
        resolve();
      };
      const stopTimer = this.#startTimer(this.#source.idleMs?.() ?? ALIVE_MS, wake);
      const stopListening = this.#source.listen(wake);
      signal?.addEventListener('abort', wake);
      this.#wake = wake;
      // A commit between the last read and `listen` has sent no notification.
      if (this.#source.news !== seen || signal?.aborted === true) wake();
    });
  }

  protected override end(): void {
    this.#isOver = true;
    this.#source.end?.();
    this.buffer([], super.position);
    this.#wake?.();
  }
}
