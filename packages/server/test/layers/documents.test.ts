/**
 * Proves that indexes agree with their documents on every kind of store: writers at two handles use every kind of write at once,
 * an index is added meanwhile, and then each index is compared with a scan. The same holds after a process is killed.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { forSeeds, numberOf } from '@htkv/development/trials';
import { SingleNodeEngine, type KvStore } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

import { openPeople, writeAtRandom } from './document-writers.ts';
import { KINDS, openTwo } from './kinds-of-store.ts';

async function expectIndexesToAgree(store: KvStore, prefix: string): Promise<void> {
  const people = await openPeople(store, prefix, true);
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
  // Queries would hide entries that no document has.
  expect(await store.count({ prefix: `${prefix.slice(0, -1)}#/` })).toBe(1 + expected.flat().length);
}

test.for(KINDS)('on %s, indexes agree with their documents after concurrent writes', async (kind) => {
  const stores = await openTwo(kind);
  await forSeeds(`documents on ${kind}`, 3, async (seed) => {
    const prefix = `${seed}/`;
    const writers = [0, 1, 2, 3].map((writer) =>
      writeAtRandom(stores[writer % 2]!, prefix, `${seed} ${writer}`, 25),
    );
    await Promise.all(writers);
    await expectIndexesToAgree(stores[0], prefix);
  });
});

test('over HTTP, a transaction waits for a write that its function has not awaited, and fails with it', async () => {
  const [store] = await openTwo('a server');
  const people = await openPeople(store, 'people/', true);
  const person = { email: 1, tags: new Set([1]) };
  await store.transaction((tx) => void people.in(tx).put([1], person));
  await expect(store.transaction((tx) => void people.in(tx).put([2], person))).rejects.toThrow(
    'the same terms',
  );
  await store.transaction((tx) =>
    Promise.resolve(people.in(tx).put([3], person)).catch(() => people.in(tx).delete([1])),
  );
  expect(await people.count()).toBe(0);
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
    const [, signal] = await once(spawn(process.execPath, program, { stdio: 'inherit' }), 'exit');
    expect(signal).toBe('SIGKILL');
    await using engine = await SingleNodeEngine.open({ dataDir });
    await expectIndexesToAgree(engine, 'people/');
  }));
