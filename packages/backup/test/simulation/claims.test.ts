/** Proves, on simulated clocks, that one store at a time ships to a location. */
import { continuousBackup, verifyBackup, type ContinuousBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { forSeeds } from '@htkv/development/trials';
import type { SingleNodeEngine } from '@htkv/engine';
import { errorCode } from '@htkv/state';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { Bucket } from '../../src/bucket/open-bucket.ts';
import { runRestore } from '../../src/restore/restore-run.ts';
import { Claim, holderOf } from '../../src/ship/claim.ts';
import { takeOverLocation } from '../../src/ship/take-location.ts';
import { standingOf } from '../../src/startup/standing.ts';
import { DAY_MS, Days } from './days.ts';
import { SimulatedMachine, turns } from './simulated-machine.ts';

const IN_USE = { code: 'BACKUP_IN_USE' };

interface Host {
  readonly machine: SimulatedMachine;
  readonly dataDir: string;
  readonly engine: SingleNodeEngine;
}

/** Machines whose timers run, unless they are paused. */
class Hosts extends Days {
  readonly running = new Set<SimulatedMachine>();

  /** A new store, or one that is restored. The directory only gives it an identity: its files are in memory. */
  async add(
    isRestored: boolean,
    machine = new SimulatedMachine(this),
    dataDir = freshDirectory(),
  ): Promise<Host> {
    this.running.add(machine);
    const config = { ...machine.config, dataDir };
    if (isRestored)
      await runRestore({ from: machine }, { fresh: () => config, environment: machine.environment });
    return { machine, dataDir, engine: machine.open(config) };
  }

  async ship({ machine, engine }: Host, key?: string): Promise<ContinuousBackup> {
    const backup = await this.during(continuousBackup(engine, { to: machine, onFailure: () => undefined }));
    if (key !== undefined) await engine.put(key, '');
    await backup.flush();
    return backup;
  }

  async step(): Promise<void> {
    this.now += 500;
    for (const machine of this.running) machine.runTimers();
    await turns(8);
  }

  async during<Result>(work: Promise<Result>): Promise<Result> {
    const done = work.then(
      () => true,
      () => true,
    );
    while (!(await Promise.race([done, turns(20)]))) await this.step();
    return work;
  }

  async standing({ engine }: Host): Promise<string> {
    return standingOf(engine, await new Bucket(this.from, [], false).catalog());
  }
}

test('no two stores hold a location at once, whatever their clocks, pauses and failed requests', async () => {
  await forSeeds('claims', 20, async (seed) => {
    const [random, hosts] = [new SeededRandom(seed), new Hosts()];
    const start = (holder: number): { machine: SimulatedMachine; claim: Claim; isBusy: boolean } => {
      const machine = new SimulatedMachine(hosts);
      machine.clockStepMs = random.between(-2, 2) * DAY_MS;
      const replace = async (name: string, bytes: Uint8Array): Promise<void> => {
        await machine.list('~');
        hosts.objects.set(name, bytes);
      };
      const bucket = new Bucket(Object.assign(machine, { replace }), [], false);
      const claimant = { holder: holderOf(String(holder)), environment: machine.environment };
      hosts.running.add(machine);
      return { machine, claim: new Claim(bucket, claimant, random.pick([1, 400])), isBusy: false };
    };
    const stores = [0, 1, 2].map(start);
    let heldSteps = 0;
    for (let step = 0; step < 300; step += 1) {
      for (const [index, store] of stores.entries()) {
        const { machine, claim } = store;
        if (!claim.isHeld && !store.isBusy && random.chance(0.5)) {
          store.isBusy = true;
          void claim
            .acquire()
            .catch((error: unknown) => expect(errorCode(error)).toMatch(/IN_USE|UNAVAILABLE/))
            .finally(() => (store.isBusy = false));
        }
        if (random.chance(0.05)) machine.faultShare = random.pick([0, 0, 0, 0.3, 1]);
        if (random.chance(0.04) && !hosts.running.delete(machine)) hosts.running.add(machine);
        if (random.chance(0.02)) void claim.release();
        if (!random.chance(0.01)) continue;
        machine.die();
        stores[index] = start(random.chance(0.5) ? index : index + 3 * (step + 1));
      }
      await hosts.step();
      const holders = stores.filter(({ claim }) => claim.isHeld).length;
      expect(holders).toBeLessThan(2);
      heldSteps += holders;
    }
    expect(heldSteps).toBeGreaterThan(0);
  });
});

test('a copy is refused beside a running store, which resumes at once after a kill', async () => {
  const hosts = new Hosts();
  const first = await hosts.add(false);
  await hosts.ship(first, 'a');
  await expect(hosts.ship(await hosts.add(true))).rejects.toMatchObject(IN_USE);
  first.machine.die();
  const { machine, engine } = await hosts.add(
    false,
    new SimulatedMachine(hosts, first.machine.copyOfDisk()),
    first.dataDir,
  );
  // No time passes.
  await (await continuousBackup(engine, { to: machine })).close();
  expect([...hosts.objects.keys()].filter((name) => name.startsWith('shipping-'))).toEqual([]);
});

test.for(['killed', 'paused', 'cut off'])('a new machine waits out a holder that is %s', async (fate) => {
  const hosts = new Hosts();
  const old = await hosts.add(false);
  const oldBackup = await hosts.ship(old, 'a');
  if (fate === 'cut off') old.machine.faultShare = 1;
  else hosts.running.delete(old.machine);
  const backup = await hosts.ship(await hosts.add(true), 'b');
  if (fate === 'paused') {
    hosts.running.add(old.machine);
    await expect(hosts.during(oldBackup.flush())).rejects.toMatchObject(IN_USE);
  }
  await hosts.during(backup.close());
  expect(await verifyBackup({ from: hosts.from })).toMatchObject({ entries: 2 });
  expect(await hosts.standing(old)).toBe('outdated');
});

test('a store that loses its location to a take-over never ships again', async () => {
  const hosts = new Hosts();
  const production = await hosts.add(false);
  await (await hosts.ship(production, 'a')).close();
  const staging = await hosts.add(true);
  const backup = await hosts.ship(staging, 'b');
  const taking = takeOverLocation({ from: production.machine }, production.engine);
  expect(await hosts.during(taking)).toMatchObject({ stopped: 1 });
  await staging.engine.put('c', '');
  await expect(hosts.during(backup.flush())).rejects.toThrow('was taken over');
  expect(await verifyBackup({ from: hosts.from })).toMatchObject({ entries: 1 });
  expect([await hosts.standing(production), await hosts.standing(staging)]).toEqual(['current', 'outdated']);
});
