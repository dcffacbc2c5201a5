/** The events of the simulation, and what has to hold after them. */
import assert from 'node:assert/strict';

import { AT_MEMORY } from '@htkv/development/durability';
import { continuousBackup, listBackups, type ContinuousBackup, type RestorePoint } from '@htkv/backup';
import { noteCoverage } from '@htkv/development/long-run';
import { collection } from '@htkv/documents';
import type { SingleNodeEngine } from '@htkv/engine';
import { errorCode } from '@htkv/state';
import { SeededRandom } from '@htkv/storage/testing';
import { RECEIPT_KEYS } from '@htkv/store/internal';

import { catalogOf, type Catalog } from '../../src/bucket/catalog.ts';
import { parseName } from '../../src/format/names.ts';
import { runRestore } from '../../src/restore/restore-run.ts';
import { standingOf, type Standing } from '../../src/startup/standing.ts';
import { lineageOf, Model, type ModelCommit } from './model.ts';
import { SimulatedMachine, turns, type Surroundings } from './simulated-machine.ts';

interface Store {
  machine: SimulatedMachine;
  engine: SingleNodeEngine;
  backup: ContinuousBackup | undefined;
  keepMs: number;
  /** Since when history may be lost with good reason; undefined if none may. */
  mayGapSince: number | undefined;
  /** What the last flush has promised. */
  promise: Promised | undefined;
}

/** A flush has resolved: `commit` can be restored from `line`, and so can its ancestors since the time `since`. */
interface Promised {
  readonly commit: ModelCommit;
  readonly line: string;
  readonly since: number;
  readonly at: number;
  readonly keepMs: number;
}

type Event = readonly [weight: number, name: string, run: (store: Store) => unknown];

const HOUR_MS = 3_600_000;

export class World implements Surroundings {
  readonly random: SeededRandom;
  readonly objects: Map<string, Uint8Array> = new Map();
  readonly late: Surroundings['late'] = [];
  now: number = Date.UTC(2026, 5);
  readonly log: string[] = [];
  readonly #model = new Model();
  readonly #keepMs: number;
  readonly #masterKey: Uint8Array | undefined;
  readonly #stores: Store[] = [];
  readonly #promises: Promised[] = [];
  readonly #gaps: (readonly [from: number, to: number])[] = [];
  readonly #unexpected: Error[] = [];
  #highestVersion = 0;
  /** Whether two stores may have continued one state. */
  #mayHaveForked = false;
  /** The conflicts that were reported, while an overlap is expected to cause one. */
  #conflicts: Error[] | undefined;
  /** The machine of a restore during which time passes. */
  #restoring: SimulatedMachine | undefined;
  readonly #prune: boolean;

  constructor(seed: string) {
    this.random = new SeededRandom(seed);
    this.#keepMs = this.random.pick([2, 7 * 24]) * HOUR_MS;
    this.#masterKey = this.random.chance(0.5) ? this.random.bytes(32) : undefined;
    this.#prune = this.random.chance(0.5);
    this.#add(new SimulatedMachine(this));
  }

  async run(steps: number): Promise<void> {
    const { random } = this;
    const events: Event[] = [
      [20, 'write', (store) => this.#write(store, random.between(1, 30))],
      [14, 'flush', (store) => this.#flush(store)],
      [4, 'busy minutes', (store) => this.#busy(store, 45, 10_000)],
      [4, 'days', (store) => this.#busy(store, 6, this.#keepMs / 3)],
      [10, 'time', () => this.#pass(random.pick([1000, 1000, 70_000, HOUR_MS, 100 * HOUR_MS]))],
      [6, 'bucket', (store) => (store.machine.faultShare = random.pick([0, 0, 0, 0.05, 0.3, 1]))],
      [7, 'crash', (store) => this.#crash(store)],
      [3, 'stop', (store) => this.#stop(store)],
      [5, 'compact', (store) => store.engine.runCompactionNow()],
      [2, 'lose history', (store) => this.#loseHistory(store)],
      [1, 'copy', (store) => this.#copy(store)],
      [2, 'lose the machine', (store) => this.#loseMachine(store)],
      [4, 'deploy', (store) => this.#deploy(store)],
      [2, 'overlap', (store) => this.#overlap(store)],
      [2, 'failed rollout', (store) => this.#failRollout(store)],
      [5, 'return', (store) => this.#return(store)],
      [1, 'clock step', (store) => this.#stepClock(store)],
      [3, 'listing', (store) => this.#misList(store)],
      [10, 'restore', () => this.#checkSomeTime()],
      [2, 'restore beside upkeep', (store) => this.#checkBesideUpkeep(store)],
    ];
    const weighted = events.flatMap((event) => Array.from({ length: event[0] }, () => event));
    for (let step = 0; step < steps; step += 1) {
      const [, name, run] = random.pick(weighted);
      const index = random.below(this.#stores.length);
      this.log.push(`${name} ${index}`);
      await run(this.#stores[index]!);
      assert.deepEqual(this.#unexpected, []);
    }
    await this.#finish();
  }

  #add(machine: SimulatedMachine): Store {
    const store = {
      machine,
      engine: machine.open(),
      backup: undefined,
      keepMs: this.#keepMs,
      mayGapSince: undefined,
      promise: undefined,
    };
    this.#stores.push(store);
    return store;
  }

  async #pass(milliseconds: number): Promise<void> {
    // No request is under way for minutes.
    while (this.late.length > 0 && (milliseconds > 5000 || this.random.chance(0.2))) {
      const [name, bytes] = this.late.shift()!;
      if (!this.objects.has(name)) this.objects.set(name, bytes);
    }
    if (this.#restoring === undefined) this.now += milliseconds;
    else await this.#restoring.runFor(milliseconds);
    for (const { machine } of this.#stores) machine.runTimers();
    await turns(this.random.below(6));
  }

  async #write(store: Store, commits: number): Promise<void> {
    for (let count = 0; count < commits && !store.machine.isDead; count += 1) {
      this.now += 1;
      this.#highestVersion = Math.max(
        this.#highestVersion,
        this.#model.write(store.engine, this.random, this.now),
      );
      await this.#pass(this.random.pick([1, 1, 300]));
    }
  }

  async #busy(store: Store, rounds: number, pauseMs: number): Promise<void> {
    for (let round = 0; round < rounds && !store.machine.isDead; round += 1) {
      await this.#write(store, 1);
      await this.#flush(store);
      await this.#pass(pauseMs);
    }
  }

  /** Starts the backup if it does not run. False if a fault was in the way. */
  async #flush(store: Store): Promise<boolean> {
    const { machine, engine } = store;
    const commit = this.#model.headOf(engine);
    const onFailure = (error: Error): void => {
      if (errorCode(error) === 'BACKUP_AMBIGUOUS' && this.#conflicts !== undefined)
        return void this.#conflicts.push(error);
      const isGap = errorCode(error) === 'BACKUP_GAP' && store.mayGapSince !== undefined;
      // Another store may change the line between the pages of a listing.
      const isRace = errorCode(error) === 'BACKUP_DAMAGED' && this.#mayHaveForked;
      const isRival = errorCode(error) === 'BACKUP_AMBIGUOUS' && this.#mayHaveForked;
      if (isRace || isRival) noteCoverage('failures excused by a possible fork', 1);
      if (!machine.isDead && !isGap && !isRace && !isRival && errorCode(error) !== 'TIERING_UNAVAILABLE')
        this.#unexpected.push(error);
    };
    try {
      store.backup ??= await continuousBackup(engine, {
        to: machine,
        keepMs: store.keepMs,
        prune: this.#prune && !this.#mayHaveForked,
        masterKey: this.#masterKey,
        onFailure,
      });
      await store.backup.flush();
    } catch (error) {
      if (errorCode(error) !== 'TIERING_UNAVAILABLE' && !machine.isDead) throw error;
      return false;
    }
    if (machine.isDead) return false;
    const line = store.backup.stats().line!;
    if (!skips('line checks', this.#mayHaveForked)) assert.equal(line, store.promise?.line ?? line);
    const since = store.promise?.line === line ? store.promise.since : this.now;
    store.promise = { commit, line, since, at: this.now, keepMs: store.keepMs };
    this.#promises.push(store.promise);
    if (store.mayGapSince !== undefined) this.#gaps.push([store.mayGapSince, this.now]);
    store.mayGapSince = undefined;
    return true;
  }

  async #flushSurely(store: Store): Promise<Promised> {
    store.machine.faultShare = 0;
    store.machine.refusesParts = false;
    // A snapshot may have failed just before.
    assert.ok((await this.#flush(store)) || (await this.#flush(store)));
    return store.promise!;
  }

  /** The power fails during one of the next requests. */
  async #crash(store: Store): Promise<void> {
    const { machine } = store;
    let requests = this.random.pick([0, 0, 1, 2, 3, 10, 60]);
    machine.onRequest = () => requests-- === 0 && machine.die();
    await this.#busy(store, this.random.pick([0, 2, 30]), this.random.pick([1, 130_000]));
    await this.#kill(store);
    store.machine = new SimulatedMachine(this, machine.copyOfDisk());
    store.engine = store.machine.open();
    if (!this.#mayHaveForked) assert.equal(this.#standingOf(store.engine), 'current');
  }

  async #kill(store: Store): Promise<void> {
    store.machine.die();
    store.backup = undefined;
    await store.engine.close();
  }

  async #stop(store: Store): Promise<void> {
    await this.#flushSurely(store);
    await store.backup!.close();
    store.backup = undefined;
  }

  async #loseHistory(store: Store): Promise<void> {
    store.mayGapSince ??= store.promise?.commit.time ?? 0;
    store.machine.faultShare = 1;
    await this.#write(store, 5);
    await store.engine.runCompactionNow({ whole: true });
    if (this.random.chance(0.3)) return;
    const { line, commit } = await this.#flushSurely(store);
    await this.#expectRestored(line, commit);
  }

  /** A snapshot of the volume runs beside the original, and may keep less. */
  async #copy(store: Store): Promise<void> {
    if (skips('copies', this.#stores.length > 1 || store.promise === undefined)) return;
    this.#mayHaveForked = true;
    const copy = this.#add(new SimulatedMachine(this, store.machine.copyOfDisk()));
    copy.mayGapSince = store.mayGapSince;
    copy.keepMs = this.random.pick([this.#keepMs, HOUR_MS]);
  }

  /** All stores are lost. One is restored, perhaps to an earlier time, and the next restore follows it. */
  async #loseMachine({ promise }: Store): Promise<void> {
    if (skips('lost machines', promise === undefined)) return;
    for (const store of this.#stores.splice(0)) {
      if (store.mayGapSince !== undefined) this.#gaps.push([store.mayGapSince, this.now]);
      await this.#kill(store);
    }
    await this.#pass(10_000);
    const lines = await listBackups({ from: new SimulatedMachine(this) });
    // A store that is restored from after a clock step inherits the wrong time.
    const { line, ranges } = this.random.pick(
      lines.filter((each) => +(each.ranges.at(-1)?.to ?? Infinity) <= this.now),
    );
    const store = await this.#successor({
      line,
      at: this.random.chance(0.5) ? undefined : this.random.pick(ranges).from,
    });
    await this.#write(store, 1);
    const { commit } = await this.#flushSurely(store);
    assert.equal((await this.#restore({})).id, commit.id);
  }

  /** Stores without a volume follow each other. Some are killed before they have a snapshot of their own. */
  async #deploy(first: Store): Promise<void> {
    if (skips('deploys', this.#mayHaveForked)) return;
    await this.#flushSurely(first);
    for (let [store, left] = [first, this.random.between(1, 4)]; left > 0; left -= 1) {
      await this.#retire(store);
      const next = await this.#successor({});
      assert.equal(this.#model.headOf(next.engine), store.promise!.commit);
      store = next;
      store.machine.refusesParts = this.random.chance(0.6);
      await this.#write(store, this.random.below(3));
      if (this.random.chance(0.3)) await store.engine.runCompactionNow();
      assert.ok(await this.#flush(store), 'a restored store needs no snapshot to ship');
      await this.#busy(store, this.random.below(4), this.random.pick([1000, this.#keepMs]));
    }
  }

  /** The old store writes after its successor was restored. That is reported, and a restore that chooses one of them ends it. */
  async #overlap(old: Store): Promise<void> {
    if (skips('overlaps', this.#mayHaveForked)) return;
    await this.#flushSurely(old);
    this.#conflicts = [];
    const next = await this.#successor({});
    for (const store of this.random.chance(0.5) ? [old, next] : [next, old]) await this.#busy(store, 1, 1);
    await this.#retire(old);
    await this.#flushSurely(next);
    assert.ok(this.#conflicts.length > 0 && next.backup!.stats().failure?.code === 'BACKUP_AMBIGUOUS');
    await assert.rejects(this.#restore({}), { code: 'BACKUP_AMBIGUOUS' });
    await this.#retire(next);
    this.#conflicts = undefined;
    const { line, commit } = this.random.pick([old, next]).promise!;
    await this.#flushSurely(await this.#successor({ line }));
    assert.equal(await this.#restore({}), commit);
  }

  /** A successor starts, changes no data and is lost, while the old store continues. That needs no operator. */
  async #failRollout(old: Store): Promise<void> {
    if (skips('failed rollouts', this.#mayHaveForked)) return;
    await this.#flushSurely(old);
    const next = await this.#successor({});
    next.machine.refusesParts = this.random.chance(0.5);
    assert.ok(await this.#flush(next));
    if (this.random.chance(0.5)) await collection(next.engine, 'notes', { indexes: { tag: String } });
    if (this.random.chance(0.5)) await next.engine.system(RECEIPT_KEYS.system).put('guest', '');
    assert.ok(await this.#flush(next));
    await this.#retire(next);
    await this.#write(old, 1);
    const { commit } = await this.#flushSurely(old);
    assert.equal(await this.#restore({}), commit);
  }

  /**
   * A service moves to another host, perhaps to an earlier time, and back. The first disk is served only if it lacks nothing.
   */
  async #return(first: Store): Promise<void> {
    if (skips('returns', this.#mayHaveForked)) return;
    await this.#flushSurely(first);
    await this.#write(first, this.random.below(4));
    await this.#flushSurely(first);
    if (this.random.chance(0.5)) await this.#stop(first);
    if (this.random.chance(0.3)) this.#model.write(first.engine, this.random, (this.now += 1));
    await this.#retire(first);
    const at = this.random.chance(0.5) ? this.#someTime(first.promise!)?.at : undefined;
    const next = await this.#successor({ at });
    await this.#write(next, this.random.below(3));
    await (this.random.chance(0.7) ? this.#stop(next) : this.#flushSurely(next));
    if (this.random.chance(0.5)) await this.#pass(this.#keepMs * 2);
    const { commit: latest } = next.promise!;
    await this.#retire(next);

    const store = this.#add(new SimulatedMachine(this, first.machine.copyOfDisk()));
    const [own, standing] = [this.#model.headOf(store.engine), this.#standingOf(store.engine)];
    const isCurrent = standing === 'current';
    if (at === undefined) assert.equal(isCurrent, lineageOf(own).includes(latest));
    if (!isCurrent) await this.#retire(store);
    const served = isCurrent ? store : await this.#successor({});
    await this.#write(served, 1);
    const { commit } = await this.#flushSurely(served);
    assert.ok(lineageOf(commit).includes(latest));
    assert.equal(await this.#restore({}), commit);
  }

  #standingOf(engine: SingleNodeEngine): Standing {
    return standingOf(engine, this.#catalog());
  }

  #catalog(): Catalog {
    return catalogOf([...this.objects.keys()].sort().map((name) => [name, 1]));
  }

  /** The clock is a year ahead for some minutes, and is then reset. Whatever was promised before must stay. */
  async #stepClock(store: Store): Promise<void> {
    if (skips('clock steps', this.#mayHaveForked)) return;
    const { machine, engine } = store;
    // The wrong time would expire entries that the model keeps.
    this.#model.write(engine, this.random, (this.now += 1), { clears: true });
    const { line, commit } = await this.#flushSurely(store);
    machine.clockStepMs = 365 * 24 * HOUR_MS;
    for (let round = 0; round < 4; round += 1) {
      engine.putSync('during the step', '', AT_MEMORY);
      await store.backup!.flush();
      await this.#pass(130_000);
    }
    await this.#stop(store);
    this.#promises.pop();
    machine.clockStepMs = 0;
    await engine.resetClock();
    this.#gaps.push([commit.time + 1, this.now]);
    await assert.rejects(this.#restore({ line, at: this.now - 1 }), { code: 'BACKUP_OUT_OF_RANGE' });
    store.promise = undefined;
    await this.#flushSurely(store);
    assert.equal(await this.#restore({}), commit);
    const yearsLater = Object.assign(new SimulatedMachine(this), { clockStepMs: 1000 * 24 * HOUR_MS });
    await assert.rejects(this.#restore({ line, at: this.now - 1 }, yearsLater), {
      code: 'BACKUP_OUT_OF_RANGE',
    });
    for (let check = 0; check < 3; check += 1) await this.#checkSomeTime();
  }

  /** A flush may fail, but it ends, and the store stays on its timeline. */
  async #misList(store: Store): Promise<void> {
    const { machine } = store;
    await this.#write(store, 1);
    const { line } = await this.#flushSurely(store);
    machine.listingFault = this.random.pick(['repeats', 'stuck', undefined]);
    const last = [...this.objects.keys()]
      .filter((name) => parseName(name)?.line === line)
      .sort()
      .at(-1);
    if (machine.listingFault === undefined && !this.#mayHaveForked && last?.endsWith('.changes') === true)
      machine.unlisted = last;
    await this.#pass(130_000);
    await this.#busy(store, 1, 1);
    [machine.listingFault, machine.unlisted] = [undefined, undefined];
    await this.#flushSurely(store);
  }

  async #retire(store: Store): Promise<void> {
    this.#stores.splice(this.#stores.indexOf(store), 1);
    await this.#kill(store);
    await this.#pass(10_000);
  }

  async #successor(point: Partial<RestorePoint>): Promise<Store> {
    const machine = new SimulatedMachine(this);
    await this.#restoreOn(machine, point);
    const store = this.#add(machine);
    assert.ok(store.engine.latestVersion() > this.#highestVersion, 'no version is given out again');
    return store;
  }

  async #restoreOn(machine: SimulatedMachine, point: Partial<RestorePoint>): Promise<void> {
    const fresh = (): typeof machine.config => {
      machine.wipe();
      return machine.config;
    };
    await runRestore(
      { from: machine, masterKey: this.#masterKey, ...point },
      { fresh, environment: machine.environment },
    );
  }

  /** The commit that a restore has, once all its entries are compared with the model. */
  async #restore(
    point: { at?: number; line?: string },
    machine = new SimulatedMachine(this),
  ): Promise<ModelCommit> {
    await this.#restoreOn(machine, point);
    const now = point.at ?? this.now;
    await using engine = machine.open({ clock: () => now });
    return this.#model.check(engine, now);
  }

  /** A time at which `commit` of a promise was the last one. */
  #someTime(promise: Promised): { readonly commit: ModelCommit; readonly at: number } | undefined {
    const from = Math.max(promise.since, this.now - promise.keepMs);
    if (from > promise.at) return undefined;
    const lineage = lineageOf(promise.commit);
    const edges = lineage.flatMap(({ time }) => [time, time - 1]).filter((time) => time >= from);
    const at = this.random.pick([
      ...edges,
      from,
      from + Math.floor(this.random.next() * (promise.at - from)),
    ]);
    const gaps = [
      ...this.#gaps,
      ...this.#stores.map(({ mayGapSince = Infinity }) => [mayGapSince, Infinity] as const),
    ];
    if (gaps.some(([begin, end]) => begin <= at && at < end)) return undefined;
    return { commit: lineage.find(({ time }) => time <= at)!, at };
  }

  async #checkSomeTime(): Promise<void> {
    const recent = this.#promises.filter(({ at }) => at >= this.now - this.#keepMs);
    const promise = recent.length === 0 ? undefined : this.random.pick(recent);
    const time = promise && this.#someTime(promise);
    if (!skips('restores', time === undefined))
      await this.#expectRestored(promise!.line, time!.commit, time!.at);
  }

  /** Some branch of the line has `commit` at the time `at`, or without a time at least that. */
  async #expectRestored(line: string, commit: ModelCommit, at?: number): Promise<void> {
    const listed = skips('checks for a single branch', this.#mayHaveForked)
      ? await listBackups({ from: new SimulatedMachine(this) })
      : [{ line }];
    const branches = listed.filter((each) => each.line.startsWith(line));
    const results: (number | string)[] = [];
    for (const branch of branches) {
      try {
        const found = await this.#restore({ line: branch.line, ...(at !== undefined && { at }) });
        // A copy may have gone on from there.
        const mayBeLater = at === undefined || (this.#mayHaveForked && found.time <= at);
        if (found === commit || (mayBeLater && lineageOf(found).includes(commit))) return;
        results.push(found.id);
      } catch (error) {
        if (errorCode(error)?.startsWith('BACKUP_') !== true) throw error;
        results.push((error as Error).message);
      }
    }
    assert.fail(`expected commit ${commit.id} of ${line} at ${at}, got ${results.join('; ')}`);
  }

  /** While a restore waits for an object, the writer goes on for hours, merges and prunes. */
  async #checkBesideUpkeep(store: Store): Promise<void> {
    const promise = await this.#flushSurely(store);
    const time = this.#someTime(promise);
    if (skips('restores during upkeep', time === undefined || this.#mayHaveForked)) return;
    const machine = new SimulatedMachine(this);
    this.#restoring = machine;
    let reads = this.random.below(6);
    let writing: Promise<void> | undefined;
    machine.onRequest = async (name) => {
      if (name.startsWith(promise.line) && reads-- === 0)
        await (writing = this.#busy(store, 40, this.random.pick([10_000, HOUR_MS / 4])));
    };
    assert.equal((await this.#restore({ line: promise.line, at: time!.at }, machine)).id, time!.commit.id);
    // The restore does not wait for an object that it has read ahead and does not need.
    [machine.onRequest, this.#restoring] = [undefined, undefined];
    if (!skips('overlaps with upkeep', writing === undefined)) await writing;
  }

  async #finish(): Promise<void> {
    const stores = this.#stores;
    for (const store of stores) await this.#flushSurely(store);
    // Once each store has listed the bucket, none changes its line any more.
    for (const pauseMs of [130_000, 130_000, 1, 1]) {
      await this.#pass(pauseMs);
      for (const store of stores) await this.#busy(store, 1, 1);
    }
    if (stores.length > 1) await assert.rejects(this.#restore({}), { code: 'BACKUP_AMBIGUOUS' });
    await this.#pass(1000 * HOUR_MS);
    for (const store of stores) {
      await this.#expectRestored(store.promise!.line, store.promise!.commit);
      // A restore that was cut off would keep the line from being pruned, for a day.
      for (let round = 0; round < 8; round += 1) {
        await this.#busy(store, 1, this.#keepMs / 3);
        // Simulated hours take a few turns, so the deletions of one upkeep could outlast all rounds.
        assert(store.backup === undefined || 'runningUpkeep' in store.backup);
        await store.backup?.runningUpkeep;
      }
      await this.#stop(store);
      await this.#busy(store, 1, 1);
      await this.#stop(store);
      const own = (await listBackups({ from: store.machine })).find(
        ({ line }) => line === store.promise!.line,
      )!;
      assert.ok(own.missing.length === 0 && own.objects < 40, `left after pruning: ${JSON.stringify(own)}`);
      await store.engine.close();
    }
    assert.deepEqual(this.#unexpected, []);
  }
}

/** Returns `isSkipped`, and counts the case for the summary of the long run. */
function skips(cases: string, isSkipped: boolean): boolean {
  noteCoverage(`${cases} skipped`, Number(isSkipped), 1);
  return isSkipped;
}
