/**
 * The calls of plain values and collections outside a transaction, in the order of their keys. Where each takes a request, those that
 * wait for one key share a commit, so that a busy key is not limited to one call for each round trip.
 */
import type { Awaitable, DurabilityOption, ExpiryOptions } from '@htkv/store';
import { checkRange, expiryOf, isPromise, type CheckedRange } from '@htkv/store/internal';

import type { CallOrder, Keyed } from '../base/call-order.ts';
import { atRank } from '../base/schema-scope.ts';
import type { IndexLayout } from '../catalog/layout.ts';
import type { DocumentWrites } from '../write/document-writes.ts';
import { expiryIn, NO_EXPIRY, type Change, type Expiry, type Revise } from '../write/transaction-scope.ts';
import type { Update } from '../write/update-group.ts';

type Durability = DurabilityOption['durability'];

/** What `DocumentCore` does at once. */
interface UnorderedCalls {
  readonly layout: IndexLayout;
  readonly writes: DocumentWrites;
  delete(
    key: Uint8Array,
    options: DurabilityOption,
    onAbsent: (key: Uint8Array) => unknown,
  ): Promise<boolean>;
  update(
    key: Uint8Array,
    revise: Revise,
    expiry: Expiry | undefined,
    durability: Durability,
    hasWaited: boolean,
  ): Promise<unknown>;
  queued(update: Omit<Update, 'registry'>): Promise<unknown>;
  beforeClose<Result>(write: Promise<Result>): Promise<Result>;
}

const READ: Change = (value) => ({ value, result: value });
const DELETE: Change = (value) => ({ value: undefined, result: value !== undefined });

/** Its writes may throw, and `close()` waits for them. */
export class OrderedCalls {
  readonly #core: UnorderedCalls;
  readonly #layout: IndexLayout;
  readonly #order: CallOrder;
  /** Whether an update has had to wait for its schema. Each would then have a commit of its own, also in a local store. */
  #revisesLater = false;

  constructor(core: UnorderedCalls) {
    this.#core = core;
    this.#layout = core.layout;
    this.#order = core.layout.order;
  }

  /** The stored value. The caller must not change it. */
  value(key: Uint8Array): Awaitable<Uint8Array | undefined> {
    const layout = this.#layout;
    if (!this.#order.hasWrite(key, true))
      return this.read([key], () => layout.root.get(layout.documentKey(key)));
    const read = { key, revise: READ, isRead: true, expiry: undefined, durability: undefined } as const;
    return this.#order.run('queued read', [read], () => this.#core.queued(read)) as Promise<
      Uint8Array | undefined
    >;
  }

  /** Any other read of these keys. */
  read<Result>(keys: readonly Uint8Array[], read: () => Awaitable<Result>): Awaitable<Result> {
    const order = this.#order;
    if (order.isIdle && (this.#layout.isSynchronous || this.#isLocal)) return read();
    const start = (): Promise<Result> => {
      const isLocal = this.#isLocal;
      const reading = Promise.resolve(read());
      if (isLocal) order.noteApplied();
      return reading;
    };
    return order.run('read', keys.map(keyed), start);
  }

  putPlain(key: Uint8Array, value: Uint8Array, given: ExpiryOptions | undefined): Promise<void> {
    const { writes } = this.#core;
    const options = this.#order.isIdle ? given : given && { ...given };
    if (!this.#joinsQueue(key)) return this.write([{ key }], () => writes.putPlain(key, value, options));
    if (options !== undefined) expiryOf(options, () => writes.now());
    const expiry = (options && expiryIn(options)) ?? NO_EXPIRY;
    return this.#queued(
      key,
      () => ({ value, result: undefined }),
      expiry,
      options?.durability,
    ) as Promise<void>;
  }

  delete(
    key: Uint8Array,
    { durability }: DurabilityOption,
    onAbsent: (key: Uint8Array) => unknown,
  ): Promise<boolean> {
    if (!this.#layout.hasCatalog && this.#joinsQueue(key))
      return this.#queued(key, DELETE, undefined, durability) as Promise<boolean>;
    return this.write([{ key }], () => this.#core.delete(key, { durability }, onAbsent));
  }

  update(
    key: Uint8Array,
    given: Revise,
    expiry: Expiry | undefined,
    durability: Durability,
  ): Promise<unknown> {
    const [order, keys] = [this.#order, [{ key }]];
    const revise: Revise = (value) => {
      const revised = order.isIdle ? given(value) : atRank(order.firstRank(key), () => given(value));
      if (!isPromise(revised)) return revised;
      this.#revisesLater = true;
      return order.limit(keys, revised);
    };
    const local = this.#layout.backend.local();
    if (local === undefined || (this.#revisesLater && order.hasWrite(key)))
      return this.#queued(key, revise, expiry, durability);
    // It reads only when it may write, so it never loses and reserves nothing, which would hold up the next update in turn.
    const { reservations } = local;
    const turn =
      reservations?.isIdle === false ? reservations.turnOf(this.#layout.documentKey(key)) : undefined;
    return order.run(
      'write',
      keys,
      () => this.#core.update(key, revise, expiry, durability, turn !== undefined),
      turn,
    );
  }

  write<Result>(documents: Keyed, write: () => Promise<Result>): Promise<Result> {
    return this.#order.run('write', documents, write);
  }

  /** By default, it may delete any key. */
  clear(clear: () => Promise<number>, keys: CheckedRange['keys'] = checkRange().keys): Promise<number> {
    return this.#core.beforeClose(this.#order.clear(keys, clear));
  }

  get #isLocal(): boolean {
    return this.#layout.backend.local() !== undefined;
  }

  #joinsQueue(key: Uint8Array): boolean {
    return this.#order.hasWrite(key) && !this.#isLocal;
  }

  #queued(
    key: Uint8Array,
    revise: Change,
    expiry: Expiry | undefined,
    durability: Durability,
  ): Promise<unknown> {
    return this.#order.run('queued write', [{ key }], () =>
      this.#core.queued({ key, revise, expiry, durability }),
    );
  }
}

function keyed(key: Uint8Array): { readonly key: Uint8Array } {
  return { key };
}
