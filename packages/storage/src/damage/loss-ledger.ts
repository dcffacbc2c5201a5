/**
 * Follows the records of a damaged log in order, and works out what each loss means in the end: whether it was the last write
 * of its key, and which other keys its commit had.
 */
import type { CodedError } from '@htkv/base';
import { toHex } from '@htkv/base/internal';

import { corrupt } from '../base/failure.ts';
import type { RecordHead } from '../format/record.ts';
import type { LogDamage } from './segment-remains.ts';

export interface SpacedKey {
  readonly key: Uint8Array;
  readonly system: true | undefined;
}

export interface LogLoss {
  readonly error: CodedError;
  /** The key that has lost its last write; undefined if that is unknown, or if a later write has replaced it. */
  lost: SpacedKey | undefined;
  /** At most this many records are lost with their keys. */
  readonly unnamedRecords: number;
  /** The keys whose writes were saved, of the commits that the loss has divided or may have. */
  readonly split: (readonly SpacedKey[])[];
}

export function errorOf({ path, offset, expected, actual }: LogDamage): CodedError {
  // This is reported by a salvage, which is the remedy.
  return corrupt(path, offset, expected, actual).withRemedy(undefined);
}

/** Identifies a key among both key spaces. */
export function nameOf(key: Uint8Array, system: true | undefined): string {
  return (system === true ? 'system ' : '') + toHex(key);
}

/** Keys are borrowed until their commit ends. */
export class LossLedger {
  /** In log order, but separate values last. */
  readonly losses: LogLoss[] = [];
  readonly #byKey = new Map<string, LogLoss>();
  /** Compaction removes the values of replaced records, so these are only losses if nothing replaces them. */
  readonly #values = new Set<LogLoss>();
  /** What is saved and lost of the current commit. */
  readonly #saved: SpacedKey[] = [];
  readonly #lost: LogLoss[] = [];

  save(key: Uint8Array, header: RecordHead): void {
    const { system } = header;
    if (this.#byKey.size > 0) this.#replace(nameOf(key, system));
    if (header.relocated === true) return;
    this.#saved.push({ key, system });
    if (header.continued !== true) this.endCommit();
  }

  loseRecord(error: CodedError, key: Uint8Array, header: RecordHead): void {
    this.losses.push(this.#lose(error, key, header));
  }

  loseValue(error: CodedError, key: Uint8Array, header: RecordHead): void {
    this.#values.add(this.#lose(error, key, header));
  }

  /** The commit before a stretch may reach into it, and the one after it may begin there. */
  loseStretch(error: CodedError, unnamedRecords: number): void {
    const loss: LogLoss = { error, lost: undefined, unnamedRecords, split: [] };
    this.losses.push(loss);
    this.#lost.push(loss);
  }

  endCommit(): void {
    if (this.#lost.length > 0) {
      const saved = this.#saved.map(({ key, system }) => ({ key: key.slice(), system }));
      for (const loss of this.#lost.splice(0)) loss.split.push(saved);
    }
    this.#saved.length = 0;
  }

  /** Called at the end of the log. */
  finish(): void {
    this.endCommit();
    for (const loss of this.#values) this.losses.push(loss);
  }

  #lose(error: CodedError, key: Uint8Array, { system, relocated, continued }: RecordHead): LogLoss {
    const name = nameOf(key, system);
    const loss: LogLoss = { error, lost: { key: key.slice(), system }, unnamedRecords: 0, split: [] };
    // The key still lacks what an earlier loss has taken.
    for (const keys of this.#byKey.get(name)?.split ?? []) loss.split.push(keys);
    this.#replace(name);
    this.#byKey.set(name, loss);
    if (relocated === true) return loss;
    this.#lost.push(loss);
    if (continued !== true) this.endCommit();
    return loss;
  }

  #replace(name: string): void {
    const loss = this.#byKey.get(name);
    if (loss === undefined) return;
    loss.lost = undefined;
    this.#byKey.delete(name);
    this.#values.delete(loss);
  }
}
