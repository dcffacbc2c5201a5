/** Engines on real files and threads, in a process whose limit and free memory the test decides. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { nodeEnvironment, SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { MemoryAccount } from '@htkv/storage/internal';
import { onTestFinished } from 'vitest';

export const MEBIBYTE: number = 1024 * 1024;

export class Container {
  roomBytes = Infinity;
  /** Of the machine. */
  availableBytes = Infinity;
  /** The stores' clock moves only with this. */
  laterMs = 0;
  readonly warnings: string[] = [];
  readonly #account: MemoryAccount;

  /** Unless it `isLimited`, `limitBytes` is the memory of the machine. */
  constructor(limitBytes: number, isLimited = true) {
    let now = 0;
    this.#account = new MemoryAccount({
      memoryLimit: () => limitBytes,
      fatalLimit: () => (isLimited ? { bytes: limitBytes, roomBytes: () => this.roomBytes } : undefined),
      addressSpaceLeft: () => Infinity,
      mappableBytes: () => Infinity,
      machineMemory: () => limitBytes,
      availableBytes: () => this.availableBytes,
      freeSwapBytes: () => 0,
      collectGarbage: () => undefined,
      returnGarbage: () => undefined,
      // No measurement is used twice.
      now: () => (now += 1000),
    });
  }

  open(config: StoreConfig = {}): SingleNodeEngine {
    const engine = SingleNodeEngine.openSync(
      { dataDir: freshDirectory(), ballastBytes: 0, durability: 'os', ...config },
      {
        ...nodeEnvironment(),
        memory: this.#account,
        systemTime: () => 1_700_000_000_000 + this.laterMs,
        warn: (_message, code) => void this.warnings.push(code),
      },
    );
    onTestFinished(() => engine.close());
    return engine;
  }
}
