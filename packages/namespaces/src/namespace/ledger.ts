/**
 * Commits the writes of a namespace together with its totals. Each commit holds only if the keys, the counter
 * and the entry in the catalog are as they were read, so limits are exact over all storages of a store.
 *
 * Writes take turns, and those that have waited go into one commit. Over an engine a turn ends when the commit
 * is applied, so commits share syncs too.
 */
import type { Awaitable, Commit, CommitOptions, Entry, SingleInput } from '@htkv/engine';
import { errorCode, keyText } from '@htkv/state';
import { nextAttempt, type SizedEntry } from '@htkv/store/internal';

import type { Space, SpaceCommitOptions } from '../backing/backing.ts';
import type { NamespaceCatalog, Listed } from '../backing/catalog.ts';
import { catchDamage, isUnreadableKey } from '../base/damage.ts';
import { belowTotal, namespaceNotFound, tooManyConflicts } from '../base/failure.ts';
import type { NamespaceConfig, NamespaceStats } from '../base/namespace-config.ts';
import { RecountMark } from './recount-mark.ts';
import {
  NOTHING,
  staleCommand,
  sum,
  Tally,
  Totals,
  unchanged,
  warnOfLostTotals,
  type Condition,
  type Counter,
} from './totals.ts';

/** A command whose key and value are bytes. Those with `system` are not counted. */
export type Command = SingleInput & { readonly key: Uint8Array; readonly value?: Uint8Array };

export interface Situation<Found> {
  /** The entries by the texts of their keys. */
  readonly current: ReadonlyMap<string, Found | undefined>;
  readonly config: NamespaceConfig;
  /** Valid only if the namespace has a limit on them. */
  readonly stats: NamespaceStats;
  /** Whether an earlier commit of this write was refused. */
  readonly isRepeated: boolean;
}

export interface Decision<Result> {
  /** Commands that all take effect. */
  readonly commands: readonly Command[];
  /** Conditions and receipt of a write that `isAlone`. */
  readonly options?: SpaceCommitOptions | undefined;
  /** Makes the result from the commit of `commands`, or throws the reason why there are none. */
  finish(commit: Commit): Result;
}

export interface Write<Found extends SizedEntry, Result> {
  readonly keys: readonly Uint8Array[];
  /** The bytes of its keys and values. */
  readonly bytes: number;
  /** Whether it cannot share a commit. */
  readonly isAlone: boolean;
  /** Whether it only deletes, which a full device still takes. */
  readonly isDeleting: boolean;
  readonly durability?: CommitOptions['durability'];
  read(key: Uint8Array): Awaitable<Found | undefined>;
  /** Whether it writes `key` whatever that has, and so may replace a damaged one. */
  isBlindTo(key: Uint8Array): boolean;
  decide(situation: Situation<Found>): Awaitable<Decision<Result>>;
}

interface Waiting {
  readonly write: Write<SizedEntry, unknown>;
  readonly outcome: PromiseWithResolvers<unknown>;
  attempts: number;
}

/** Stands for the entry of a damaged key, whose size and version are unknown. */
export const DAMAGED: Entry = { value: new Uint8Array(0), version: 0, timestamp: 0 };

const GROUP_WRITES_MAX = 256;
const GROUP_BYTES_MAX = 65_536;
/** A longer key may exceed the store's limit once it has its prefix, which must not fail other writes. */
const GROUP_KEY_BYTES_MAX = 32_768;
const ATTEMPTS_MAX = 1_000;
/** Without a limit, nothing depends on expired entries, and their records are removed less often. */
const UNLIMITED_DELAY_MS = 1_000;

export class Ledger {
  readonly #name: string;
  readonly #id: string;
  readonly #space: Space;
  readonly #catalog: NamespaceCatalog;
  readonly #totals: Totals;
  readonly #mark: RecountMark | undefined;
  readonly #waiting: Waiting[] = [];
  readonly #running = new Set<Promise<unknown>>();
  /** The system names that were written. Shards apply the first commit with a name only after a sync. */
  readonly #systems = new Set<unknown>();
  #turn: Promise<unknown> = Promise.resolve();

  constructor({ name, id }: Pick<Listed, 'name' | 'id'>, space: Space, catalog: NamespaceCatalog) {
    this.#name = name;
    this.#id = id;
    this.#space = space;
    this.#catalog = catalog;
    this.#totals = new Totals(space);
    this.#mark = space.sharded && new RecountMark(space.sharded);
    if (this.#mark === undefined) return;
    this.#turn = Promise.all([this.#mark.load(), this.#totals.load()]);
    this.#turn = this.#turn.catch(() => void (this.#mark!.needsCount = true));
  }

  write<Found extends SizedEntry, Result>(write: Write<Found, Result>): Promise<Result> {
    const outcome = Promise.withResolvers<unknown>();
    this.#enqueue({ write, outcome, attempts: 0 });
    return this.#track(outcome.promise) as Promise<Result>;
  }

  stats(): Promise<NamespaceStats> {
    return this.#repeat(async () => {
      const listed = await this.#listed(false);
      const counters = await this.#counters(listed, this.#totals.numbers, 0);
      return counters?.reduce<NamespaceStats>((all, each) => sum(all, each), listed.stats!);
    });
  }

  /** Rejects with a `RangeError` for a limit below what the namespace has. */
  async configure(change: (before: NamespaceConfig) => NamespaceConfig): Promise<void> {
    await this.#repeat(async () => {
      const listed = await this.#listed(true);
      const config = change(listed.config);
      const counters = await this.#counters(listed, isLimited(config) ? this.#totals.numbers : [], 0);
      if (counters === undefined) return undefined;
      const { keyCount, totalSize } = counters.reduce<NamespaceStats>(
        (all, each) => sum(all, each),
        listed.stats!,
      );
      const { maxKeys, maxTotalSize = 0 } = config;
      if (maxKeys > 0 && keyCount > maxKeys) throw belowTotal('maxKeys', 'keys', keyCount, maxKeys);
      if (maxTotalSize > 0 && totalSize > maxTotalSize)
        throw belowTotal('maxTotalSize', 'bytes', totalSize, maxTotalSize);
      return (await this.#space.relist({ ...listed, config }, counters.map(unchanged))) || undefined;
    });
  }

  /** Only in a folder. */
  async resize(shardCount: number): Promise<void> {
    // It begins in a turn, so that no write has chosen its counter and not yet committed.
    const [resizing] = await this.#inTurn(async () => [this.#mark!.resize(shardCount)] as const);
    await resizing;
  }

  /** Waits for the calls in progress. */
  async settled(): Promise<void> {
    while (this.#running.size > 0) await Promise.allSettled(this.#running);
    await this.#turn;
  }

  async close(): Promise<void> {
    await this.settled();
    await this.#mark?.close();
    await this.#space.sharded?.close();
  }

  #enqueue(waiting: Waiting): void {
    this.#waiting.push(waiting);
    this.#turn = this.#turn.then(() => this.#writeNext());
  }

  async #writeNext(): Promise<void> {
    const group = this.#takeGroup();
    if (group.length === 0) return;
    try {
      await this.#commitGroup(group);
    } catch (error) {
      this.#fail(group, error);
    }
  }

  /** Rejects the writes. After an error that may be due to only one of them, or to their number, each is tried alone. */
  #fail(group: readonly Waiting[], error: unknown): void {
    if (group.length > 1 && (isUnreadableKey(error) || errorCode(error) === 'STORAGE_BATCH_TOO_LARGE'))
      this.#again(group.map((each) => ({ ...each, write: { ...each.write, isAlone: true } })));
    else for (const { outcome } of group) outcome.reject(error);
  }

  /** The first write, and those after it up to one that shares a key. Over several shards, a batch costs more than its writes. */
  #takeGroup(): Waiting[] {
    if (this.#waiting.length < 2 || (this.#space.sharded?.shardCount ?? 1) > 1)
      return this.#waiting.splice(0, 1);
    const { durability, isDeleting } = this.#waiting[0]!.write;
    const taken = new Set<string>();
    let [count, bytes] = [0, 0];
    for (const { write } of this.#waiting) {
      const names = write.keys.map((key) => keyText(key));
      bytes += write.bytes;
      const isAlone = write.isAlone || write.keys.some(({ length }) => length > GROUP_KEY_BYTES_MAX);
      const fits =
        bytes <= GROUP_BYTES_MAX && write.durability === durability && write.isDeleting === isDeleting;
      if (count > 0 && (isAlone || !fits || names.some((name) => taken.has(name)))) break;
      count += 1;
      if (isAlone || count === GROUP_WRITES_MAX) break;
      for (const name of names) taken.add(name);
    }
    return this.#waiting.splice(0, count);
  }

  async #commitGroup(group: readonly Waiting[]): Promise<void> {
    const [totals, mark] = [this.#totals, this.#mark];
    // Before any read, whose failure would end the turn in the middle of the count.
    if (mark?.needsCount === true) await this.#listed(true);
    const wasMoving = mark?.isMoving === true;
    const numbers = new Set(group.flatMap(({ write }) => write.keys.map((key) => totals.numberFor(key))));
    const [own = 0] = numbers;
    const [listed, ...currents] = await Promise.all([this.#listed(true), ...group.map(readCurrent)]);
    const { config } = listed;
    const counters = await (isLimited(config)
      ? this.#counters(listed, totals.numbers, 0)
      : this.#counters(listed, [own], UNLIMITED_DELAY_MS));
    if (counters === undefined) return this.#again(group);
    const meetsDamage = currents.some(hasDamaged);
    // The counters include the sizes of damaged values, which must not keep their replacements out.
    const before =
      meetsDamage && (config.maxTotalSize ?? 0) > 0
        ? await totals.count()
        : counters.reduce<NamespaceStats>((all, each) => sum(all, each), listed.stats!);
    const tally = new Tally();
    const conditions: Condition[] = [];
    const decisions: Decision<unknown>[] = [];
    for (const [index, { write, attempts }] of group.entries()) {
      const current = currents[index]!;
      const situation = { current, config, stats: sum(before, tally), isRepeated: attempts > 0 };
      const decision = await write.decide(situation);
      addCommands(tally, decision.commands, current);
      for (const key of write.keys) {
        const entry = current.get(keyText(key));
        if (entry !== DAMAGED) conditions.push({ key, version: entry?.version });
      }
      decisions.push(decision);
    }
    const counter = counters.find(({ number }) => number === own)!;
    const given = decisions.flatMap(({ commands }) => commands);
    const commands: SingleInput[] = [
      ...given,
      ...(meetsDamage && given.length > 0 ? [staleCommand(counter)] : await totals.add(counter, tally)),
    ];
    if (given.length > 0 && (numbers.size > 1 || wasMoving)) commands.push(mark!.command());
    const { options } = decisions[0]!;
    const committing = this.#space.commit(
      commands,
      {
        freesRoom: group[0]!.write.isDeleting,
        ...options,
        durability: group[0]!.write.durability,
        atomic: 'allOrNothing',
        conditions: [...(options?.conditions ?? []), ...conditions, unchanged(counter)],
      },
      listed,
    );
    const ended = committing.then(
      (commit) => (commit.applied ? finishAll(group, decisions, commit) : this.#again(group)),
      (error: unknown) => {
        mark?.noteFailure();
        this.#fail(group, error);
      },
    );
    const systems = this.#systems.size;
    if (mark !== undefined)
      for (const { system } of commands) if (system !== undefined) this.#systems.add(system);
    if (!this.#space.isImmediate || this.#systems.size > systems) await ended;
  }

  /** Another storage was first, or an entry has expired since it was read. */
  #again(group: readonly Waiting[]): void {
    for (const waiting of group.toReversed()) {
      waiting.attempts += 1;
      if (waiting.attempts === ATTEMPTS_MAX) waiting.outcome.reject(tooManyConflicts(ATTEMPTS_MAX));
      else {
        this.#waiting.unshift(waiting);
        this.#turn = this.#turn.then(() => this.#writeNext());
      }
    }
  }

  /**
   * The entry in the catalog, with `stats`. An entry of form 1 gets form 3 in one commit, before the first write
   * or when its keys had to be counted.
   */
  async #listed(isForWriting: boolean): Promise<Listed> {
    for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
      const listed = await this.#catalog.read(this.#name);
      if (listed?.id !== this.#id) throw namespaceNotFound(this.#name);
      const needsCount = this.#mark?.needsCount === true && this.#space.store.supports.writes;
      if (needsCount && !listed.isFirstForm) await this.#recount(listed);
      if (!listed.isFirstForm || (listed.stats !== undefined && !isForWriting && !needsCount)) return listed;
      const stats = listed.stats ?? sum(NOTHING, await this.#totals.count());
      if (!isForWriting && !this.#space.store.supports.writes) return { ...listed, stats };
      await this.#space.sharded?.flush();
      await this.#space.relist({ ...listed, stats }, []);
    }
  }

  async #recount(listed: Listed): Promise<void> {
    const mark = this.#mark!;
    await this.#space.store.commit([mark.command()], { durability: 'disk' });
    await this.#totals.reset(await this.#totals.count(), listed.stats!);
    await this.#space.store.commit([mark.command()], { durability: 'memory' });
    mark.needsCount = false;
  }

  /** The counters, without what has expired if that was `delayMs` ago; undefined if they have to be read again. */
  async #counters(
    listed: Listed,
    numbers: readonly number[],
    delayMs: number,
  ): Promise<Counter[] | undefined> {
    const counters = await Promise.all(numbers.map((number) => this.#totals.read(number)));
    const stale = this.#mark?.needsCount === true ? counters[0] : counters.find(({ isStale }) => isStale);
    if (stale !== undefined) return this.#replaceStale(listed, stale, counters);
    const now = this.#space.now();
    for (const [index, found] of counters.entries()) {
      let counter = found;
      while (counter.dueAt <= now - delayMs) {
        const expired = await catchDamage(() => this.#totals.expire(counter, now), warnOfLostTotals);
        if (expired === undefined)
          return this.#replaceStale(listed, { ...counter, version: undefined }, counters);
        const [commands, after] = expired;
        if (!this.#space.store.supports.writes) {
          counter = after;
          continue;
        }
        const options = { conditions: [unchanged(counter)], durability: 'memory', freesRoom: true } as const;
        const { applied, versions } = await this.#space.commit(commands, options, listed);
        if (!applied) return undefined;
        counter = { ...after, version: versions.at(-1) };
      }
      counters[index] = counter;
    }
    return counters;
  }

  /** Has the keys counted. A store that takes no writes keeps its counters, and gets others with the right sum. */
  async #replaceStale(
    listed: Listed,
    stale: Counter,
    all: readonly Counter[],
  ): Promise<Counter[] | undefined> {
    if (!this.#space.store.supports.writes) {
      const counted = sum(await this.#totals.count(), listed.stats!, -1);
      return all.map((each, index) => ({ ...each, ...(index === 0 ? counted : NOTHING) }));
    }
    if (this.#mark === undefined) await this.#totals.recount(stale, (await this.#listed(true)).stats!);
    else this.#mark.needsCount = true;
    return undefined;
  }

  /** Runs `attempt` in a turn, until it has a result. */
  #repeat<Result>(attempt: () => Promise<Result | undefined>): Promise<Result> {
    return this.#inTurn(async () => {
      for (let count = 0; count < ATTEMPTS_MAX; count += 1) {
        const result = await attempt();
        if (result !== undefined) return result;
      }
      throw tooManyConflicts(ATTEMPTS_MAX);
    });
  }

  #inTurn<Result>(call: () => Promise<Result>): Promise<Result> {
    const result = this.#turn.then(call);
    this.#turn = result.catch(() => undefined);
    return result;
  }

  #track<Result>(running: Promise<Result>): Promise<Result> {
    const end = (): void => void this.#running.delete(running);
    this.#running.add(running);
    running.then(end, end);
    return running;
  }
}

/** Adds what `commands` change in the entries `current`. */
export function addCommands(
  tally: Tally,
  commands: readonly Command[],
  current: Situation<SizedEntry>['current'],
): void {
  const last = new Map<string, Command>();
  for (const command of commands) if (command.system === undefined) last.set(keyText(command.key), command);
  for (const [name, command] of last) {
    tally.add(current.get(name), -1);
    if (command.type === 'set') tally.add(command);
  }
}

/** The items of a commit from `start` on. */
export function sliceOf(commit: Commit, start: number, count: number): Commit {
  const slice = <Item>(items: readonly Item[]): Item[] => items.slice(start, start + count);
  const { outcomes, existed, versions } = commit;
  return { ...commit, outcomes: slice(outcomes), existed: slice(existed), versions: slice(versions) };
}

function isLimited({ maxKeys, maxTotalSize = 0 }: NamespaceConfig): boolean {
  return maxKeys > 0 || maxTotalSize > 0;
}

async function readCurrent({ write }: Waiting): Promise<Map<string, SizedEntry | undefined>> {
  const found = write.keys.map((key) =>
    catchDamage(
      () => write.read(key),
      (damage) => {
        if (!write.isBlindTo(key)) throw damage;
        return DAMAGED;
      },
    ),
  );
  const entries = found.some((entry) => entry instanceof Promise)
    ? await Promise.all(found.map(async (entry) => entry))
    : (found as (SizedEntry | undefined)[]);
  return new Map(write.keys.map((key, index) => [keyText(key), entries[index]]));
}

function hasDamaged(current: Situation<SizedEntry>['current']): boolean {
  for (const entry of current.values()) if (entry === DAMAGED) return true;
  return false;
}

function finishAll(group: readonly Waiting[], decisions: readonly Decision<unknown>[], commit: Commit): void {
  let start = 0;
  for (const [index, decision] of decisions.entries()) {
    const { outcome } = group[index]!;
    try {
      outcome.resolve(decision.finish(sliceOf(commit, start, decision.commands.length)));
    } catch (error) {
      outcome.reject(error);
    }
    start += decision.commands.length;
  }
}
