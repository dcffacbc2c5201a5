/**
 * The keys that this thread has written since a reader last asked, so that it can check what it has read ahead. A wrapper hides
 * which store a write goes to, so a log has the writes to its keys in every store. That costs a reader at most a needless read.
 */
import { changesState, copyBytes, KEY_BYTES_MAX, keyText, startsWith } from '@htkv/state';

import type { Commit } from '../base/commit.ts';
import { catchDamage } from '../base/damage.ts';
import { identityOf } from '../base/identity.ts';
import { keyBytes, valueBytes, type BytesLike } from '../input/key-bytes.ts';

export interface Write {
  readonly type: 'set' | 'delete';
  readonly key: BytesLike;
  readonly value?: BytesLike | undefined;
  readonly system?: unknown;
  readonly move?: unknown;
}

export type WriteResult = Pick<Commit, 'applied' | 'outcomes'> & Partial<Pick<Commit, 'existed'>>;

/** The last write of a key. */
export interface LoggedWrite {
  readonly key: Uint8Array;
  /** Undefined for a delete, and empty unless the log keeps the value. */
  readonly value: Uint8Array | undefined;
}

export interface LoggedKeys {
  /** A store, or a transaction, whose log has only its own writes. */
  readonly reader: object;
  readonly isTransaction: boolean;
  readonly prefix: Uint8Array;
  /** Further keys, whose values are kept. */
  readonly valuesPrefix: Uint8Array | undefined;
}

export interface LoggedChanges {
  readonly writes: Map<string, LoggedWrite>;
  /** The keys under `prefix` that are known to have been absent from the reader's store before a write. */
  readonly added: Map<string, Uint8Array>;
  /** Set if the keys of a write are unknown, as when it began before the log. */
  isIncomplete: boolean;
}

const NO_VALUE = new Uint8Array();

export const openLogs: Set<WriteLog> = new Set();

export class WriteLog {
  readonly #keys: LoggedKeys;
  #changes: LoggedChanges | undefined;

  /** Whether a log needs to know if this key exists before it is written. Throws for an invalid key. */
  static has(store: object, key: BytesLike): boolean {
    for (const log of openLogs)
      if (log.#isOver(store) && startsWith(keyBytes(key), log.#keys.prefix)) return true;
    return false;
  }

  /** Call it before `writes` are applied at once. It does no harm if they then fail. */
  static beforeWrites(
    store: object,
    writes: readonly Write[],
    local: { has(key: Uint8Array): boolean },
  ): void {
    for (const log of openLogs)
      for (const write of log.#isOver(store) ? writes : []) {
        // The commit has the proper error for a key that is too long.
        const key = write.key.length > KEY_BYTES_MAX ? undefined : log.#logged(write)?.key;
        if (key === undefined || write.type === 'delete') continue;
        const exists = catchDamage(
          () => local.has(key),
          () => true,
        );
        if (exists === false) log.#addNew(key);
      }
  }

  static addApplied(writes: readonly Write[]): void {
    for (const log of openLogs)
      if (!log.#keys.isTransaction) for (const write of writes) log.#add(log.#logged(write));
  }

  /** For a write whose keys are not listed. */
  static addUnknown(): void {
    for (const log of openLogs) if (!log.#keys.isTransaction) log.#open.isIncomplete = true;
  }

  static addToTransaction(transaction: object, key: Uint8Array, value: Uint8Array | undefined): void {
    if (openLogs.size === 0) return;
    for (const log of openLogs)
      if (log.#keys.reader === transaction)
        log.#add(log.#logged({ type: value === undefined ? 'delete' : 'set', key, value }));
  }

  /** Settles as `commit` does, once its writes are logged. One that fails may have been applied all the same. */
  static addCommit<Result extends WriteResult>(
    store: object,
    writes: readonly Write[],
    commit: Promise<Result>,
  ): Promise<Result> {
    const begun = new Map<WriteLog, (LoggedWrite | undefined)[]>();
    try {
      for (const log of openLogs)
        begun.set(log, log.#keys.isTransaction ? [] : writes.map((write) => log.#logged(write)));
    } catch {
      // The caller gets the error for invalid writes from `commit`.
    }
    const end = (result: Result | undefined): void => {
      if (result?.applied === false || result?.outcomes.length === 0) return;
      for (const log of openLogs) if (!log.#keys.isTransaction) log.#addEnded(store, begun.get(log), result);
    };
    return commit.then(
      (result) => {
        end(result);
        return result;
      },
      (error: unknown) => {
        end(undefined);
        throw error;
      },
    );
  }

  constructor(keys: LoggedKeys) {
    this.#keys = keys;
    openLogs.add(this);
  }

  /** What was written since the last call, if anything. */
  take(): LoggedChanges | undefined {
    const changes = this.#changes;
    this.#changes = undefined;
    return changes;
  }

  close(): void {
    openLogs.delete(this);
  }

  get #open(): LoggedChanges {
    return (this.#changes ??= { writes: new Map(), added: new Map(), isIncomplete: false });
  }

  #isOver(store: object): boolean {
    return identityOf(store) === identityOf(this.#keys.reader);
  }

  /** A copy, if the log has the key. */
  #logged({ type, key: given, value, system, move }: Write): LoggedWrite | undefined {
    if (system !== undefined || move !== undefined) return undefined;
    const { prefix, valuesPrefix } = this.#keys;
    const key = keyBytes(given);
    const keepsValue = valuesPrefix !== undefined && startsWith(key, valuesPrefix);
    if (!keepsValue && !startsWith(key, prefix)) return undefined;
    if (type === 'delete') return { key: copyBytes(key), value: undefined };
    return { key: copyBytes(key), value: keepsValue ? copyBytes(valueBytes(value!)) : NO_VALUE };
  }

  #addEnded(store: object, writes: (LoggedWrite | undefined)[] | undefined, result?: WriteResult): void {
    if (writes === undefined) this.#open.isIncomplete = true;
    for (const [at, write] of writes?.entries() ?? []) {
      if (write === undefined || !changesState(result?.outcomes[at] ?? 'applied')) continue;
      this.#add(write);
      if (write.value !== undefined && result?.existed?.[at] === false && this.#isOver(store))
        this.#addNew(write.key);
    }
  }

  #add(write: LoggedWrite | undefined): void {
    if (write !== undefined) this.#open.writes.set(keyText(write.key), write);
  }

  #addNew(key: Uint8Array): void {
    if (startsWith(key, this.#keys.prefix)) this.#open.added.set(keyText(key), key);
  }
}
