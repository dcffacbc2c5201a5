/** Gives a store that is restored to an earlier time the users and API keys of a later state, so that no ended access returns. */
import { Buffer } from 'node:buffer';
import type { SingleNodeEngine } from '@htkv/engine';
import { applyShipped } from '@htkv/engine/internal';
import { CodedError, type Entry, type Mutation, type Tombstone } from '@htkv/state';
import { AUTH_FOLDERS, AUTH_KEY_RANGES, AUTH_KEYS, Slices } from '@htkv/store/internal';

const WRITES_PER_STEP = 500;
/** The record whose change revokes all API keys of a user. */
const EPOCH = new RegExp(`^${AUTH_FOLDERS.apiKeyByUser}[^/]+$`);

/** Keys are held as Latin-1 text, which keeps their bytes and their order. */
const textOf = (key: Uint8Array): string =>
  Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
const bytesOf = (key: string): Uint8Array => Buffer.from(key, 'latin1');

export class AccessRecords {
  /** The prefixes of the views that have users; empty for the store itself. */
  readonly #views: readonly string[];
  /** Whether the restored store has users. */
  readonly hadUsers: boolean;
  readonly #restored: ReadonlyMap<string, number>;
  readonly #later = new Map<string, Entry>();

  private constructor(views: readonly string[], restored: ReadonlyMap<string, number>, hadUsers: boolean) {
    this.hadUsers = hadUsers;
    this.#views = views;
    this.#restored = restored;
  }

  /** O(keys). */
  static async of(engine: SingleNodeEngine): Promise<AccessRecords> {
    const [views, slices] = [new Set<string>(), Slices.ofLongWork()];
    for (const key of engine.keys()) {
      const text = textOf(key);
      const view = text.slice(0, Math.max(0, text.lastIndexOf(AUTH_KEYS.users)));
      if (text.includes(AUTH_KEYS.users) && engine.has(bytesOf(view + AUTH_KEYS.secret))) views.add(view);
      if (slices.isOver) await slices.pause();
    }
    const hadUsers = views.size > 0;
    // Its first user may come later, and a server that finds none needs no token.
    if (!hadUsers) views.add('');
    const restored = new Map<string, number>();
    for (const view of views)
      for (const { gte, lt } of AUTH_KEY_RANGES)
        for (const [key, version] of engine.versions({ gte: bytesOf(view + gte), lt: bytesOf(view + lt) }))
          restored.set(textOf(key), version);
    return new AccessRecords([...views], restored, hadUsers);
  }

  /** Whether the restored or the later state has had users. Otherwise their keys belong to the application. */
  get hasUsers(): boolean {
    return this.hadUsers || this.#later.has(AUTH_KEYS.secret);
  }

  /** For the records of another later state. */
  blank(): AccessRecords {
    return new AccessRecords(this.#views, this.#restored, this.hadUsers);
  }

  /** Takes the restored store for the later state. */
  seeRestored(engine: SingleNodeEngine): void {
    for (const key of this.#restored.keys()) {
      const entry = engine.getEntry(bytesOf(key));
      if (entry !== undefined) this.see(bytesOf(key), entry);
    }
  }

  /** Whether `other` lacks a user or API key that is valid here at `now`, or has changed one since. */
  async isEndedIn(other: AccessRecords, now: number): Promise<boolean> {
    const { isSameAccess } = await import('./same-access.ts');
    const isAny = (key: string, test: (name: string) => boolean): boolean =>
      this.#views.some((view) => key.startsWith(view) && test(key.slice(view.length)));
    const isChanged = (own: Entry | undefined, later: Entry): boolean =>
      own === undefined || (later.timestamp >= own.timestamp && !isSameAccess(own.value, later.value));
    for (const [key, own] of this.#later) {
      if ((own.expiresAt ?? Infinity) <= now || !isAny(key, isCredential)) continue;
      const later = other.#later.get(key);
      if (later === undefined || isChanged(own, later)) return true;
    }
    return [...other.#later].some(
      ([key, later]) => isAny(key, (name) => EPOCH.test(name)) && isChanged(this.#later.get(key), later),
    );
  }

  /** Takes the records of the later state's snapshot, and then its writes. Their bytes are borrowed. */
  see(key: Uint8Array, record: Entry | Tombstone | Mutation): void {
    const text = textOf(key);
    if (!this.#views.some((view) => text.startsWith(view) && isRecord(text.slice(view.length)))) return;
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

  /** Throws `STORAGE_VALUE_OUTSIDE` if a change cannot be made. */
  get hasChanged(): boolean {
    return this.hasUsers && this.#changes.length > 0;
  }

  get #changes(): (
    | { type: 'delete'; key: Uint8Array }
    | { type: 'set'; key: Uint8Array; value: Uint8Array }
  )[] {
    // The secret stays, because it shows a server that the store has had users.
    const removed = [...this.#restored.keys()].filter(
      (key) => !this.#later.has(key) && !this.#views.some((view) => key === view + AUTH_KEYS.secret),
    );
    const changed = [...this.#later].filter(([key, { version }]) => this.#restored.get(key) !== version);
    if (changed.some(([, { outside }]) => outside === true))
      throw new CodedError('STORAGE_VALUE_OUTSIDE', 'some of their records are in a cold tier');
    return [
      ...removed.map((key) => ({ type: 'delete' as const, key: bytesOf(key) })),
      ...changed.map(([key, { value, expiresAt }]) => ({
        type: 'set' as const,
        key: bytesOf(key),
        value,
        ...(expiresAt !== undefined && { expiresAt }),
      })),
    ];
  }
}

function isRecord(key: string): boolean {
  return AUTH_KEY_RANGES.some(({ gte, lt }) => key >= gte && key < lt);
}

function isCredential(key: string): boolean {
  return key.startsWith(AUTH_KEYS.users) || key.startsWith(AUTH_KEYS.apiKeys);
}
