/** Writes to the target of a copy in large commits, each with the state of the copy. One is in flight while the next is gathered. */
import { SingleNodeEngine, type Entry, type KvStore, type SingleInput } from '@htkv/engine';
import { COPY_KEYS, FOR_COPY } from '@htkv/store/internal';

import { withPostgres, type PostgresLocation } from '../context/postgres-location.ts';
import { BATCH_BYTES, BATCH_ENTRIES } from '../transfer/import-entries.ts';
import { COPY_MEMORY_BUDGET } from './copy-source.ts';
import { anotherCopy, requireUntouched, STATE_KEY, type CopyState } from './copy-state.ts';
import { copyKey, type StoredKey } from './key-spaces.ts';

/** A deletion of this key raises the target's version counter. */
const COUNTER_KEY = copyKey('counter');
const UNFINISHED_KEY = copyKey(COPY_KEYS.unfinished);
const AS_COPY = { [FOR_COPY]: true };

/** Opens the store, although it is unfinished. Unless it is only read, a directory stays locked meanwhile. */
export async function withTarget<Result>(
  { to, maxLogSize }: { readonly to: string | PostgresLocation; readonly maxLogSize: number | undefined },
  access: 'read' | 'write' | 'create',
  use: (store: KvStore) => Promise<Result>,
): Promise<Result> {
  if (typeof to !== 'string') return withPostgres(to, access, use, AS_COPY);
  const engine = await SingleNodeEngine.open({
    ...AS_COPY,
    readOnly: access === 'read',
    createIfMissing: access === 'create',
    maxLogSize: access === 'create' ? maxLogSize : undefined,
    dataDir: to,
    memoryBudget: COPY_MEMORY_BUDGET,
    // A sweep would look like the write of another program.
    expirySweepIntervalMs: 0,
  });
  try {
    return await use(engine);
  } finally {
    await engine.close();
  }
}

export class CopyTarget {
  readonly store: KvStore;
  /** Saved with the next commit, so it may only be advanced after the writes that it stands for were added. */
  state: CopyState;
  /** The keys that this run has set or deleted. */
  writes = 0;
  readonly #name: string;
  #version: number;
  #saved: string | undefined;
  #commands: SingleInput[] = [];
  #bytes = 0;
  #inFlight: Promise<void> = Promise.resolve();

  /** `version` is that of the saved state, or 0. */
  constructor(store: KvStore, name: string, state: CopyState, version: number) {
    this.store = store;
    this.state = state;
    this.#name = name;
    this.#version = version;
    this.#saved = version === 0 ? undefined : JSON.stringify(state);
  }

  get isFull(): boolean {
    return this.#commands.length >= BATCH_ENTRIES[1] || this.#bytes >= BATCH_BYTES[1];
  }

  set({ isSystem, key }: StoredKey, { value, version, timestamp, expiresAt }: Entry): void {
    this.#add(
      { type: 'set', key, value, version, timestamp, expiresAt, system: isSystem || undefined },
      key.length + value.length,
    );
  }

  delete({ isSystem, key }: StoredKey, version: number): void {
    this.#add({ type: 'delete', key, version, system: isSystem || undefined }, key.length);
  }

  /** Starts a commit, once the previous one is durable. */
  async send(): Promise<void> {
    await this.#inFlight;
    await requireUntouched(this.store, this.#name, this.#version);
    const [commands, text] = [this.#commands, JSON.stringify(this.state)];
    if (commands.length === 0 && text === this.#saved) return;
    [this.#commands, this.#bytes, this.#saved] = [[], 0, text];
    this.#inFlight = this.#commit(commands, text);
    // The next call reports it.
    this.#inFlight.catch(() => undefined);
  }

  /** Resolves when all writes and the state are durable. */
  async flush(): Promise<void> {
    await this.send();
    await this.#inFlight;
  }

  #add(command: SingleInput, bytes: number): void {
    this.#commands.push(command);
    this.#bytes += bytes;
    this.writes += 1;
  }

  async #commit(commands: SingleInput[], stateText: string): Promise<void> {
    const { counter, isCompared } = this.state;
    if (counter > this.#version)
      commands.push({ type: 'delete', key: COUNTER_KEY, version: counter, system: true });
    const mark = { key: UNFINISHED_KEY, system: true } as const;
    commands.push(isCompared === true ? { type: 'delete', ...mark } : { type: 'set', value: '', ...mark });
    commands.push({ type: 'set', key: STATE_KEY, value: stateText, system: true });
    const conditions = [{ key: STATE_KEY, version: this.#version || undefined, system: true as const }];
    const { applied, versions } = await this.store.commit(commands, { conditions, durability: 'disk' });
    if (!applied) throw anotherCopy(this.#name);
    this.#version = versions.at(-1)!;
  }
}
