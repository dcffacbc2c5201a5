/** A watch as a stream of server-sent events. */
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';

import type { Change, ExpireChange, ExpiryWatch, Position } from '@htkv/engine';
import { jsonLine, objectPieces, textOfBytes } from '@htkv/transfer/internal';

import { responseTo } from '../base/server-failure.ts';
import { encodingFor, type ByteEncoding } from './byte-text.ts';
import { joined } from './json-pieces.ts';

/** Proxies close connections that are silent for a minute or so. */
const SILENCE_MS = 15_000;
const START_POLL_MS = 2;

type Item = Change<Position> | ExpireChange<Position>;

export interface EventOptions {
  readonly encoding: ByteEncoding | undefined;
  readonly hasValues: boolean;
  /** The changes that may be shown. */
  readonly visible: (changes: readonly Item[]) => readonly Item[];
  /** Called before changes are sent; rejects if the client may no longer see them. */
  readonly recheck: () => Promise<void>;
  /** Counts the bytes of the changes that wait for the client. Throws `SERVER_BUSY` if there is no memory for them now. */
  readonly hold: (bytes: number) => void;
}

type Batches = ReturnType<ExpiryWatch<Position>['batches']>;

/**
 * The log is read only as fast as the client takes events. If the watch fails, the last event is `error`, with the code.
 */
export class ChangeEvents extends Readable {
  readonly #watch: ExpiryWatch<Position>;
  readonly #options: EventOptions;
  readonly #batches: Batches;
  readonly #timer: NodeJS.Timeout;
  #next: ReturnType<Batches['next']> | undefined;
  /** The rest of the text of the present changes. */
  #pieces: Iterator<Uint8Array, void> | undefined;
  #sentPosition: Position | undefined;
  #isWaiting = false;
  #hasEnded = false;

  /** Rejects as the watch does if it cannot begin, for example after a change that compaction has removed. */
  static async open(watch: ExpiryWatch<Position>, options: EventOptions): Promise<ChangeEvents> {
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

  private constructor(watch: ExpiryWatch<Position>, options: EventOptions) {
    super();
    this.#watch = watch;
    this.#options = options;
    this.#batches = watch.batches();
    this.#next = this.#batches.next();
    this.#timer = setInterval(() => this.#isIdle && this.push(this.#positionEvent()), SILENCE_MS);
    // So that a client that loses its connection before the first event misses nothing.
    if (watch.position === '') void this.#pushStart();
    else this.push(this.#positionEvent());
  }

  /** The watch of a store in another process has no position until it has started, and no event for its start. */
  async #pushStart(): Promise<void> {
    while (!this.#hasEnded && this.#sentPosition === undefined) {
      if (this.#isIdle && this.#watch.position !== '') this.push(this.#positionEvent());
      else await delay(START_POLL_MS);
    }
  }

  /** Ends the events, and with them the response. */
  stop(): void {
    void this.#watch.return();
  }

  /** Ends the events with `error` as the last one, or breaks off if the client is in the middle of others. */
  fail(error: unknown): void {
    if (this.#hasEnded) return;
    if (!this.#isWaiting) {
      this.destroy();
      return;
    }
    this.#pushError(error);
    this.#end();
  }

  override _read(): void {
    if (!this.#isWaiting) this.#pushPiece();
  }

  #pushPiece(): void {
    const piece = this.#pieces?.next().value;
    if (piece !== undefined) {
      this.push(piece);
      return;
    }
    this.#pieces = undefined;
    void this.#pushNext();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    clearInterval(this.#timer);
    this.#hasEnded = true;
    this.stop();
    done(error);
  }

  async #pushNext(): Promise<void> {
    const { recheck, visible, hold } = this.#options;
    this.#isWaiting = true;
    try {
      hold(0);
      const { done, value } = await (this.#next ?? this.#batches.next());
      this.#next = undefined;
      if (done === true) {
        // Compaction may have removed the last position that an idle client got.
        if (this.#isIdle && this.#watch.position !== (this.#sentPosition ?? ''))
          this.push(this.#positionEvent());
        return this.#end();
      }
      this.#pieces = joined(this.#textOf(visible(value), this.#positionEvent()));
      hold(
        value.reduce((sum, each) => sum + each.key.length + (each.type === 'set' ? each.value.length : 0), 0),
      );
      await recheck();
      this.#isWaiting = false;
      if (!this.#hasEnded) this.#pushPiece();
    } catch (error) {
      // Without memory for now the response just ends, and the client asks again.
      if (responseTo(error).code !== 'SERVER_BUSY') this.#pushError(error);
      this.#end();
    }
  }

  #pushError(error: unknown): void {
    const { code, message } = responseTo(error);
    if (!this.#hasEnded) this.push(`event: error\ndata: ${jsonLine({ error: message, code })}\n\n`);
  }

  #end(): void {
    if (!this.#hasEnded) this.push(null);
    this.#hasEnded = true;
    this.stop();
  }

  /** Whether all changes up to the position of the watch were sent. */
  get #isIdle(): boolean {
    return this.#isWaiting && this.#pieces === undefined && !this.#hasEnded;
  }

  /** An id without data makes no event, but is where the client begins when it connects again. */
  #positionEvent(): string {
    this.#sentPosition = this.#watch.position;
    return `id: ${this.#sentPosition}\n\n`;
  }

  *#textOf(changes: readonly Item[], last: string): Generator<string, void, undefined> {
    for (const change of changes) {
      yield `id: ${change.sequence}\nevent: ${change.type}\ndata: `;
      yield* dataOf(change, this.#options);
      yield '\n\n';
    }
    yield last;
  }
}

function dataOf(change: Item, { encoding: asked, hasValues }: EventOptions): Iterable<string> {
  const { key, version, timestamp } = change;
  const expiresAt = change.type === 'set' ? change.expiresAt : undefined;
  if (change.type !== 'set' || !hasValues) {
    const encoding = encodingFor(asked, key);
    return [jsonLine({ key: textOfBytes(key, encoding), encoding, version, timestamp, expiresAt })];
  }
  const { value } = change;
  const encoding = encodingFor(asked, key, value);
  return objectPieces(textOfBytes(key, encoding), value, encoding, {
    encoding,
    version,
    timestamp,
    expiresAt,
  });
}
