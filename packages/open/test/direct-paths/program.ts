/** A random program that uses `open` with concurrent callers, and all that it can observe. */
import { Buffer } from 'node:buffer';

import { randomOf, type Random } from '@htkv/development/damage';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { open, type Change, type Database } from '@htkv/open';
import { backendOf, type LocalStore } from '@htkv/store/internal';
import { vi, type MockInstance } from 'vitest';

import { Callers } from './callers.ts';
import {
  only,
  overlappingWrites,
  pausingCalls,
  READS,
  SEARCHING_WRITES,
  WRITES,
  type Calls,
} from './calls.ts';
import { sceneOf, storeOldNotes, type Scene } from './scene.ts';

/**
 * What a run is compared with. Without local commits, each call is still decided at once, so even races have the same winner.
 * Without a local store, calls take several steps, and a write also repeats unchanged index entries.
 */
export type General = 'without local commits' | 'without a local store';

export interface Run {
  readonly seed: string;
  readonly location: 'memory' | 'a directory';
  readonly general: General;
  readonly isDirect: boolean;
}

const STEPS = 250;
const STEP_MS = 15;
const OPTIONS = { ballastBytes: 0, durability: 'memory', memoryBudget: 2 ** 22 } as const;
const LAST_KEY = 'last';
const INDEX_MARK = '#/';

export async function runProgram(
  run: Run,
): Promise<{ observed: Record<string, unknown[]>; directCalls: number[] }> {
  using callers = new Callers();
  const warnings: unknown[] = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void warnings.push(String(warning)));
  const path = run.location === 'memory' ? ':memory:' : freshDirectory();
  await using db = await open(path, OPTIONS);
  // The first shares the store, and keeps it open. Other options make the second a guest.
  await using other = path === ':memory:' ? undefined : await open(path, OPTIONS);
  await using guest = other && (await open(path, { ...OPTIONS, guestCacheBytes: 2 ** 20 }));
  const engine = engineOf(db);
  const origin = engine.latestSequence();
  const local = backendOf(db.store).local()!;
  const spies = [vi.spyOn(local, 'commit'), vi.spyOn(local, 'takeRange')] as const;
  if (!run.isDirect) turnOff(run.general, spies[0], [db, guest]);
  else if (run.general === 'without a local store') hideWhileWaiting(db, local, callers);

  const hasRaces = run.general === 'without local commits';
  const watched = watchUntilLast(db);
  await storeOldNotes(db);
  const scene = await sceneOf(db);
  await scene.notes.page({ lt: 1 });
  const stage = { callers, scene, engine, hasRaces, guest: guest && (await sceneOf(guest)) };
  for (let step = 0; step < STEPS; step += 1) {
    await takeStep(randomOf(`${run.seed} ${step}`), stage);
    await callers.endStep();
    callers.pass(STEP_MS);
    // A guest reads only what is in the files.
    engine.commitSync([], { durability: 'os' });
  }
  await callers.finishAll(randomOf(run.seed));
  await db.put(LAST_KEY, 0, { durability: 'disk' });

  // The size of the log depends on when its commits were made.
  const { storedBytes: _, cachedBytes: __, ...stats } = await db.stats();
  const entries = await db.store.fullEntries().toArray();
  const changes = await watched;
  const versions = hasRaces ? changes.map(({ version }) => version) : undefined;
  const observed = {
    changes: changes
      .map((change) => Object.assign(change, { sequence: Number(change.sequence) - origin }))
      .map((change) => shown(change, versions))
      .filter(({ key }) => hasRaces || !key.includes(INDEX_MARK)),
    stored: entries.map(([key, entry]) => JSON.stringify(shown({ key, ...entry }, versions))).toSorted(),
    stats: [stats, await scene.jobs.counts(), hasRaces && engine.latestSequence() - origin],
    faults: await scene.users.verify(),
    // Other warnings come once in a process.
    warnings: warnings.filter((warning) => String(warning).includes('migrat')),
  };
  await closeDuringWrites(randomOf(run.seed), stage);
  // In the order of their ends, the first difference is the cause of the others.
  const results = callers.results.toSorted((one, other) => one.endedIn! - other.endedIn!);
  return {
    observed: { results, ...observed },
    directCalls: spies.map(({ mock }) => mock.results.filter(({ value }) => value !== undefined).length),
  };
}

interface Stage {
  readonly callers: Callers;
  readonly scene: Scene;
  readonly guest: Scene | undefined;
  readonly engine: SingleNodeEngine;
  /** Whether calls may overlap other than where one pauses. */
  readonly hasRaces: boolean;
}

function engineOf({ store }: Database): SingleNodeEngine {
  using reads = vi.spyOn(SingleNodeEngine.prototype, 'getEntry');
  void store.getEntry('any');
  return reads.mock.contexts[0] as SingleNodeEngine;
}

/**
 * With a local store, a write of a reserved key is decided after its wait, and without one before. Another caller may then win.
 * And only without one does a call queue behind another of its key, which is paused here after its wait.
 */
function hideWhileWaiting({ store }: Database, local: LocalStore, callers: Callers): void {
  const backend = backendOf(store);
  const free = backend.local.bind(backend);
  backend.local = () => (local.reservations!.isIdle && !callers.areWaiting ? free() : undefined);
}

function turnOff(
  general: General,
  commit: MockInstance<LocalStore['commit']>,
  handles: readonly (Database | undefined)[],
): void {
  if (general === 'without local commits') commit.mockReturnValue(undefined);
  else
    for (const db of handles)
      if (db !== undefined)
        Object.assign(backendOf(db.store), { local: () => undefined, reader: () => undefined });
}

async function takeStep(random: Random, stage: Stage): Promise<void> {
  const { callers, scene, guest, hasRaces } = stage;
  const { interruptions } = scene;
  const choice = random.below(100);
  if (choice < 7 * callers.paused) return callers.resumeOne(random);
  // Calls that start together keep their order only while none of them has to wait.
  const mayOverlap =
    hasRaces && !callers.areWaiting && backendOf(scene.db.store).local()?.reservations!.isIdle === true;
  const kind = random.below(mayOverlap ? 30 : 22);
  if (kind < 8) void start(WRITES, random, stage);
  else if (kind < 12) void start(READS, random, stage);
  else if (kind < 16) void start(pausingCalls(callers, hasRaces), random, stage);
  else if (kind < 17) callers.pass(random.pick([1, 60, 300, 600]));
  else if (kind < 18) void start(SEARCHING_WRITES, random, stage);
  // A read of the same handle may wait for a write that pauses.
  else if (kind < 21 && guest === undefined) void start(READS, random, stage);
  else if (kind < 21) for (let count = 0; count < 3; count += 1) await start(READS, random, stage, guest);
  else if (kind < 22) await writeDurably(random, stage);
  else if (kind < 25)
    for (let count = 0; count < 4; count += 1)
      void start(random.pick([WRITES, WRITES, READS]), random, stage);
  else if (kind < 27 && guest === undefined) {
    // The second write is made, or the time passes, between the reads of the first and its commit. Beside a guest, only the
    // general path would then be refused, and get a turn.
    const [first, second] = overlappingWrites(random);
    interruptions.inIndex = random.pick([() => void start(second, random, stage), () => callers.pass(600)]);
    void start(first, random, stage);
    interruptions.inIndex = undefined;
  } else if (kind < 28) {
    void start(SEARCHING_WRITES, random, stage);
    void start({ ...SEARCHING_WRITES, ...only(WRITES, /note/) }, random, stage);
  } else {
    const call = WRITES['update a user']!(random);
    void callers.start('update with a slow schema', (pause) => {
      interruptions.inSchema = pause;
      const update = call(scene, pause);
      interruptions.inSchema = undefined;
      return update;
    });
  }
}

function start(calls: Calls, random: Random, stage: Stage, scene: Scene = stage.scene): Promise<void> {
  const [name, make] = random.pick(Object.entries(calls));
  const call = make(randomOf(String(random.below(2 ** 32))));
  return stage.callers.start(name, (pause) => call(scene, pause));
}

/** One of each route to a commit. */
function durableWrites({ db, users }: Scene): (() => Promise<unknown>)[] {
  const options = { durability: 'os' } as const;
  const user = { id: 'durable', email: 'durable', group: 0, tags: [], visits: 0 };
  return [
    () => db.put('durable', 1, options),
    () => db.putMany([['durable', 2]], options),
    () => db.update('durable', () => 3, options),
    () => users.put(user, options),
    () => users.delete(user.id, options),
    () => db.transaction((tx) => tx.put('durable', 4), options),
  ];
}

async function writeDurably(random: Random, { callers, scene, engine }: Stage): Promise<void> {
  const write = random.pick(durableWrites(scene));
  // A caller that pauses could hold it back.
  if (callers.paused > 0 || callers.areWaiting) return;
  await callers.start('write durably', async () => [
    await write(),
    engine.parts.store.progress.writtenSequence === engine.latestSequence(),
  ]);
}

/** `close()` waits for the writes that have begun, and refuses later calls. */
async function closeDuringWrites(random: Random, stage: Stage): Promise<void> {
  const { callers, scene } = stage;
  let hasEnded = false;
  void scene.db.put('durable', 5, { durability: 'disk' }).then(() => (hasEnded = true));
  await callers.start('close', () => scene.db.close().then(() => hasEnded));
  for (const [name, make] of Object.entries({ ...READS, ...WRITES }))
    await callers.start(`${name} after close`, (pause) => make(random)(scene, pause));
}

async function watchUntilLast(db: Database): Promise<Change<unknown>[]> {
  const changes: Change<unknown>[] = [];
  for await (const change of db.store.watch()) {
    changes.push(change);
    if (textOf(change.key).endsWith(`${LAST_KEY}\0`)) break;
  }
  return changes;
}

interface Written {
  readonly key: Uint8Array;
  readonly value?: Uint8Array;
  readonly version: number;
  readonly expiresAt?: number | undefined;
}

/** A refused write may use up versions, so a version is shown as its rank among all `versions`. */
function shown(written: Written, versions: readonly number[] | undefined): { key: string } {
  const { key, value, expiresAt, version, ...others } = written;
  const exact = versions && { ...others, version: versions.indexOf(version) };
  return { ...exact, key: textOf(key), ...(value && { value: textOf(value), expiresAt }) };
}

/** The stamps in the keys of a queue are random. */
function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes)
    .toString('latin1')
    .replaceAll(/[\da-f]{32}/g, '*');
}
