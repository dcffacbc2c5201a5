/**
 * A namespace as a store, for whatever works on any store: versions, conditions, ranges, transactions, watches.
 * Its writes keep the limits of the namespace.
 */
import type {
  Commit,
  CommitOptions,
  Entry,
  KvStore,
  Position,
  RangeOptions,
  SingleInput,
  StoreRange,
  StoreSupport,
  StoreWatch,
  WatchOptions,
} from '@htkv/engine';
import { BaseStore, keyBytes } from '@htkv/store';
import type { CodedError, SingleCommand } from '@htkv/state';
import {
  isCancelled,
  changesState,
  equalBytes,
  keyText,
  splitSystemKey,
  withOwnBytes,
} from '@htkv/state/internal';
import {
  BACKEND,
  backendOf,
  commitCommand,
  countInSlices,
  durabilityOf,
  givenContextOf,
  hasMembers,
  holdState,
  isPrefixedView,
  mayBeRefused,
  NAMESPACE_KEYS,
  PLAIN_BACKEND,
  skipKeys,
  sliceOf,
  whenReady,
  type Backend,
  type OffloadedHeader,
  type SizedEntry,
} from '@htkv/store/internal';

import type { CommitVia, Space, TierCalls } from '../backing/backing.ts';
import { MEDIA_TYPES, TOTALS } from '../backing/key-layout.ts';
import { systemKeysRefused } from '../base/failure.ts';
import { reasonAgainstGrowth, reasonAgainstValue } from '../batch/planned-writes.ts';
import { resultOfPlan, type CommitPlan } from './commit-plan.ts';
import { addCommands, type Command, type Decision, type Ledger, type Situation } from './ledger.ts';
import { ownChanges, type NamespaceLifetime } from './own-changes.ts';
import { Tally } from './totals.ts';

export interface LimitedContext extends NamespaceLifetime {
  readonly space: Space;
  readonly ledger: Ledger;
  /** Throws unless the namespace exists and the storage is open. */
  readonly requireOpen: () => void;
}

/** A commit whose caller makes the commit to the cluster, and so can add a record of it. That is skipped if nothing takes effect. */
export type PlannedCommit = (
  commands: readonly SingleInput[],
  options: CommitOptions,
  via: (plan: CommitPlan) => CommitVia,
) => Promise<Commit>;

/** The planned commit of a namespace in a cluster; undefined for any other store. */
export function plannedCommitOf(store: KvStore): PlannedCommit | undefined {
  return hasMembers<LimitedStore>(store, 'commitPlanned') ? store.commitPlanned : undefined;
}

/** Always refused, so it makes an all-or-nothing commit a dry run. The owner of a shared store knows one by this key. */
const NEVER: SingleInput = { type: 'delete', key: NAMESPACE_KEYS.dryRun, ifPresent: true, system: TOTALS };

export class LimitedStore extends BaseStore implements Pick<TierCalls, 'coldHead'> {
  /** Over a cold tier: what is known of an offloaded value without a request. */
  readonly coldHead: ((key: string | Uint8Array) => OffloadedHeader | undefined) | undefined;
  /** Only over a cluster, which takes no receipts. */
  readonly commitPlanned: PlannedCommit | undefined;
  /** @internal */
  readonly [BACKEND]: Backend = {
    ...PLAIN_BACKEND,
    namespace: () => ({ name: this.#name, parent: this.#context.space.parent }),
    unsynced: () => {
      const { store } = this.#context.space;
      return backendOf(isPrefixedView(store) ? store.whole.store : store).unsynced();
    },
    holdState: () => holdState(this.#store),
    skip: async (range) => skipKeys(this.#store, range),
  };
  readonly #name: string;
  readonly #context: LimitedContext;

  constructor(name: string, context: LimitedContext) {
    super();
    this.#name = name;
    this.#context = context;
    const { coldHead, isInCluster = false } = context.space;
    this.commitPlanned = isInCluster ? (...all) => this.#commit(...all) : undefined;
    this.coldHead = coldHead && ((key) => coldHead(keyBytes(key)));
  }

  get supports(): StoreSupport {
    // System keys would take space that the limits do not count.
    return { ...this.#store.supports, synchronous: false, systemKeys: false };
  }

  async getEntry(key: string | Uint8Array): Promise<Entry | undefined> {
    return this.#store.getEntry(key);
  }

  override async has(key: string | Uint8Array): Promise<boolean> {
    return this.#store.has(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[Uint8Array, Entry]> {
    return this.#store.fullEntries(range);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#store.keys(range);
  }

  override versions(range?: RangeOptions): StoreRange<[Uint8Array, number]> {
    return this.#store.versions(range);
  }

  override async count(range?: RangeOptions): Promise<number> {
    return countInSlices(this.#store, range);
  }

  commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    return this.#commit(commands, options);
  }

  async #commit(
    given: readonly SingleInput[],
    options: CommitOptions,
    via?: (plan: CommitPlan) => CommitVia,
  ): Promise<Commit> {
    const store = this.#store;
    const { receipt, ...others } = options;
    const batch = commitCommand(given, others);
    if (batch.conditions?.some(({ system }) => system !== undefined) === true) throw systemKeysRefused();
    if (batch.commands.length === 0) return store.commit([], options);
    const [commands, own] = withOwnBytes([batch.commands.map(ownCommand), options] as const);
    const { ledger, space } = this.#context;
    const { conditions = [], ranges = [], durability, freesRoom } = own;
    const isStamped = commands.some(({ version, timestamp }) => (version ?? timestamp) !== undefined);
    return ledger.write<SizedEntry, Commit>({
      keys: commands.flatMap(({ key, system }) => (system === undefined ? [key] : [])),
      bytes: commands.reduce((bytes, { key, value }) => bytes + key.length + (value?.length ?? 0), 0),
      isAlone:
        isStamped || conditions.length + ranges.length > 0 || (receipt ?? freesRoom ?? via) !== undefined,
      isDeleting: commands.every(({ type }) => type === 'delete'),
      durability,
      context: givenContextOf(options),
      hasPosition: true,
      read: space.sizeOf ?? ((key, source) => source.getEntry(key)),
      isBlindTo: (key) =>
        commands.every((each) => !equalBytes(each.key, key) || !mayBeRefused(each as SingleCommand)),
      decide: (situation) => {
        const hasConditions = conditions.length + ranges.length > 0 || receipt !== undefined;
        const isCertain =
          !isStamped && !(hasConditions && situation.isRepeated) && allHold(commands, situation.current);
        const trial = isCertain ? undefined : tryOut(store, commands, own);
        return whenReady(trial, (tried) => decide(commands, own, situation, tried, via));
      },
    });
  }

  watch(options?: WatchOptions<Position>): StoreWatch {
    return ownChanges(this.#store.watch(options), this.#context);
  }

  /** Only the media types of its values, of which each key has at most one. */
  override system(name: string): KvStore {
    return name === MEDIA_TYPES ? this.#store.system(name) : super.system(name);
  }

  /** Does nothing: the namespace stays open. */
  async close(): Promise<void> {}

  protected override now(): number {
    return this.#context.space.now();
  }

  get #store(): KvStore {
    this.#context.requireOpen();
    return this.#context.space.store;
  }
}

function ownCommand(command: SingleInput): Command {
  if (command.system === undefined) return command as Command;
  const { name, key } = splitSystemKey(command.key as Uint8Array);
  if (name !== MEDIA_TYPES) throw systemKeysRefused();
  return { ...command, key, system: name } as Command;
}

/** Whether the conditions of all commands are certain to hold in `current`. */
function allHold(commands: readonly Command[], current: Situation<SizedEntry>['current']): boolean {
  const written = new Set<string>();
  return commands.every((command) => {
    const { key, system, ifVersion, ifPresent = false } = command;
    const ifAbsent = command.type === 'set' && command.ifAbsent === true;
    const name = keyText(key);
    const isKnown = system === undefined && !written.has(name);
    if (system === undefined) written.add(name);
    if (!ifAbsent && !ifPresent && ifVersion === undefined) return true;
    const version = current.get(name)?.version;
    return isKnown && ifAbsent === (version === undefined) && (ifVersion ?? version) === version;
  });
}

/** The outcomes that the commands would have; nothing is written. */
async function tryOut(store: KvStore, commands: readonly Command[], options: CommitOptions): Promise<Commit> {
  const { conditions = [], ranges, receipt } = options;
  const noReceipt = receipt === undefined ? [] : [{ key: receipt.key, system: receipt.system }];
  const trial = await store.commit([...commands, NEVER], {
    ...durabilityOf(options),
    atomic: 'allOrNothing',
    durability: 'memory',
    freesRoom: true,
    conditions: [...conditions, ...noReceipt],
    ranges,
  });
  return sliceOf(trial, 0, commands.length);
}

/** Leaves out the commands that `trial` has refused, since the totals have to be known before the commit. */
function decide(
  all: readonly Command[],
  { atomic, receipt, conditions, ranges, freesRoom }: CommitOptions,
  { current, config, stats }: Situation<SizedEntry>,
  trial: Commit | undefined,
  via: ((plan: CommitPlan) => CommitVia) | undefined,
): Decision<Commit> {
  for (const { value, system } of all) {
    const reason =
      system === undefined && value !== undefined ? reasonAgainstValue(value, config) : undefined;
    if (reason !== undefined) return refusal(reason);
  }
  const isEffective = all.map((_, index) => trial === undefined || changesState(trial.outcomes[index]!));
  const commands = all.filter((_, index) => isEffective[index]);
  if (commands.length === 0 || (trial !== undefined && isCancelled(trial.outcomes, atomic)))
    return { commands: [], finish: () => trial! };
  const growth = new Tally();
  addCommands(growth, commands, current);
  const reason = reasonAgainstGrowth(growth, stats, config);
  if (reason !== undefined) return refusal(reason);
  const plan: CommitPlan = { count: all.length, trial };
  const finish = (commit: Commit, start = 0): Commit =>
    resultOfPlan(plan, sliceOf(commit, start, commands.length));
  const options = {
    conditions,
    ranges,
    ...(freesRoom === undefined ? {} : { freesRoom }),
    ...(via && { via: via(plan) }),
    ...(receipt && {
      receipt: { ...receipt, describe: (commit: Commit) => receipt.describe(finish(commit)) },
    }),
  };
  return { commands, options, finish };
}

function refusal(reason: CodedError): Decision<never> {
  return {
    commands: [],
    finish() {
      throw reason;
    },
  };
}
