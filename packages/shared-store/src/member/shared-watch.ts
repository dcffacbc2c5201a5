/** A watch of a shared store. Its position and the entries that will expire are kept here, so the next owner continues it. */
import type { Change, ChangeFilter, ExpireChange, ExpiryWatchOptions, Position } from '@htkv/store';
import { BufferedStream, clockOf, Expiries, expiryStartOf, sequenceOf } from '@htkv/store/internal';

import type { Membership } from './membership.ts';
import { clientClosed, type WatchReply, type WatchStep } from '../protocol/requests.ts';

let lastId = 0;

export class SharedWatch extends BufferedStream<Change<Position> | ExpireChange<Position>, Position> {
  readonly #membership: Membership;
  readonly #isSystem: boolean;
  readonly #signal: AbortSignal | undefined;
  readonly #expiries: Expiries | undefined;
  readonly #onEmptyPosition: () => void;
  #step: WatchStep;
  /** The reply that says where the watch begins, until it is used. */
  #first: Promise<WatchReply> | undefined;
  #hasEnded = false;
  #wake: (() => void) | undefined;
  readonly #onAbort = (): void => this.#release();

  constructor(
    membership: Membership,
    isSystem: boolean,
    filter: ChangeFilter,
    options: Partial<ExpiryWatchOptions<Position>>,
  ) {
    const { signal, persistent = true, expiry = false } = options;
    const since = sequenceOf(options.since);
    const engine = membership.lastLink?.engine;
    // A guest has no position before the first reply, and so does not use the time.
    const expiries = expiry
      ? new Expiries(options.since, engine === undefined ? 0 : clockOf(engine)())
      : undefined;
    // An engine's own watch also reports the durable sequence at first.
    const sequence = since ?? engine?.commitLog.durableSequence ?? '';
    super(sequence === '' ? '' : (expiries?.positionAt(sequence) ?? sequence));
    this.#membership = membership;
    this.#isSystem = isSystem;
    this.#signal = signal;
    this.#expiries = expiries;
    // The engine checks the position.
    this.#step = {
      type: 'watch',
      watch: (lastId += 1),
      filter,
      since: since as number | undefined,
      persistent,
      dueAt: Number.POSITIVE_INFINITY,
    };
    this.#first = since === '' ? this.#startAtEmptyPosition() : this.#start(options.since);
    const start = this.#first.then(
      ({ position: first, heads = [] }) => {
        for (const head of heads) expiries?.add(head);
        expiries?.endScan();
        const position = expiries?.positionAt(first) ?? first;
        this.buffer([], position);
        return position;
      },
      // The first reader of a change gets the error.
      () => undefined,
    );
    this.#onEmptyPosition = membership.emptyPosition.register(start);
    signal?.addEventListener('abort', this.#onAbort);
  }

  override get position(): Position {
    if (super.position === '') this.#onEmptyPosition();
    return super.position;
  }

  protected override get isLive(): boolean {
    return !this.#hasEnded && !this.#membership.isClosed && this.#signal?.aborted !== true;
  }

  protected override async fill(): Promise<boolean> {
    try {
      while (this.isLive && !this.hasBuffered) {
        const reply = await new Promise<WatchReply | void>((resolve, reject) => {
          this.#wake = resolve;
          (this.#first ?? this.#ask(this.#step)).then(resolve, reject);
          this.#first = undefined;
        });
        if (reply !== undefined) this.#take(reply);
      }
    } catch (error) {
      const wasLive = this.isLive;
      if (wasLive) this.end();
      if (wasLive) throw error;
    }
    if (this.isLive) return true;
    const hadEnded = this.#hasEnded;
    this.end();
    if (!hadEnded) this.#signal?.throwIfAborted();
    return false;
  }

  protected override end(): void {
    if (!this.#hasEnded) this.#release();
    this.#hasEnded = true;
  }

  #start(since: Position | undefined): Promise<WatchReply> {
    return this.#ask({
      ...this.#step,
      first: this.#expiries === undefined ? 'position' : expiryStartOf(since),
    });
  }

  async #startAtEmptyPosition(): Promise<WatchReply> {
    const since = await this.#membership.emptyPosition.resolve();
    // The owner would keep a watch that starts after its release.
    if (!this.isLive) throw clientClosed();
    this.#step = { ...this.#step, since: sequenceOf(since) as number };
    return this.#start(since);
  }

  #release(): void {
    this.#signal?.removeEventListener('abort', this.#onAbort);
    this.#membership
      .call({ type: 'unwatch', isSystem: false, watch: this.#step.watch })
      .catch(() => undefined);
    this.#wake?.();
  }

  #take({ changes, position, now, settledTime }: WatchReply): void {
    const expiries = this.#expiries;
    const items = expiries?.follow(changes, this.#step.since ?? position, now) ?? changes;
    const expired = settledTime === undefined ? [] : expiries!.takeExpired(settledTime, position);
    this.buffer([...items, ...expired], expiries?.positionAt(position) ?? position);
    this.#step = { ...this.#step, since: position, dueAt: expiries?.next ?? Number.POSITIVE_INFINITY };
  }

  #ask(step: WatchStep): Promise<WatchReply> {
    return this.#membership.call({ ...step, isSystem: this.#isSystem }) as Promise<WatchReply>;
  }
}
