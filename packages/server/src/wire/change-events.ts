/** A watch as a stream of server-sent events. */
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';

import type { Change, Position, StoreWatch } from '@htkv/engine';

import { encodingFor, textOfBytes, type ByteEncoding } from './byte-text.ts';

/** Proxies close connections that are silent for a minute or so. */
const SILENCE_MS = 15_000;

export interface EventOptions {
  readonly encoding: ByteEncoding | undefined;
  /** The changes that may be shown. */
  readonly visible: (changes: readonly Change<Position>[]) => readonly Change<Position>[];
  /** Is told the size of events before they wait for the client; throws if there is no memory for them. */
  readonly hold: (bytes: number) => void;
}

type Batches = ReturnType<StoreWatch['batches']>;

/**
 * The log is read only as fast as the client takes events. If the watch fails, the last event is `error`, with the code.
 */
export class ChangeEvents extends Readable {
  readonly #watch: StoreWatch;
  readonly #options: EventOptions;
  readonly #batches: Batches;
  readonly #timer: NodeJS.Timeout;
  #next: ReturnType<Batches['next']> | undefined;
  #isWaiting = false;

  /** Rejects as the watch does if it cannot begin, for example behind a change that compaction has removed. */
  static async open(watch: StoreWatch, options: EventOptions): Promise<ChangeEvents> {
    const events = new ChangeEvents(watch, options);
    try {
      // A watch that cannot begin says so at once.
      await Promise.race([events.#next, delay(0)]);
      return events;
    } catch (error) {
      events.destroy();
      throw error;
    }
  }

  private constructor(watch: StoreWatch, options: EventOptions) {
    super();
    this.#watch = watch;
    this.#options = options;
    this.#batches = watch.batches();
    this.#next = this.#batches.next();
    this.#timer = setInterval(() => this.#isWaiting && this.push(this.#place), SILENCE_MS);
    // So that a client that loses its connection before the first event misses nothing.
    this.push(this.#place);
  }

  /** Ends the events, and with them the answer. */
  stop(): void {
    void this.#watch.return();
  }

  override _read(): void {
    if (!this.#isWaiting) void this.#pushNext();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    clearInterval(this.#timer);
    this.stop();
    done(error);
  }

  async #pushNext(): Promise<void> {
    this.#isWaiting = true;
    try {
      const { done, value } = await (this.#next ?? this.#batches.next());
      this.#isWaiting = false;
      this.#next = undefined;
      if (done === true) this.push(null);
      else this.#pushEvents(value);
    } catch (error) {
      this.#isWaiting = false;
      const { code = 'INTERNAL_ERROR', message } = error as Error & { code?: string };
      this.push(`event: error\ndata: ${JSON.stringify({ error: message, code })}\n\n`);
      this.push(null);
    }
  }

  /** Without memory for them the answer ends, and the client asks for them again. */
  #pushEvents(changes: readonly Change<Position>[]): void {
    // The watch keeps the changes until it is read again, and their text is at least as long.
    const bytes = changes.reduce(
      (sum, each) => sum + each.key.length + (each.type === 'set' ? each.value.length : 0),
      0,
    );
    try {
      this.#options.hold(2 * bytes);
    } catch {
      this.stop();
      this.push(null);
      return;
    }
    this.push(this.#eventsOf(changes) + this.#place);
  }

  /** An id without data makes no event, but is where the client begins when it connects again. */
  get #place(): string {
    return `id: ${this.#watch.position}\n\n`;
  }

  #eventsOf(changes: readonly Change<Position>[]): string {
    const { visible, encoding } = this.#options;
    return visible(changes)
      .map((change) => eventOf(change, encoding))
      .join('');
  }
}

function eventOf(change: Change<Position>, asked: ByteEncoding | undefined): string {
  const { type, sequence, key, version, timestamp } = change;
  const value = change.type === 'set' ? change.value : undefined;
  const encoding = encodingFor(asked, key, ...(value === undefined ? [] : [value]));
  const data = {
    key: textOfBytes(key, encoding),
    value: value === undefined ? undefined : textOfBytes(value, encoding),
    encoding,
    version,
    timestamp,
    expiresAt: change.type === 'set' ? change.expiresAt : undefined,
  };
  return `id: ${sequence}\nevent: ${type}\ndata: ${JSON.stringify(data)}\n\n`;
}
