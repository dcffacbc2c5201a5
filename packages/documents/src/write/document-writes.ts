/**
 * Writes of documents outside a transaction, with their index entries in the same commit. One plan decides them. A local store
 * reads, decides and commits in one step; with any other, and in every rare case, what was read is a condition of the commit.
 */
import type { SingleCommand } from '@htkv/state';
import { equalBytes, hasCondition } from '@htkv/state/internal';
import type {
  ApplyOutcome,
  Awaitable,
  Commit,
  CommitOptions,
  PutOptions,
  SingleInput,
  TransactionEntry,
} from '@htkv/store';
import {
  all,
  ByKey,
  clockOf,
  commitLocally,
  Contender,
  givenContextOf,
  isUnreadableKey,
  KeyQueues,
  mayBeTooLarge,
  nextAttempt,
  NO_OPTIONS,
  realTime,
  refuseDurably,
  setCommand,
  sliceOf,
  unsupported,
  whenReady,
  withContext,
  type LocalStore,
  type WriteContext,
} from '@htkv/store/internal';

import { readEntry, readOnePastDamage } from '../base/reads.ts';
import { isRefusedForSize } from '../base/refusals.ts';
import {
  entryChanges,
  entryChangesAtOnce,
  readReplaced,
  UNREAD,
  type DocumentChange,
  type EntryChange,
} from '../catalog/entry-changes.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';
import { recycle } from '../encodings/usual-cbor-writer.ts';
import type { IndexRegistry } from '../maintenance/registry.ts';
import { DamagedDocument, readListed } from '../maintenance/step-reads.ts';
import { deleteInSteps } from './large-deletion.ts';

type Stored = TransactionEntry | undefined;
type Durability = CommitOptions['durability'];

export interface WriteCondition {
  readonly ifAbsent?: boolean | undefined;
  readonly ifPresent?: boolean | undefined;
  readonly ifVersion?: number | undefined;
}

type CommitKind = 'step' | 'slow update';

/** The write of one document. Its bytes must not change. */
export class DocumentWrite implements DocumentChange {
  readonly key: Uint8Array;
  /** It has the key of the store below the view. */
  readonly command: SingleCommand;
  readonly condition: WriteCondition | undefined;
  readonly after: DocumentChange['after'];
  /** The first plan uses it up, because the functions of the indexes may change it. */
  newCopy: unknown;
  /** Requires `ifVersion`. */
  readonly oldCopy: unknown;
  /** What the last plan has found. */
  before: Stored;

  constructor(
    key: Uint8Array,
    command: SingleCommand,
    condition?: WriteCondition,
    newCopy?: unknown,
    oldCopy?: unknown,
  ) {
    this.key = key;
    this.command = command;
    this.condition = condition;
    this.after = command.type === 'set' ? command : undefined;
    this.newCopy = newCopy;
    this.oldCopy = oldCopy;
  }
}

interface Plan {
  readonly indexes: readonly Index[];
  /** The last write of each document whose condition holds. */
  readonly changes: readonly DocumentChange[];
  /** The number of writes that change a document, by what was read. */
  readonly effective: number;
}

interface ReadPlan extends Plan {
  readonly entries: EntryChange[];
  /** How many of the writes it is for. */
  readonly count: number;
}

/** Remembers the versions that it has read. */
class RecordedReads {
  readonly conditions: { readonly key: Uint8Array; readonly version: number | undefined }[] = [];
  readonly #layout: IndexLayout;
  readonly #guess: ((key: Uint8Array) => Stored) | undefined;

  /** With `guess` it reads nothing. The conditions of the commit then find out whether that was right. */
  constructor(layout: IndexLayout, guess?: (key: Uint8Array) => Stored) {
    this.#layout = layout;
    this.#guess = guess;
  }

  readEntry(key: Uint8Array): Awaitable<Stored> {
    const { root, backend } = this.#layout;
    return whenReady(this.#guess ? this.#guess(key) : readEntry(backend.local() ?? root, key), (entry) => {
      this.conditions.push({ key, version: entry?.version });
      return entry;
    });
  }

  /** {@link readListed}, with a damaged document as {@link readReplaced} has it. */
  readListed(keys: readonly Uint8Array[]): Awaitable<Stored[]> {
    return whenReady(readListed(this.#layout, keys), (entries) =>
      entries.map((entry, at) => {
        if (entry instanceof DamagedDocument) return undefined;
        this.conditions.push({ key: keys[at]!, version: entry?.version });
        return entry;
      }),
    );
  }
}

export class DocumentWrites {
  readonly #registry: IndexRegistry;
  readonly #layout: IndexLayout;
  /** Writers of one document take turns, where reads take time or a commit has to wait. */
  readonly #turns = new KeyQueues();
  /** The catalog as it was last read with its version. */
  #lastCatalog: Stored;

  constructor(registry: IndexRegistry) {
    this.#registry = registry;
    this.#layout = registry.layout;
  }

  now(): number {
    return clockOf(this.#layout.root)();
  }

  /** Lets the first addition guess the catalog. `early` was read while the indexes were registered. Never rejects. */
  async noteCatalog(early: Promise<Stored>): Promise<void> {
    this.#lastCatalog = await early;
    if (!this.#knowsCatalog && isFarAway(this.#layout))
      this.#lastCatalog = await readCatalogEarly(this.#layout);
  }

  /** Whether no other catalog has been seen since `#lastCatalog`. A collection without indexes has none. */
  get #knowsCatalog(): boolean {
    const [own, latest] = [this.#lastCatalog?.value, this.#layout.latestValue];
    return own === undefined || latest === undefined ? own === latest : equalBytes(own, latest);
  }

  /** The local store, if a write of these documents would overtake none that waits. */
  localFor(documents: readonly { readonly key: Uint8Array }[]): LocalStore | undefined {
    return this.#turns.hasAny(documents) ? undefined : this.#layout.backend.local();
  }

  /**
   * Applies all writes in a local store, and resolves with `result`. Otherwise it returns `undefined`, and leaves them to {@link commit}. `readAt` is the stamp
   * at which the caller has set `before` of its only write.
   */
  commitLocally<Result>(
    writes: readonly DocumentWrite[],
    durability: Durability,
    result: Result,
    readAt?: number,
    context?: WriteContext,
  ): Promise<Result> | undefined {
    const layout = this.#layout;
    const local = this.localFor(writes);
    if (local === undefined) return undefined;
    const commands = writes.map(commandOf);
    const { stamp } = local;
    if (layout.hasCatalog) {
      const steady = local.steadyEntry(layout.catalogKey);
      const catalog = steady === 'unknown' ? local.readEntry(layout.catalogKey) : steady;
      if (readAt !== stamp || writes[0]!.before?.expiresAt !== undefined)
        for (const write of writes) {
          const before = readOnePastDamage(local, write.command.key, asDamaged) as Stored | 'damaged';
          // Only the store can decide a condition on a document that cannot be read.
          if (before === 'damaged' && write.condition !== undefined) return undefined;
          write.before = before === 'damaged' ? undefined : before;
        }
      const plan = this.#plan(writes, catalog);
      if (plan?.effective !== writes.length) return undefined;
      let entries: EntryChange[] | undefined;
      try {
        entries = entryChangesAtOnce(layout, local, plan.indexes, plan.changes);
      } catch (error) {
        return refuseDurably(layout.backend, error).catch(layout.errors.rethrow);
      }
      if (entries === undefined) return undefined;
      for (const entry of entries) commands.push(entry);
    }
    // Expiry does not change the stamp.
    for (const { before } of writes)
      if (before?.expiresAt !== undefined && before.expiresAt <= this.now()) return undefined;
    const basis = { stamp: layout.hasCatalog ? stamp : (readAt ?? stamp), reads: undefined, context };
    const done = commitLocally(layout.root, commands, durability, basis, result);
    const value = writes[writes.length - 1]?.after?.value;
    if (done === undefined) return undefined;
    layout.order.noteApplied();
    if (value !== undefined) recycle(value);
    return done;
  }

  /**
   * On an engine it has written when it returns, as a plain write has. The result continues with that of the index entries. If only
   * its own reads were outdated, it tries again, and rejects with `ENGINE_CONFLICT` if that keeps happening.
   *
   * In a `step`, the writes delete the keys of a range, in its order. It then commits only as many as one step can read, and the
   * result has exactly their outcomes. A `slow update` has waited for its schema since it read. After a refusal it reserves for
   * itself, so the owner must not do that for it.
   */
  commit(writes: readonly DocumentWrite[], options: CommitOptions, kind?: CommitKind): Promise<Commit> {
    const { hasCatalog, keys, root } = this.#layout;
    const commands = writes.map(({ command, condition }) =>
      condition === undefined ? command : { ...command, ...condition },
    );
    const prefixed = keys.commitOptions(options);
    return hasCatalog
      ? this.#commitIndexed(writes, commands, prefixed, kind)
      : this.#send(() => root.commit(commands, prefixed));
  }

  /** The `put` of a plain value, which a server's client sends without the overhead of a commit. It may throw. */
  putPlain(key: Uint8Array, value: Uint8Array, options: PutOptions = NO_OPTIONS): Promise<void> {
    const layout = this.#layout;
    const command = setCommand(this, layout.documentKey(key), value, options);
    const done = commitLocally(layout.root, [command], options.durability);
    if (done === undefined)
      return this.#send(() => layout.root.put(command.key, value, options)).then(() => undefined);
    layout.order.noteApplied();
    recycle(value);
    return done;
  }

  /** A local store may apply a write in its call. */
  #send<Result>(write: () => Promise<Result>): Promise<Result> {
    const local = this.#layout.backend.local();
    const stamp = local?.stamp;
    const sent = write();
    if (local?.stamp !== stamp) this.#layout.order.noteApplied();
    return sent;
  }

  async #commitIndexed(
    writes: readonly DocumentWrite[],
    asked: readonly SingleCommand[],
    options: CommitOptions,
    kind: CommitKind | undefined,
  ): Promise<Commit> {
    const layout = this.#layout;
    const isStep = kind === 'step';
    const { root, backend, isSynchronous } = layout;
    const hasConditions = (options.conditions?.length ?? 0) + (options.ranges?.length ?? 0) > 0;
    // A caller with conditions of its own repeats the commit itself.
    const isRetriedHere = !hasConditions && asked.every(({ ifVersion }) => ifVersion === undefined);
    const reserver = isRetriedHere || kind === 'slow update' ? backend.reserver : undefined;
    const contender = reserver && new Contender(reserver);
    let endTurn: (() => void) | undefined;
    try {
      for (let attempt = 1; ; attempt = nextAttempt(attempt)) {
        // A write that has to wait keeps its place among those of the same documents.
        const isAtOnce = isSynchronous || (attempt === 1 && this.localFor(writes) !== undefined);
        if (!isAtOnce) endTurn ??= await this.#turns.join(writes);
        if (attempt === 1 && !isAtOnce && !hasConditions && this.#mayGuess(writes)) {
          const commit = await this.#commitAsNew(writes, asked, options);
          if (commit !== undefined) return commit;
        }
        const reads = new RecordedReads(layout);
        const planned = this.#readPlan(reads, writes, asked, isStep);
        if (!isSynchronous && (planned === undefined || planned instanceof Promise))
          endTurn ??= await this.#turns.join(writes);
        const plan = planned instanceof Promise ? await planned : planned;
        if (plan === undefined) {
          await this.#registry.register('write');
          continue;
        }
        const commands = isStep ? asked.slice(0, plan.count) : asked;
        const own = (result: Commit): Commit => (isStep ? sliceOf(result, 0, plan.count) : result);
        const whole = [...commands, ...plan.entries];
        const local = backend.local();
        if (endTurn === undefined && local?.reservations?.holdsBack(whole, givenContextOf(options)) === true)
          continue;
        const conditions = options.conditions?.concat(reads.conditions) ?? reads.conditions;
        // An engine decides calls in the order in which they were made, so it is asked before a later call can write.
        const early =
          isAtOnce && (hasConditions || plan.effective === 0)
            ? this.#refusal(commands, options, contender)
            : undefined;
        early?.catch(() => undefined);
        const submit = (given: readonly SingleInput[], expected: typeof conditions): Promise<Commit> => {
          const send = (context?: WriteContext): Promise<Commit> =>
            root.commit(given, withContext({ ...options, conditions: expected }, context));
          return contender === undefined ? send() : contender.commit(whole, send);
        };
        const stamp = local?.stamp;
        const committing = this.#send(() => submit(whole, conditions));
        if (endTurn !== undefined && local?.stamp !== stamp) {
          // It is applied. Callers that came straight back would keep the queue from emptying, and all writes off the direct path.
          contender?.end();
          endTurn();
          await Promise.allSettled([committing, realTime.nextTurn()]);
        }
        let commit: Commit;
        try {
          commit = await committing;
        } catch (error) {
          // A document can grow in steps beyond what one commit can remove.
          const isDeletion = commands.length === 1 && commands[0]!.type === 'delete' && !hasConditions;
          if (!isDeletion || plan.entries.length === 0 || !mayBeTooLarge(error)) throw error;
          commit = await deleteInSteps(layout, plan.entries, options, (entries, isKept) =>
            submit(
              [...commands, ...entries],
              reads.conditions.filter(({ key }) => isKept(key)),
            ),
          );
        }
        // A failed condition of the commit makes every outcome a conflict.
        if (commit.applied || !commit.outcomes.every(isConflict)) return own(commit);
        if (hasConditions || commands.every(hasCondition)) {
          const refusal = await (early ?? this.#refusal(commands, options, contender));
          if (refusal !== undefined) return own(refusal);
        }
        await contender?.lose({ commands: whole, conditions: reads.conditions });
      }
    } finally {
      contender?.end();
      endTurn?.();
    }
  }

  #mayGuess(writes: readonly DocumentWrite[]): boolean {
    const layout = this.#layout;
    if (!isFarAway(layout) || writes.length === 0) return false;
    return this.#knowsCatalog && writes.every(({ condition }) => condition?.ifAbsent === true);
  }

  /**
   * Adds documents in one round trip, on condition that the catalog is unchanged and their keys and unique terms are free. Undefined
   * if nothing was written, and only reading can tell why.
   */
  async #commitAsNew(
    writes: readonly DocumentWrite[],
    commands: readonly SingleCommand[],
    options: CommitOptions,
  ): Promise<Commit | undefined> {
    const { root, catalogKey, isStrict } = this.#layout;
    const reads = new RecordedReads(this.#layout, (key) =>
      key === catalogKey ? this.#lastCatalog : undefined,
    );
    let plan: Awaitable<ReadPlan | undefined>;
    try {
      plan = this.#readPlan(reads, writes, commands, false);
    } catch {
      // What was only guessed is no reason to refuse.
      return undefined;
    }
    if (plan === undefined || plan instanceof Promise) return undefined;
    const whole = [...commands, ...plan.entries];
    try {
      const commit = await root.commit(whole, { ...options, conditions: reads.conditions });
      // The `add` of a collection needs to know only that its key was taken. `indexed` reports the whole result of the commit.
      const isTaken = isStrict && writes.length === 1 && commit.existed[0] === true;
      return commit.applied || isTaken ? commit : undefined;
    } catch (error) {
      // A duplicate does not meet these if it is read first. After any other error, the commit may have been applied.
      if (isRefusedForSize(error) || isUnreadableKey(error)) return undefined;
      throw error;
    }
  }

  /** Undefined if the catalog has to be changed first. The result may be awaited later. */
  #readPlan(
    reads: RecordedReads,
    writes: readonly DocumentWrite[],
    commands: readonly SingleCommand[],
    isStep: boolean,
    isUnread = isStep && this.#layout.latest.indexes.length === 0,
  ): Awaitable<ReadPlan | undefined> {
    const layout = this.#layout;
    const planFor = (stored: readonly Stored[]): Awaitable<ReadPlan | undefined> => {
      const count = stored.length - 1;
      const taken = count === writes.length ? writes : writes.slice(0, count);
      for (const [at, write] of taken.entries()) write.before = stored[at + 1];
      const plan = this.#plan(taken, (this.#lastCatalog = stored[0]));
      if (plan === undefined) return undefined;
      if (isUnread && plan.indexes.length > 0) return this.#readPlan(reads, writes, commands, isStep, false);
      try {
        return whenReady(entryChanges(layout, reads, plan.indexes, plan.changes), (entries) => ({
          ...plan,
          entries,
          count,
        }));
      } catch (error) {
        return refuseDurably(layout.backend, error);
      } finally {
        for (const write of taken) write.newCopy = undefined;
      }
    };
    const catalog = reads.readEntry(layout.catalogKey);
    // The store looks a key up once if a command and a condition have the same array.
    const reading = isStep
      ? whenReady(
          all<Stored | Stored[]>([
            catalog,
            isUnread ? commands.map(() => UNREAD) : reads.readListed(commands.map(({ key }) => key)),
          ]),
          (parts) => parts.flat(),
        )
      : all([catalog, ...commands.map(({ key }) => readReplaced(reads, key))]);
    const planned = whenReady(reading, planFor);
    if (planned instanceof Promise) planned.catch(() => undefined);
    return planned;
  }

  /**
   * The result of the caller's commit if its own conditions refuse all of it; writes nothing. Only the store can say that: reading
   * again would miss a key that was created and deleted meanwhile, and a change that a replica does not have yet.
   */
  async #refusal(
    commands: readonly SingleCommand[],
    options: CommitOptions,
    contender: Contender | undefined,
  ): Promise<Commit | undefined> {
    const { root, unusedKey: key } = this.#layout;
    // The first is refused only by a condition of the commit. The second is always refused, and with it the whole trial.
    const probes = [
      { type: 'delete', key },
      { type: 'delete', key, ifPresent: true },
    ] as const;
    const send = (context?: WriteContext): Promise<Commit> =>
      root.commit([...commands, ...probes], withContext({ ...options, atomic: 'allOrNothing' }, context));
    const trial = await (contender === undefined ? send() : contender.commit(commands, send));
    const isRefused = trial.outcomes.slice(0, Math.max(1, commands.length)).every(isConflict);
    return isRefused ? trial : undefined;
  }

  /** Each write has its `before`. Undefined if the catalog has to be changed first. */
  #plan(writes: readonly DocumentWrite[], catalog: Stored): Plan | undefined {
    const indexes = this.#registry.indexesIn(catalog);
    if (indexes === undefined) return undefined;
    const changes = writes.length > 1 ? new ByKey<DocumentWrite>() : undefined;
    let holding = 0;
    let effective = 0;
    for (const write of writes) {
      const { before } = write;
      const earlier = write.condition === undefined ? changes?.set(write) : changes?.find(write.key);
      const isPresent = (earlier === undefined ? before : earlier.after) !== undefined;
      if (write.condition !== undefined) {
        const { ifAbsent, ifPresent, ifVersion } = write.condition;
        if (ifVersion !== undefined && earlier !== undefined)
          throw unsupported('ifVersion after another write of the same document in one commit');
        if (ifVersion !== undefined && ifVersion !== before?.version) continue;
        if (isPresent ? ifAbsent === true : ifPresent === true) continue;
        changes?.set(write);
      }
      holding += 1;
      if (isPresent || write.after !== undefined) effective += 1;
    }
    return { indexes, changes: changes?.all ?? (holding > 0 ? writes : []), effective };
  }
}

/** The catalog for {@link DocumentWrites.noteCatalog}. Undefined if it cannot be read. */
export async function readCatalogEarly(layout: IndexLayout): Promise<Stored> {
  try {
    return await layout.root.getEntry(layout.catalogKey);
  } catch {
    return undefined;
  }
}

/** Whether a read may cost as much as a commit. */
function isFarAway({ backend, isSynchronous }: IndexLayout): boolean {
  return !isSynchronous && !backend.isLocal;
}

function asDamaged(): 'damaged' {
  return 'damaged';
}

function commandOf({ command }: DocumentWrite): SingleCommand {
  return command;
}

function isConflict(outcome: ApplyOutcome): boolean {
  return outcome === 'conflict';
}
