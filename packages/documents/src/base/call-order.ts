/**
 * Makes the calls of one handle on one key take effect in the order in which they were made. A `clear` concerns every key of its
 * range. A call that takes effect before it returns, as most do in a local store, leaves no trace here.
 */
import { AsyncResource } from 'node:async_hooks';
import { CodedError, errorCode } from '@htkv/state';
import { equalBytes, keyText } from '@htkv/state/internal';
import type { KvStore } from '@htkv/store';
import { backendOf, finishBeforeClose, realTime, spanOfKeys, type CheckedRange } from '@htkv/store/internal';

import { Call, Line, unblock, whenEnded, type CallKind } from './call-lines.ts';
import { rejectedWith } from './rejected-with.ts';
import { awaitedCallers, nextRank } from './schema-scope.ts';

export type Keyed = readonly { readonly key: Uint8Array }[];

/** The texts of the keys from `from` until before `to`. */
interface Span {
  readonly from: string;
  readonly to: string;
}

/** A write whose keys a schema has yet to return. */
interface Unplaced {
  readonly end: PromiseWithResolvers<void>;
  /** Whether a later `clear` waits for it. */
  isAwaited: boolean;
}

/** For so long, a schema may keep later calls waiting. */
const SCHEMA_MS_MAX = 10_000;

/** By store and prefix, so that all objects of a collection share one. */
const orders = new WeakMap<KvStore, Map<string, CallOrder>>();
let isApplied = false;

export class CallOrder {
  readonly #root: KvStore;
  /** An engine applies a write in its call, and programs rely on that. */
  readonly #isNeeded: boolean;
  readonly #lines = new Map<string, Line>();
  /** In the order of their calls. Each has a line of its own, which the later ones that overlap it join. */
  readonly #clears = new Map<Call, Span & { readonly line: Line }>();
  readonly #unplaced = new Set<Unplaced>();
  /** The calls of each schema or holder of a reservation have their own order, because those here may be waiting for them. */
  readonly #nested = new Map<string, CallOrder>();
  readonly #onIdle: (() => void) | undefined;

  static of(root: KvStore, prefix: Uint8Array): CallOrder {
    const known = orders.get(root) ?? new Map<string, CallOrder>();
    const order = known.get(keyText(prefix)) ?? new CallOrder(root);
    orders.set(root, known.set(keyText(prefix), order));
    return order;
  }

  constructor(root: KvStore, onIdle?: () => void) {
    this.#root = root;
    this.#isNeeded = !root.supports.synchronous && !backendOf(root).readsKeysAtOnce();
    this.#onIdle = onIdle;
  }

  get isIdle(): boolean {
    return this.#lines.size === 0 && this.#clears.size === 0 && this.#nested.size === 0;
  }

  /** Whether an earlier call may concern the key. */
  has(key: Uint8Array): boolean {
    const name = keyText(key);
    if (this.#lines.has(name) || (this.#nested.size > 0 && awaitedCallers() !== undefined)) return true;
    for (const span of this.#clears.values()) if (covers(span, name)) return true;
    return false;
  }

  /** Whether a call would wait for a write of the key; if `isQueued`, also whether the last call on the key has gone to its queue. */
  hasWrite(key: Uint8Array, isQueued = false): boolean {
    const line = this.#lines.size === 0 ? undefined : this.#lines.get(keyText(key));
    if (line === undefined || line.writes === 0) return false;
    return (!isQueued || line.last!.kind === 'queued') && awaitedCallers() === undefined;
  }

  /** The rank of the oldest call on the key. Its commit may wait for the schema of any update that is running. */
  firstRank(key: Uint8Array): number | undefined {
    if (this.#lines.size === 0) return undefined;
    return this.#lines.get(keyText(key))?.first?.calls.values().next().value?.rank;
  }

  /** Says that the call which is starting has taken effect. Only its result is pending, so later calls need not wait for it. */
  noteApplied(): void {
    isApplied = true;
  }

  /** Calls `start` once the earlier calls on `keys` have ended, and `gate` has settled. It throws if `start` does so at once. */
  run<Result>(
    kind: CallKind,
    keys: Keyed,
    start: () => Promise<Result>,
    gate?: PromiseLike<unknown>,
  ): Promise<Result> {
    if (gate !== undefined || (!this.isIdle && keys.some(({ key }) => this.has(key)))) {
      const [order, rank] = this.#ofCaller();
      const older = rank === 0 ? undefined : this.#whenOlderEnd(rank, kind, keys);
      return order.#wait(order.#join(kind, this.#isNeeded ? keys : []), start, [gate, older]);
    }
    isApplied = false;
    const started = start();
    if (takeApplied() || !this.#isNeeded) return started;
    const [order] = this.#ofCaller();
    return order.#untilEnd(order.#join(kind, keys), started);
  }

  /** {@link run} for a write of documents that a schema has yet to return. Meanwhile the call has its place at the `likely` keys. */
  writeLater<Documents extends Keyed, Result>(
    likely: Keyed,
    validating: Promise<Documents>,
    write: (documents: Documents) => Promise<Result>,
  ): Promise<Result> {
    const [rank, unplaced] = [nextRank(), { end: Promise.withResolvers<void>(), isAwaited: false }];
    const limited = this.limit(likely, validating, unplaced);
    let documents: Documents | undefined;
    const start = (): Promise<Result> => {
      const found = documents;
      if (found === undefined) return limited as Promise<never>;
      if (found.length === likely.length && found.every(({ key }, at) => equalBytes(key, likely[at]!.key)))
        return write(found);
      // In the lines of its keys, it would follow the `clear` that waits for it.
      const moved = unplaced.isAwaited
        ? Promise.resolve(this.#whenOlderEnd(rank, 'write', found)).then(() => write(found))
        : this.run('write', found, () => write(found));
      isApplied = true;
      return moved;
    };
    const gate = limited.then((valid) => (documents = valid));
    if (awaitedCallers() === undefined) this.#unplaced.add(unplaced);
    return this.run('write', likely, start, gate).finally(() => {
      this.#unplaced.delete(unplaced);
      unplaced.end.resolve();
    });
  }

  /** {@link run} for a call that may delete any key of a range. */
  clear<Result>(keys: CheckedRange['keys'], start: () => Promise<Result>): Promise<Result> {
    if (!this.#isNeeded) return start();
    const [[order, rank], call, line, span] = [
      this.#ofCaller(),
      new Call('write'),
      new Line(''),
      spanOfKeys(keys),
    ];
    const older = rank === 0 ? [] : this.#linesIn(span).flatMap((each) => each.olderThan(rank, 'write'));
    for (const each of [...order.#linesIn(span), line]) each.enter(call);
    order.#clears.set(call, { from: span.from, to: span.to, line });
    const unplaced = Array.from(order.#unplaced, (each) => ((each.isAwaited = true), each.end.promise));
    return order.#wait(call, start, [whenEnded(older), ...unplaced]);
  }

  /** The result of a schema for the documents with these keys. Rejects if it keeps other calls waiting for long: it may depend on them. */
  limit<Result>(keys: Keyed, validating: PromiseLike<Result>, unplaced?: Unplaced): Promise<Result> {
    const isAwaited = ({ key }: Keyed[number]): boolean => {
      const first = this.#lines.get(keyText(key))?.first;
      if (first === undefined) return false;
      return (
        first.calls.size > 1 ||
        first.next !== undefined ||
        first.calls.values().next().value!.end !== undefined
      );
    };
    return new Promise((resolve, reject) => {
      const stopTimer = realTime.every(SCHEMA_MS_MAX, () => {
        if (unplaced?.isAwaited !== true && !keys.some(isAwaited)) return;
        stopTimer();
        reject(schemaTooSlow());
      });
      void validating.then(resolve, reject).then(stopTimer);
    });
  }

  /** The order that the current call joins, and the rank below which it also waits for the calls of this one. */
  #ofCaller(): [order: CallOrder, rank: number] {
    const callers = this.#isNeeded ? awaitedCallers() : undefined;
    if (callers === undefined) return [this, 0];
    const { name, rank } = callers;
    const order: CallOrder =
      this.#nested.get(name) ??
      new CallOrder(this.#root, () => this.#nested.get(name) === order && this.#nested.delete(name));
    this.#nested.set(name, order);
    return [order, rank];
  }

  #whenOlderEnd(rank: number, kind: CallKind, keys: Keyed): Promise<unknown> | undefined {
    const names = keys.map(({ key }) => keyText(key));
    const older = names.flatMap((name) => this.#lines.get(name)?.olderThan(rank, kind) ?? []);
    for (const [clear, span] of this.#clears)
      if (clear.rank < rank && names.some((name) => covers(span, name))) older.push(clear);
    return whenEnded(older);
  }

  /** Those of the keys in a span, and of the clears that overlap it. */
  #linesIn(span: Span): Line[] {
    const clears = [...this.#clears.values()].filter(({ from, to }) => from < span.to && span.from < to);
    const lines = [...this.#lines.values()].filter(({ name }) => covers(span, name));
    return [...clears.map(({ line }) => line), ...lines];
  }

  #join(kind: CallKind, keys: Keyed): Call {
    const call = new Call(kind);
    for (const name of keys.length === 1
      ? [keyText(keys[0]!.key)]
      : new Set(keys.map(({ key }) => keyText(key)))) {
      let line = this.#lines.get(name);
      if (line === undefined) {
        this.#lines.set(name, (line = new Line(name)));
        for (const [clear, span] of this.#clears) if (covers(span, name)) line.enter(clear);
      }
      line.enter(call);
    }
    return call;
  }

  #untilEnd<Result>(call: Call, started: Promise<Result>): Promise<Result> {
    return started.then(
      (result) => {
        this.#end(call, undefined);
        return result;
      },
      (error: unknown) => {
        this.#end(call, error);
        throw error;
      },
    );
  }

  #wait<Result>(
    call: Call,
    start: () => Promise<Result>,
    gates: readonly (PromiseLike<unknown> | undefined)[],
  ): Promise<Result> {
    for (const gate of gates) {
      if (gate === undefined) continue;
      const open = (): void => unblock([call], undefined);
      call.blockers += 1;
      gate.then(open, open);
    }
    if (call.blockers === 0) return this.#start(call, start);
    const { promise, resolve } = Promise.withResolvers<Result>();
    const [context, since] = [new AsyncResource('htkv.call'), realTime.now()];
    call.begin = (failure) => {
      const isGivenUp = isOutage(failure) && realTime.now() - since >= this.#patienceMs;
      resolve(
        context.runInAsyncScope(() => this.#start(call, isGivenUp ? () => Promise.reject(notSent()) : start)),
      );
    };
    return finishBeforeClose(this.#root, promise);
  }

  /** The timeouts of the calls on a key would otherwise add up. */
  get #patienceMs(): number {
    return (backendOf(this.#root).timeoutMs() ?? Infinity) / 2;
  }

  #start<Result>(call: Call, start: () => Promise<Result>): Promise<Result> {
    let started: Promise<Result>;
    try {
      isApplied = false;
      started = start();
    } catch (error) {
      started = rejectedWith(error);
      isApplied = true;
    }
    if (!takeApplied()) return this.#untilEnd(call, started);
    this.#end(call, undefined);
    return started;
  }

  #end(call: Call, failure: unknown): void {
    this.#clears.delete(call);
    const next: Call[] = [];
    for (const phase of call.phases) {
      const { line } = phase;
      line.leave(call, phase, next);
      if (line.first === undefined && this.#lines.get(line.name) === line) this.#lines.delete(line.name);
    }
    call.end?.resolve();
    if (this.#onIdle !== undefined && this.isIdle) this.#onIdle();
    if (next.length > 0) unblock(next, failure);
  }
}

/** A call that a callback makes must not speak for the one that runs the callback. */
function takeApplied(): boolean {
  const wasApplied = isApplied;
  isApplied = false;
  return wasApplied;
}

function covers({ from, to }: Span, name: string): boolean {
  return name >= from && name < to;
}

export function isOutage(error: unknown): boolean {
  const code = errorCode(error);
  return code === 'CLIENT_UNREACHABLE' || code === 'CLIENT_COMMIT_UNKNOWN';
}

export function notSent(): CodedError {
  return new CodedError(
    'CLIENT_UNREACHABLE',
    'the store has not responded in time to earlier calls on this key, so nothing was written; check that its server or owner is running',
  );
}

function schemaTooSlow(): CodedError {
  return new CodedError(
    'DOCUMENTS_SCHEMA_TOO_SLOW',
    `nothing was written: the schema has kept later calls on this key waiting for ${SCHEMA_MS_MAX / 1000} seconds; ` +
      'make slow checks before the call, and do not let a schema wait for other requests that use the same document',
  );
}
