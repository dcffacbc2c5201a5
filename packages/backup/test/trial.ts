/** Engines in real directories with one clock that a test moves, and a bucket in memory. */
import {
  continuousBackup,
  restoreBackup,
  type ContinuousBackup,
  type ContinuousBackupOptions,
  type RestoreOptions,
} from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { CodedError, SingleNodeEngine, type KvStore, type StoreConfig } from '@htkv/engine';
import { systemKeysOf } from '@htkv/engine/internal';
import { MemoryObjects } from '@htkv/tiering/testing';

export const DAY_MS = 86_400_000;
export const CONFIG: StoreConfig = { memoryBudget: 2 ** 20, ballastBytes: 0, workerThreads: 0 };
/** Only `flush` and `close` ship. */
export const MANUAL: { readonly intervalMs: number } = { intervalMs: 2 ** 31 - 1 };

export class Trial implements AsyncDisposable {
  now: number = Date.UTC(2025, 5);
  readonly objects: MemoryObjects = new MemoryObjects();
  readonly failures: Error[] = [];
  readonly #engines: SingleNodeEngine[] = [];

  open(config: StoreConfig = {}): SingleNodeEngine {
    const engine = SingleNodeEngine.openSync({
      ...CONFIG,
      dataDir: freshDirectory(),
      clock: () => this.now,
      ...config,
    });
    this.#engines.push(engine);
    return engine;
  }

  start(store: KvStore, options: Partial<ContinuousBackupOptions> = {}): Promise<ContinuousBackup> {
    const onFailure = (error: Error): void => void this.failures.push(error);
    return continuousBackup(store, { to: this.objects, ...MANUAL, onFailure, ...options });
  }

  /** The restored store, at the time that it has reached. */
  async restore(options: Partial<RestoreOptions> = {}, config: StoreConfig = {}): Promise<SingleNodeEngine> {
    const dataDir = freshDirectory();
    await restoreBackup({ from: this.objects, dataDir, ...options });
    return this.open({ dataDir, clock: () => 0, ...config });
  }

  /** Uploads whose names match fail, until the next call. Returns them, so that a test can let them arrive late. */
  refuse(pattern?: RegExp): Map<string, Uint8Array> {
    const refused = new Map<string, Uint8Array>();
    this.objects.put = async (name, bytes, signal) => {
      if (pattern?.test(name) !== true)
        return MemoryObjects.prototype.put.call(this.objects, name, bytes, signal);
      refused.set(name, bytes.slice());
      throw new CodedError('TIERING_UNAVAILABLE', 'refused');
    };
    return refused;
  }

  /** Lets stores ship side by side, as those of 0.9.0 do. */
  hideClaims(): void {
    const list = this.objects.list.bind(this.objects);
    this.objects.list = async (after, signal) =>
      (await list(after, signal)).filter(([name]) => !name.startsWith('shipping-'));
  }

  names(ending: string): string[] {
    return [...this.objects.objects.keys()].filter((name) => name.endsWith(ending)).sort();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const engine of this.#engines) await engine.close();
  }
}

/** All entries of both key spaces, but for the backup's own record. */
export async function stateOf(engine: SingleNodeEngine): Promise<string> {
  const lines: string[] = [];
  for (const space of [engine, systemKeysOf(engine)]) {
    for await (const [key, { value, version, timestamp, expiresAt }] of space.fullEntries()) {
      const name = Buffer.from(key).toString('latin1');
      if (name !== '\u0006backupshipped')
        lines.push(
          JSON.stringify([name, Buffer.from(value).toString('latin1'), version, timestamp, expiresAt]),
        );
    }
    lines.push('');
  }
  return lines.join('\n');
}
