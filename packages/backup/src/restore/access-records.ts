/** Gives a store that is restored to an earlier time the users and API keys of a later state, so that no ended access returns. */
import { Buffer } from 'node:buffer';
import type { SingleNodeEngine } from '@htkv/engine';
import { applyShipped, systemKeysOf, type KeySpace } from '@htkv/engine/internal';
import { CodedError, type Entry, type Mutation, type Tombstone } from '@htkv/state';
import { AUTH_FOLDERS, AUTH_KEYS, NAMESPACE_KEYS, Slices } from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';
import { latin1Of, prefixesOf } from './user-views.ts';

const WRITES_PER_STEP = 500;
/** The record whose change revokes all API keys of a user. */
const EPOCH = new RegExp(`^${AUTH_FOLDERS.apiKeyByUser}[^/]+$`);

/** Keys are held as Latin-1 text, which keeps their bytes and their order, after a letter for their key space. */
const [OWN, SYSTEM] = ['o', 's'];
const textOf = (key: Uint8Array, isSystem: boolean): string => (isSystem ? SYSTEM : OWN) + latin1Of(key);
const bytesOf = (key: string): Uint8Array => Buffer.from(key.slice(1), 'latin1');

export class AccessRecords {
  /** The versions of the restored keys that have the form of a record, under any prefix. */
  readonly #restored: ReadonlyMap<string, number>;
  readonly #later = new Map<string, Entry>();

  private constructor(restored: ReadonlyMap<string, number>) {
    this.#restored = restored;
  }

  /** O(keys). */
  static async of(engine: SingleNodeEngine): Promise<AccessRecords> {
    const [restored, slices] = [new Map<string, number>(), Slices.ofLongWork()];
    for (const isSystem of [false, true])
      for (const [key, version] of spaceOf(engine, isSystem).versions()) {
        const text = textOf(key, isSystem);
        if (prefixesOf(text).length > 0) restored.set(text, version);
        if (slices.isOver) await slices.pause();
      }
    return new AccessRecords(restored);
  }

  /** Whether the restored or the later state has had users. Otherwise their keys belong to the application. */
  get hasUsers(): boolean {
    return this.#views().size > 0;
  }

  /** The number of restored records whose names begin with `start`, in all views. */
  count(start: string): number {
    const views = this.#views();
    return [...this.#restored.keys()].filter((key) => isIn(views, key, (name) => name.startsWith(start)))
      .length;
  }

  /** For the records of another later state. */
  blank(): AccessRecords {
    return new AccessRecords(this.#restored);
  }

  /** Takes the restored store for the later state. */
  seeRestored(engine: SingleNodeEngine): void {
    const views = this.#views().add(OWN);
    for (const key of this.#restored.keys()) {
      const entry = isIn(views, key) ? spaceOf(engine, key[0] === SYSTEM).getEntry(bytesOf(key)) : undefined;
      if (entry !== undefined) this.see(bytesOf(key), entry, key[0] === SYSTEM);
    }
  }

  /** Whether `other` lacks a user or API key that is valid here at `now`, or has changed one since. */
  async isEndedIn(other: AccessRecords, now: number): Promise<boolean> {
    const { isSameAccess } = await import('./same-access.ts');
    const views = this.#views();
    const isChanged = (own: Entry | undefined, later: Entry): boolean =>
      own === undefined || (later.timestamp >= own.timestamp && !isSameAccess(own.value, later.value));
    for (const [key, own] of this.#later) {
      if ((own.expiresAt ?? Infinity) <= now || !isIn(views, key, isCredential)) continue;
      const later = other.#later.get(key);
      if (later === undefined || isChanged(own, later)) return true;
    }
    return [...other.#later].some(
      ([key, later]) =>
        isIn(views, key, (name) => EPOCH.test(name)) && isChanged(this.#later.get(key), later),
    );
  }

  /** Takes the records of the later state's snapshot, and then its writes. Their bytes are borrowed. */
  see(key: Uint8Array, record: Entry | Tombstone | Mutation, isSystem: boolean): void {
    const text = textOf(key, isSystem);
    if (prefixesOf(text).length === 0) return;
    if ('value' in record && record.value !== undefined)
      this.#later.set(text, { ...record, value: Uint8Array.from(record.value) });
    else this.#later.delete(text);
  }

  /** Writes what differs, with versions after `version`. */
  applyTo(engine: SingleNodeEngine, version: number, timestamp: number): void {
    const writes = this.#changes.map((write, index): Mutation => ({
      ...write,
      version: version + 1 + index,
      timestamp,
    }));
    for (let start = 0; start < writes.length; start += WRITES_PER_STEP)
      applyShipped(engine, writes.slice(start, start + WRITES_PER_STEP));
  }

  /** Throws `STORAGE_VALUE_OUTSIDE` or `BACKUP_UNSUPPORTED` if a change cannot be made. */
  get hasChanged(): boolean {
    return this.#changes.length > 0;
  }

  get #changes(): Change[] {
    const views = this.#views();
    // The secret stays, because it shows a server that the store has had users.
    const removed = [...this.#restored.keys()].filter(
      (key) => !this.#later.has(key) && isIn(views, key, (name) => name !== AUTH_KEYS.secret),
    );
    const changed = [...this.#later].filter(
      ([key, { version }]) => this.#restored.get(key) !== version && isIn(views, key),
    );
    if (changed.some(([, { outside }]) => outside === true))
      throw new CodedError('STORAGE_VALUE_OUTSIDE', 'some of their records are in a cold tier');
    // A namespace counts its keys, and gets another prefix when it is loaded.
    if (removed.some(isInNamespace) || changed.some(([key]) => isInNamespace(key)))
      throw backupFailure('BACKUP_UNSUPPORTED', 'those in a namespace have changed, and cannot be replaced');
    return [
      ...removed.map((key): Change => ({ type: 'delete', ...targetOf(key) })),
      ...changed.map(([key, { value, expiresAt }]): Change => ({
        type: 'set',
        ...targetOf(key),
        value,
        ...(expiresAt !== undefined && { expiresAt }),
      })),
    ];
  }

  /** The prefixes that have users in either state. The first user may come later, and a server that finds none needs no token. */
  #views(): Set<string> {
    const views = new Set(this.#later.has(OWN + AUTH_KEYS.secret) ? [OWN] : []);
    for (const records of [this.#restored, this.#later])
      for (const key of records.keys()) {
        // The namespace may not exist yet, and has no earlier access to end.
        if (records === this.#later && isInNamespace(key)) continue;
        for (const prefix of prefixesOf(key))
          if (key.startsWith(AUTH_KEYS.users, prefix.length) && records.has(prefix + AUTH_KEYS.secret))
            views.add(prefix);
      }
    return views;
  }
}

type Change = { readonly key: Uint8Array; readonly system?: true } & (
  | { readonly type: 'delete' }
  | { readonly type: 'set'; readonly value: Uint8Array }
);

function spaceOf(engine: SingleNodeEngine, isSystem: boolean): Pick<KeySpace, 'versions' | 'getEntry'> {
  return isSystem ? systemKeysOf(engine) : engine;
}

function targetOf(key: string): Pick<Change, 'key' | 'system'> {
  return { key: bytesOf(key), ...(key[0] === SYSTEM && { system: true }) };
}

/** Whether `key` is a record of one of `views`, and its name there passes `test`. */
function isIn(views: ReadonlySet<string>, key: string, test?: (name: string) => boolean): boolean {
  return prefixesOf(key).some((prefix) => views.has(prefix) && (test?.(key.slice(prefix.length)) ?? true));
}

/** A system key begins with the length of its name. */
function isInNamespace(key: string): boolean {
  return key[0] === SYSTEM && key.startsWith(NAMESPACE_KEYS.system, 2);
}

function isCredential(key: string): boolean {
  return key.startsWith(AUTH_KEYS.users) || key.startsWith(AUTH_KEYS.apiKeys);
}
