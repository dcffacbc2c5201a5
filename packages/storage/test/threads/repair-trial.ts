/**
 * One trial of repair: a thread dies in the middle of a script, perhaps another one in the middle of the repair, and
 * the survivors are asked for everything that has to be true then.
 */
import { chooseSome } from '@htkv/development/trials';
import { CodedError, errorCode, utf8 } from '@htkv/base';
import type { LogStore, StoreSnapshot } from '@htkv/storage/internal';
import { FaultyFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect } from 'vitest';

import { crc32 } from '../../src/base/crc32.ts';
import { withTrialStore } from '../trial-store.ts';
import { DyingThread } from './dying-thread.ts';
import { remove, set, type RepairScript } from './repair-scripts.ts';
import { SharedStoreTemplate, type Joined, type SharedStore } from './shared-store.ts';

/** A moment between the expiry times of the scripts. */
const NOW = 500;
const EVERYTHING = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };
const KEYS = [
  'a',
  'b',
  'c',
  'soon',
  'late',
  'gone',
  'new',
  'newer',
  'newest',
  'twice',
  'large',
  'filling',
  'key 7',
  'page 12',
  'witness',
];

const REVOKED = 'revoked';

/** What a reader finds under each of the keys, in one text. */
function readAll(store: Pick<LogStore, 'read'> & Partial<Pick<LogStore, 'many'>>): string {
  const many = (): (Uint8Array | undefined)[] =>
    store.many?.values(
      KEYS.map((key) => utf8(key)),
      () => false,
    ) ?? [];
  const before = many();
  const entries = KEYS.map((key) => store.read(utf8(key)));
  const after = many();
  const lines = KEYS.map((key, index) => {
    const entry = entries[index];
    if (store.many !== undefined) {
      const value = entry === undefined || entry.deleted ? undefined : entry.value;
      // Reading a key that has left the index takes the writer lock, which may begin with repair.
      expect([before[index], after[index]], 'the values among many').toContainEqual(value);
    }
    if (entry === undefined) return `${key}: nothing`;
    const { deleted, version, sequence, expiresAt, value } = entry;
    return `${key}: ${deleted ? 'deleted' : 'set'} ${version} ${sequence} ${expiresAt} ${value.length} ${crc32(value)}`;
  });
  return lines.join('\n');
}

/** What {@link readAll} has found, where a deletion is as good as nothing. */
function withoutDeletions(found: string): string {
  return found.replaceAll(/: deleted .*/g, ': nothing');
}

/** What {@link readAll} has found, where an entry that has expired is as good as a deletion of the same version. */
function sweptAtNow(found: string): string {
  return found.replaceAll(/: set (\d+ \d+) (\d+) .*/g, (line, versions: string, expiresAt: string) =>
    Number(expiresAt) <= NOW ? `: deleted ${versions} undefined 0 0` : line,
  );
}

/** What {@link readAll} finds in a snapshot, or that writes which the snapshot shows were rolled back. */
function readSnapshot(snapshot: StoreSnapshot): string {
  try {
    return readAll({ read: (key) => snapshot.entry(key) });
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_SNAPSHOT_REVOKED') throw error;
    return REVOKED;
  }
}

/** Checks that what is counted and listed is what is there. */
function checkCounts(store: LogStore): void {
  const keys = keysOf(store);
  let indexed = 0;
  let live = 0;
  for (const key of keys) {
    const head = store.head(key);
    if (head === undefined) continue;
    indexed += 1;
    if (!head.deleted && (head.expiresAt === undefined || head.expiresAt > NOW)) live += 1;
  }
  expect([store.stats().indexedKeys, store.liveKeys(NOW)], 'counts').toEqual([indexed, live]);
  const present = KEYS.filter((key) => store.head(utf8(key)) !== undefined).map((key) => String(utf8(key)));
  const listed = new Set(keys.map(String));
  expect(
    present.filter((key) => !listed.has(key)),
    'keys in no order',
  ).toEqual([]);
  const expected = KEYS.filter((key) => store.head(utf8(key))?.deleted === false);
  const shown = new Set(keysOf(store, Number.POSITIVE_INFINITY).map(String));
  expect(
    KEYS.filter((key) => shown.has(String(utf8(key)))),
    'keys that a range shows',
  ).toEqual(expected);
}

/**
 * The keys in order, with those that were deleted after sequence `since`; all keys of a store without an
 * ordered index.
 */
function keysOf(store: LogStore, since = 0): readonly Uint8Array[] {
  try {
    return store.collectKeys(EVERYTHING, false, 10_000, since);
  } catch (error) {
    if (errorCode(error) !== 'STORAGE_NOT_ORDERED') throw error;
    return store.allKeys().filter((key) => since === 0 || store.head(key)?.deleted === false);
  }
}

/** What readers find before and after what the script does. */
interface Outcomes {
  readonly before: string;
  readonly after: string;
  /** Instructions of the thread that does it. */
  readonly steps: number;
}

/** A thread of `shared` of which every instruction counts. */
function joinDying(shared: SharedStore, script?: RepairScript): { thread: Joined; dying: DyingThread } {
  const dying = new DyingThread(shared.buffers);
  const disk = new FaultyFileSystem(shared.disk, { onCall: dying.onFileCall });
  if (script?.fault !== undefined) disk.plan(script.fault);
  const thread = shared.join({ fileSystem: disk, build: (make) => dying.build(make) });
  return { thread, dying };
}

/**
 * Lets a thread do what the script says, to its end or to its death at instruction `deathAt`. The witness has written
 * before it. `between` runs before each of its instructions.
 */
function run(
  shared: SharedStore,
  script: RepairScript,
  witness: LogStore,
  deathAt: number,
  between?: () => void,
): { isDead: boolean; steps: number } {
  const { thread, dying } = joinDying(shared, script);
  if (script.isFirst !== true) witness.apply([set('witness', 100)]);
  dying.run(Infinity, () => {
    // The segments are looked up now, and not while it may die.
    thread.store.refresh();
    script.begin?.(thread);
  });
  if (deathAt === 0) return { isDead: false, steps: 0 };
  const isDead = dying.run(deathAt, () => acceptRefusal(() => script.act(thread)), between);
  if (isDead) shared.bury(thread.slot);
  return { isDead, steps: dying.steps };
}

/** Lets a thread enter, which repairs, and die at instruction `deathAt` if it gets there. */
function repairAndDie(shared: SharedStore, deathAt: number): void {
  const { thread, dying } = joinDying(shared);
  if (dying.run(deathAt, () => thread.store.withLock(() => undefined))) shared.bury(thread.slot);
}

function acceptRefusal(act: () => void): void {
  try {
    act();
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
  }
}

/** Runs the script once to its begin and once to its end. */
function outcomesOf(template: SharedStoreTemplate, script: RepairScript): Outcomes {
  const [before, after] = [0, Infinity].map((deathAt) => {
    const shared = template.copy();
    const witness = shared.join().store;
    const { steps } = run(shared, script, witness, deathAt);
    return { found: readAll(witness), steps };
  });
  return { before: before!.found, after: after!.found, steps: after!.steps };
}

/** Everything that has to be true after a thread has died. */
function checkSurvivors(
  shared: SharedStore,
  script: RepairScript,
  witness: LogStore,
  { before, after }: Outcomes,
  repairDeath: number | undefined,
): void {
  let early = readAll(witness);
  expect([before, after], 'what a reader finds before the repair').toContain(early);

  if (repairDeath !== undefined) {
    repairAndDie(shared, repairDeath);
    const seen = readAll(witness);
    expect(early === after ? [after] : [before, after], 'what a reader finds in the repair').toContain(seen);
    early = seen;
  }

  const writer = shared.join().store;
  writer.withLock(() => undefined);
  const repaired = readAll(writer);
  expect(early === after ? [after] : [before, after], 'what the repair makes of it').toContain(repaired);
  expect(readAll(witness), 'what a reader finds after the repair').toBe(repaired);
  for (const store of [writer, witness]) checkCounts(store);

  expect(writer.poison, 'the failure that ended writing').toBeUndefined();
  witness.apply([set('other', 2000)]);
  writer.apply([set('a', 2001, 50, 600), remove('new', 2002), set('other', 2003)]);
  witness.apply([set('b', 2004)]);
  expect(witness.head(utf8('new'))?.deleted).toBe(true);
  for (const store of [writer, witness]) checkCounts(store);
  const live = readAll(writer);
  fillPages(writer, script.pagesAfter ?? 0);
  expect(readAll(witness), 'what a reader finds many pages later').toBe(live);
  writer.commit(true);
  expect([writer.progress.isDirty, writer.progress.durableSequence]).toEqual([
    false,
    writer.progress.lastSequence,
  ]);
  const last = writer.stats().segments.at(-1)!;
  if (last.state === 'active') {
    expect(shared.disk.bytesOf(last.path).length, 'bytes of the file behind the log').toBe(last.bytes);
  }

  const disk = shared.disk.crashed({ random, keep: 'none' });
  withTrialStore({ fileSystem: disk, maxSegmentSize: 2 ** 22 }, (reopened) => {
    const lasting = (found: string): string =>
      script.isForgetful === true ? withoutDeletions(found) : found;
    expect(lasting(readAll(reopened)), 'what a reopened directory holds').toBe(lasting(live));
    checkCounts(reopened);
  });
}

/** Writes records of a quarter of a page each, and reads each of them at once. */
function fillPages(store: LogStore, pages: number): void {
  for (let version = 3000; version < 3000 + 4 * pages; version += 1) {
    const key = `page ${version}`;
    store.apply([set(key, version, 30_000)]);
    expect(store.read(utf8(key))?.version).toBe(version);
  }
}

const random = new SeededRandom('repair');

/** A script with the moment at which it begins, for trials of it. */
export class RepairTrial {
  readonly #script: RepairScript;
  readonly #template: SharedStoreTemplate;
  readonly #outcomes: Outcomes;

  constructor(script: RepairScript) {
    this.#script = script;
    this.#template = new SharedStoreTemplate(script.options ?? {}, script.prepare);
    this.#outcomes = outcomesOf(this.#template, script);
  }

  /**
   * One thread dies at instruction `deathAt` of the script, and if `repairDeath` is given the next one at that
   * instruction of its repair. Throws what is wrong then.
   */
  die(deathAt: number, repairDeath?: number): void {
    const shared = this.#template.copy();
    const witness = shared.join().store;
    const { isDead } = run(shared, this.#script, witness, deathAt);
    if (!isDead) throw new Error(`no thread died at instruction ${deathAt} of ${this.steps}`);
    try {
      checkSurvivors(shared, this.#script, witness, this.#outcomes, repairDeath);
    } catch (error) {
      const also = repairDeath === undefined ? '' : `, and at ${repairDeath} of its repair`;
      throw new Error(`a thread died at instruction ${deathAt}${also}`, { cause: error });
    }
  }

  /** Instructions of the script, at each of which a thread can die. */
  get steps(): number {
    return this.#outcomes.steps;
  }

  /**
   * The script runs to its end, and before some of its instructions, or each, the witness reads. How often it found something
   * else than before, which is at most once. Throws what is wrong.
   */
  readEverywhere(): number {
    const shared = this.#template.copy();
    const witness = shared.join().store;
    const seen: string[] = [];
    const isChosen = chooseSome(`readers, ${this.#script.name}`, 3);
    run(shared, this.#script, witness, Infinity, () => {
      if (seen.length > 0 && !isChosen()) return;
      const found = readAll(witness);
      if (found !== seen.at(-1)) seen.push(found);
    });
    seen.push(readAll(witness));
    checkSequence(seen, this.#outcomes);
    return new Set(seen).size - 1;
  }

  /**
   * The script runs to its end with a snapshot open, which is read before some of its instructions, or each.
   * Whether the script rolled back what the snapshot shows. Throws what is wrong.
   */
  snapshotEverywhere(): boolean {
    // A deletion may be forgotten although a snapshot shows it: it is not known which snapshots read values.
    const lasting = (found: string): string =>
      this.#script.isForgetful === true ? withoutDeletions(sweptAtNow(found)) : sweptAtNow(found);
    const shared = this.#template.copy();
    const witness = shared.join().store;
    const isChosen = chooseSome(`snapshots, ${this.#script.name}`, 3);
    let snapshot: StoreSnapshot | undefined;
    let before = '';
    const seen: string[] = [];
    run(shared, this.#script, witness, Infinity, () => {
      if (snapshot === undefined) {
        // Taking a snapshot takes the writer lock, which may apply the result of a commit.
        snapshot = witness.snapshot(NOW);
        before = lasting(readAll(witness));
      }
      if (seen.length > 0 && !isChosen()) return;
      const found = lasting(readSnapshot(snapshot));
      if (found !== seen.at(-1)) seen.push(found);
    });
    const last = lasting(readSnapshot(snapshot!));
    if (last !== seen.at(-1)) seen.push(last);
    expectOneOf(seen, [[before], [before, REVOKED]]);
    return seen.length > 1;
  }
}

/** Checks that a reader found what was before, then what is after, and nothing else. */
function checkSequence(seen: readonly string[], { before, after }: Outcomes): void {
  const distinct = seen.filter((found, index) => found !== seen[index - 1]);
  const expected = before === after ? [before] : [before, after];
  expect(distinct, 'what a reader finds, one after the other').toEqual(expected);
}

/** Checks that a snapshot showed the same all the time, but for its end. */
function expectOneOf(seen: readonly string[], possible: readonly (readonly string[])[]): void {
  expect(possible, 'what a snapshot shows').toContainEqual(seen);
}
