/**
 * Proves that indexes agree with their documents on every kind of store: writers at two handles use every kind of write at once.
 * They are several releases that restart, add, change and drop indexes, and clear the store. Then each index is compared with a scan. The same holds after a process is killed.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';

import { KILLED_BY_ITSELF } from '@htkv/development/platform';
import { until } from '@htkv/development/real-time';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { prefixed, SingleNodeEngine, type KvStore } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

import { LAST_RELEASE, openPeople, writeAtRandom } from './document-writers.ts';
import { KINDS, openTwo } from './kinds-of-store.ts';

async function expectIndexesToAgree(store: KvStore, wasCleared = false): Promise<void> {
  const people = await openPeople(store, LAST_RELEASE);
  const all = await people.entries().toArray();
  const sorted = (termsOf: (person: (typeof all)[number][1]) => readonly number[]): unknown[] =>
    all
      .flatMap(([key, person]) => termsOf(person).map((term) => ({ term, key, person })))
      .sort((one, other) => one.term - other.term || one.key[0] - other.key[0])
      .map(({ key, person }) => [key, person]);
  expect(new Set(all.map(([, { email }]) => email)).size).toBe(all.length);
  const expected = [sorted(({ email }) => [email]), sorted(({ tags }) => [...tags])];
  expect([await people.by.email.entries().toArray(), await people.by.tag.entries().toArray()]).toEqual(
    expected,
  );
  // A `clear` that is not atomic can delete a document after a build has indexed it.
  expect((await people.verify()).filter(({ kind }) => !wasCleared || kind !== 'stale')).toEqual([]);
  if (wasCleared) await people.repair();
  // Queries would hide entries that no document has. Those of replaced indexes are deleted in the background.
  await until(
    async () => (await store.count({ gte: 'people#/1', lt: 'people#/:' })) === expected.flat().length,
  );
}

test.for([...KINDS, 'a shared store'] as const)(
  'on %s, indexes agree with their documents after concurrent writes',
  async (kind) => {
    const stores = await openTwo(kind);
    await forSeeds(`documents on ${kind}`, 3, async (seed) => {
      const tenants = stores.map((store) => prefixed(store, `${seed}/`));
      const life = { steps: 25, clears: numberOf(seed) % 2 === 0 };
      const writers = [0, 1, 2, 3].map((writer) =>
        writeAtRandom(tenants[writer % 2]!, `${seed} ${writer}`, life),
      );
      const refused = (await Promise.all(writers)).reduce((sum, count) => sum + count);
      expect(refused, 'refused writes').toBeLessThan(0.75 * writers.length * life.steps);
      await expectIndexesToAgree(tenants[0]!, life.clears);
    });
  },
);

test('over HTTP, a transaction waits for a write that its function has not awaited, and fails with it', async () => {
  const [store] = await openTwo('a server');
  const people = await openPeople(store, LAST_RELEASE);
  const person = { email: 1, tags: new Set([1]) };
  await store.transaction((tx) => void people.in(tx).put([1], person));
  await expect(store.transaction((tx) => void people.in(tx).put([2], person))).rejects.toThrow(
    'already has this value in the unique index',
  );
  await store.transaction((tx) =>
    Promise.resolve(people.in(tx).put([3], person)).catch(() => people.in(tx).delete([1])),
  );
  expect(await people.count()).toBe(0);
});

test('a rolling deployment adds and drops an index, and no write fails', async () => {
  const [owner, guest] = await openTwo('a shared store');
  const workers = [await openPeople(owner, 0), await openPeople(guest, 0)];
  let [count, isOver] = [0, false];
  const write = async (at: number): Promise<void> => {
    for (; !isOver; await setImmediate()) {
      const id = (count += 1) % 50;
      await workers[at]!.put([id], { email: id, tags: new Set([count % 4]) });
    }
  };
  const writing = Promise.all([write(0), write(1)]);
  const deploy = async (release: number): Promise<void> => {
    for (const [at, store] of [owner, guest].entries()) {
      workers[at] = await openPeople(store, release);
      const target = count + 30;
      await Promise.race([writing, until(() => count >= target)]);
    }
  };
  await deploy(1);
  await deploy(2);
  expect([await workers[0]!.by.tag.count({ gte: [0] }), await workers[0]!.verify()]).toEqual([
    expect.any(Number),
    [],
  ]);
  await deploy(1);
  expect(await workers[0]!.dropIndex('tag')).toBe(true);
  await deploy(0);
  // A forgotten job of an old release.
  await openPeople(guest, 2);
  await deploy(0);
  isOver = true;
  await writing;
  await until(async () => (await owner.count({ prefix: 'people#/' })) === 1 + 50);
});

test('they agree after their writers were killed', () =>
  forSeeds('documents under kills', 4, async (seed) => {
    const dataDir = mkdtempSync(join(tmpdir(), 'htkv-documents-'));
    onTestFinished(() => rmSync(dataDir, { recursive: true }));
    const program = [
      join(import.meta.dirname, 'killed-writers.ts'),
      dataDir,
      seed,
      `${numberOf(seed) % 300}`,
    ];
    const end = await once(spawn(process.execPath, program, { stdio: 'inherit' }), 'exit');
    expect(end).toEqual(KILLED_BY_ITSELF);
    await using engine = await SingleNodeEngine.open({ dataDir });
    await expectIndexesToAgree(engine);
  }));
