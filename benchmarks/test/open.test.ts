/** Proves that the table `open` notices a store with other results, and which rows are in its mean. It asserts nothing about speed. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

import type { Application } from '../open/application.ts';
import { digestOf } from '../open/digest.ts';
import { orderOf } from '../open/documents.ts';
import { Runner } from '../open/runner.ts';
import { open } from '../open/sqlite.ts';
import { LOAD, TURNS, WORKLOADS } from '../open/workloads.ts';

type Fault = (right: Application) => Partial<Application>;

/** The digest of one turn of a workload on a loaded store. */
async function digestWith(name: string, fault: Fault): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-open-table-'));
  const runner = new Runner(
    async (path, durability) => {
      const right = await open(path, durability);
      return { ...right, ...fault(right) };
    },
    directory,
    1000,
  );
  onTestFinished(async () => {
    await runner.close();
    rmSync(directory, { recursive: true });
  });
  for (let turn = TURNS; turn < 2 * TURNS; turn += 1) await runner.runTurn(LOAD, turn);
  const workload = WORKLOADS.find((each) => each.name === name)!;
  return (await runner.runTurn(workload, 0)).digest;
}

test.for<[string, Fault]>([
  ['page', (right) => ({ teamPage: async (team) => (await right.teamPage(team)).toReversed() })],
  ['nested-put', () => ({ putOrder: () => undefined })],
  ['os-put', () => ({ put: () => undefined })],
  ['os-transfer', (right) => ({ transfer: (from, to) => right.transfer(to, from) })],
  ['disk-update', () => ({ update: () => undefined })],
  ['disk-add', (right) => ({ addUser: (user) => right.addUser({ ...user, team: 0 }) })],
  ['disk-job', (right) => ({ workJobs: (count) => right.workJobs(count - 1) })],
])('a store with a fault in %s has another digest', async ([name, fault]) => {
  const right = await digestWith(name, () => ({}));
  expect(await digestWith(name, () => ({}))).toBe(right);
  expect(await digestWith(name, fault)).not.toBe(right);
});

test('a digest tells a date from its string, and rejects a missing document', () => {
  const order = orderOf(1, 0);
  expect(digestOf([JSON.parse(JSON.stringify(order))])).not.toBe(digestOf([order]));
  expect(() => digestOf([order, undefined])).toThrow('a document that was written is missing');
});
