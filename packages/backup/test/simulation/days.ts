/** Stores that ship to one bucket, on a clock that a test moves by hours and days. */
import { continuousBackup, type ContinuousBackup } from '@htkv/backup';
import type { SingleNodeEngine } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';

import { SimulatedMachine, type Surroundings } from './simulated-machine.ts';

export const HOUR_MS = 3_600_000;
export const DAY_MS: number = 24 * HOUR_MS;

interface Running {
  readonly machine: SimulatedMachine;
  readonly engine: SingleNodeEngine;
  readonly backup: ContinuousBackup;
}

export class Days implements Surroundings, AsyncDisposable {
  readonly random: SeededRandom = new SeededRandom('idle');
  readonly objects: Map<string, Uint8Array> = new Map();
  readonly late: Surroundings['late'] = [];
  readonly from: SimulatedMachine = new SimulatedMachine(this);
  readonly failures: Error[] = [];
  now: number = Date.UTC(2026, 5);
  readonly #stores: Running[] = [];

  async start(keepMs: number, machine: SimulatedMachine = new SimulatedMachine(this)): Promise<Running> {
    const engine = machine.open();
    const onFailure = (error: Error): void => void this.failures.push(error);
    const backup = await continuousBackup(engine, { to: machine, keepMs, onFailure });
    const store = { machine, engine, backup };
    this.#stores.push(store);
    await this.write(store);
    return store;
  }

  /** The power of a store fails. Returns a new machine with its disk. */
  crash(store: Running): SimulatedMachine {
    this.#stores.splice(this.#stores.indexOf(store), 1);
    store.machine.die();
    return new SimulatedMachine(this, store.machine.copyOfDisk());
  }

  /** Adds an entry, so the number of entries tells the states apart. */
  async write({ engine, backup }: Running): Promise<void> {
    this.now += 1000;
    await engine.put(String(this.now), '');
    await backup.flush();
  }

  /** Each store runs one round, as at any interval. */
  async pass(milliseconds: number): Promise<void> {
    this.now += milliseconds;
    for (const { backup } of this.#stores) await backup.flush();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { backup, engine } of this.#stores) {
      await backup.close();
      await engine.close();
    }
  }
}
