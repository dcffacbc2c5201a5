/** Shards on devices in memory, or all on one. Their timers fire only when time is made to pass. */
import { SingleNodeEngine, type Environment, type StoreConfig } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { FaultyFileSystem, MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';

export const SHARDS_MAX = 4;

export class Machine {
  readonly disks: readonly MemoryFileSystem[];
  readonly devices: readonly FaultyFileSystem[];
  readonly #timers = new Set<{ readonly due: number; readonly task: () => void }>();
  #now = 1_700_000_000_000;

  /** Called before each call to a device. */
  onCall: (() => void) | undefined;

  constructor(disks = Array.from({ length: SHARDS_MAX }, () => new MemoryFileSystem())) {
    this.disks = disks;
    this.devices = disks.map((disk) => new FaultyFileSystem(disk, { onCall: () => this.onCall?.() }));
  }

  engine(index: number, config: StoreConfig = { ballastBytes: 0 }): SingleNodeEngine {
    const own = { dataDir: `/shard${index}`, memoryBudget: 2 ** 21, workerThreads: 0, ...config };
    return SingleNodeEngine.openSync(own, this.#environment(this.devices[index] ?? this.devices[0]!));
  }

  open(count: number, config?: StoreConfig): Promise<ShardedStore> {
    const engines = Array.from({ length: SHARDS_MAX }, (_, index) => this.engine(index, config));
    return ShardedStore.open(engines.slice(0, count), { open: (index) => engines[index]! });
  }

  /** Makes every write to a device fail until it is healed. */
  fill(index: number): void {
    this.devices[index]!.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', isSticky: true });
  }

  async heal(): Promise<void> {
    for (const device of this.devices) device.heal();
    for (let round = 0; round < 3; round += 1) await this.pass(10_000);
  }

  async pass(milliseconds: number): Promise<void> {
    this.#now += milliseconds;
    for (const timer of [...this.#timers].filter(({ due }) => due <= this.#now))
      if (this.#timers.delete(timer)) timer.task();
    await new Promise(setImmediate);
  }

  #environment(fileSystem: FaultyFileSystem): Environment {
    const later = (delayMs: number, task: () => void): (() => void) => {
      const timer = { due: this.#now + delayMs, task };
      this.#timers.add(timer);
      return () => void this.#timers.delete(timer);
    };
    const now = (): number => this.#now;
    const random = new SeededRandom('machine');
    return {
      fileSystem,
      startCommitThread: undefined,
      systemTime: now,
      monotonicTime: now,
      randomBytes: (count) => random.bytes(count),
      soon: (task) => void setImmediate(task),
      later,
      whenever: later,
    };
  }
}
