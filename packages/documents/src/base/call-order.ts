/**
 * Makes the calls of one handle on one key take effect in the order in which they were made. A `clear` concerns every key of its
 * range. A call that takes effect before it returns, as most do in a local store, leaves no trace here.
 */
import { AsyncResource } from 'node:async_hooks';
import { CodedError, errorCode } from '@htkv/state';
import { keyText } from '@htkv/state/internal';
import type { KvStore } from '@htkv/store';
import { backendOf, finishBeforeClose, realTime, spanOfKeys, type CheckedRange } from '@htkv/store/internal';

import { rejectedWith } from './rejected-with.ts';
import { awaitedCallers } from './schema-scope.ts';

/** Consecutive reads run together. So do the calls that go to the queue of their key, which keeps their order. */
export type CallKind = 'read' | 'queued read' | 'queued write' | 'write';
export type Keyed = readonly { readonly key: Uint8Array }[];

type PhaseKind = 'reads' | 'queued' | 'alone';

const PHASES: Record<CallKind, PhaseKind> = {
  read: 'reads',
  'queued read': 'queued',
  'queued write': 'queued',
  write: 'alone',
};
/** For so long, a schema may keep later calls waiting. */
const SCHEMA_MS_MAX = 10_000;

/** Consecutive calls on one key that may run together. */
interface Phase {
  readonly kind: PhaseKind;
  readonly line: Line;
  /** Its calls that have not ended. */
  count: number;
  /** Those that wait for it to become the first. */
  readonly waiting: Call[];
  next: Phase | undefined;
}

/** The unfinished calls on one key. */
class Line {
  readonly name: string;
  first: Phase | undefined;
  last: Phase | undefined;
  writes = 0;

  constructor(name: string) {
    this.name = name;
  }
}

class Call {
  readonly kind: CallKind;
  readonly phases: Phase[] = [];
  /** How many things it is waiting for. */
  blockers = 0;
  /** Set while it waits. It gets the error of the last call before it. */
  begin: ((failure: unknown) => void) | undefined;

  constructor(kind: CallKind) {
    this.kind = kind;
  }

  get isWrite(): boolean {
    return this.kind === 'write' || this.kind === 'queued write';
  }
}

/** The texts of the keys from `from` until before `to`. */
interface Span {
  readonly from: string;
  readonly to: string;
}

/** By store and prefix, so that all objects of a collection share one. */
const orders = new WeakMap<KvStore, Map<string, CallOrder>>();

export class CallOrder {
  readonly #root: KvStore;
  /** An engine applies a write in its call, and programs rely on that. */
  readonly #isNeeded: boolean;
  readonly #lines = new Map<string, Line>();
  /** In the order of their calls. Each has a line of its own, which the later ones that overlap it join. */
  readonly #clears = new Map<Call, Span & { readonly line: Line }>();
  #isApplied = false;

  static of(root: KvStore, prefix: Uint8Array): CallOrder {
    const known = orders.get(root) ?? new Map<string, CallOrder>();
    const order = known.get(keyText(prefix)) ?? new CallOrder(root);
    orders.set(root, known.set(keyText(prefix), order));
    return order;
  }

  constructor(root: KvStore) {
    this.#root = root;
    this.#isNeeded = !root.supports.synchronous && !backendOf(root).readsKeysAtOnce();
  }

  get isIdle(): boolean {
    return this.#lines.size === 0 && this.#clears.size === 0;
  }

  /** Whether an earlier call concerns the key. */
  has(key: Uint8Array): boolean {
    const name = keyText(key);
    if (this.#lines.has(name)) return true;
    for (const span of this.#clears.values()) if (name >= span.from && name < span.to) return true;
    return false;
  }

  /** Whether a call would wait for a write of the key; if `isQueued`, also whether the last call on the key has gone to its queue. */
  hasWrite(key: Uint8Array, isQueued = false): boolean {
    const line = this.#lines.size === 0 ? undefined : this.#lines.get(keyText(key));
    if (line === undefined || line.writes === 0) return false;
    return (!isQueued || line.last!.kind === 'queued') && this.#isOrdered;
  }

  /** Says that the call which is starting has taken effect. Only its result is pending, so later calls need not wait for it. */
  noteApplied(): void {
    this.#isApplied = true;
  }

  /** Calls `start` once the earlier calls on `keys` have ended, and `gate` has settled. It throws if `start` does so at once. */
  run<Result>(
    kind: CallKind,
    keys: Keyed,
    start: () => Promise<Result>,
    gate?: PromiseLike<unknown>,
  ): Promise<Result> {
    if (gate !== undefined || (!this.isIdle && this.#hasAny(keys)))
      return this.#wait(this.#join(kind, this.#isOrdered ? keys : []), start, gate);
    this.#isApplied = false;
    const started = start();
    return this.#takeApplied() || !this.#isOrdered
      ? started
      : this.#untilEnd(this.#join(kind, keys), started);
  }

  /** {@link run} for a call that may delete any key of a range. */
  clear<Result>(keys: CheckedRange['keys'], start: () => Promise<Result>): Promise<Result> {
    if (!this.#isOrdered) return start();
    const [call, line] = [new Call('write'), new Line('')];
    const { from, to } = spanOfKeys(keys);
    for (const other of this.#clears.values())
      if (other.from < to && from < other.to) enter(call, other.line);
    for (const [name, each] of this.#lines) if (name >= from && name < to) enter(call, each);
    enter(call, line);
    this.#clears.set(call, { from, to, line });
    return this.#wait(call, start, undefined);
  }

  /** The result of a schema for the documents with these keys. Rejects if it keeps other calls waiting for long: it may depend on them. */
  limit<Result>(keys: Keyed, validating: PromiseLike<Result>): Promise<Result> {
    const isAwaited = ({ key }: Keyed[number]): boolean => {
      const first = this.#lines.get(keyText(key))?.first;
      return first !== undefined && (first.count > 1 || first.next !== undefined);
    };
    return new Promise((resolve, reject) => {
      const stopTimer = realTime.every(SCHEMA_MS_MAX, () => {
        if (!keys.some(isAwaited)) return;
        stopTimer();
        reject(schemaTooSlow());
      });
      void validating.then(resolve, reject).then(stopTimer);
    });
  }

  get #isOrdered(): boolean {
    return this.#isNeeded && awaitedCallers() === '';
  }

  #hasAny(keys: Keyed): boolean {
    return keys.some(({ key }) => this.has(key));
  }

  /** A call that a callback makes must not speak for the one that runs the callback. */
  #takeApplied(): boolean {
    const isApplied = this.#isApplied;
    this.#isApplied = false;
    return isApplied;
  }

  #join(kind: CallKind, keys: Keyed): Call {
    const call = new Call(kind);
    for (const name of keys.length === 1
      ? [keyText(keys[0]!.key)]
      : new Set(keys.map(({ key }) => keyText(key)))) {
      let line = this.#lines.get(name);
      if (line === undefined) {
        this.#lines.set(name, (line = new Line(name)));
        for (const [clear, { from, to }] of this.#clears) if (name >= from && name < to) enter(clear, line);
      }
      enter(call, line);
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
    gate: PromiseLike<unknown> | undefined,
  ): Promise<Result> {
    if (call.blockers === 0 && gate === undefined) return this.#start(call, start);
    const { promise, resolve } = Promise.withResolvers<Result>();
    const [context, since] = [new AsyncResource('htkv.call'), realTime.now()];
    call.begin = (failure) => {
      const isGivenUp = isOutage(failure) && realTime.now() - since >= this.#patienceMs;
      resolve(
        context.runInAsyncScope(() => this.#start(call, isGivenUp ? () => Promise.reject(notSent()) : start)),
      );
    };
    if (gate !== undefined) {
      const open = (): void => unblock([call], undefined);
      call.blockers += 1;
      gate.then(open, open);
    }
    return finishBeforeClose(this.#root, promise);
  }

  /** The timeouts of the calls on a key would otherwise add up. */
  get #patienceMs(): number {
    return (backendOf(this.#root).timeoutMs() ?? Infinity) / 2;
  }

  #start<Result>(call: Call, start: () => Promise<Result>): Promise<Result> {
    let started: Promise<Result>;
    try {
      this.#isApplied = false;
      started = start();
    } catch (error) {
      started = rejectedWith(error);
      this.noteApplied();
    }
    if (!this.#takeApplied()) return this.#untilEnd(call, started);
    this.#end(call, undefined);
    return started;
  }

  #end(call: Call, failure: unknown): void {
    this.#clears.delete(call);
    const next: Call[] = [];
    for (const phase of call.phases) {
      const { line } = phase;
      phase.count -= 1;
      if (call.isWrite) line.writes -= 1;
      while (line.first?.count === 0) line.first = line.first.next;
      if (line.first === undefined && this.#lines.get(line.name) === line) this.#lines.delete(line.name);
      for (const waiting of line.first?.waiting.splice(0) ?? []) next.push(waiting);
    }
    if (next.length > 0) unblock(next, failure);
  }
}

function enter(call: Call, line: Line): void {
  const kind = PHASES[call.kind];
  let phase = line.first && line.last;
  if (phase?.kind !== kind || kind === 'alone') {
    const added: Phase = { kind, line, count: 0, waiting: [], next: undefined };
    if (phase === undefined) line.first = added;
    else phase.next = added;
    line.last = phase = added;
  }
  phase.count += 1;
  if (call.isWrite) line.writes += 1;
  call.phases.push(phase);
  if (phase === line.first) return;
  call.blockers += 1;
  phase.waiting.push(call);
}

/** The calls that may begin. One that ends at once adds to them, so that a long line needs no deep stack. */
const ready: [call: Call, failure: unknown][] = [];

function unblock(calls: readonly Call[], failure: unknown): void {
  const isNested = ready.length > 0;
  for (const call of calls) if ((call.blockers -= 1) === 0) ready.push([call, failure]);
  if (isNested) return;
  for (const [call, before] of ready) call.begin?.(before);
  ready.length = 0;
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
