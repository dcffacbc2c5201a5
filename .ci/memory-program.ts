/** One step of the gate `memory`, with the default options of `open`: `memory-program.ts ENTRY STEP DIRECTORY DOCUMENTS`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import type * as Package from '../packages/open/src/index.ts';

/** About 250 bytes as JSON. Version 1 renames `name` to `fullName`. */
interface Customer {
  readonly id: number;
  readonly email: string;
  readonly name?: string;
  readonly fullName?: string;
  readonly address: { readonly city: string; readonly street: string };
  readonly joinedAt: Date;
  readonly tags: readonly string[];
  readonly note: string;
}

const STORES = 200;
const DOCUMENTS_PER_STORE = 100;
const BATCH_LENGTH = 1000;
const CITIES = 500;
const SAMPLES = 1000;
const SYLLABLES = [
  'an',
  'bel',
  'cor',
  'da',
  'él',
  'fi',
  'gun',
  'ha',
  'is',
  'jo',
  'ka',
  'lü',
  'mi',
  'no',
  'ra',
  'su',
];

const [entry, step, directory, documents] = process.argv.slice(2) as [string, string, string, string];
const { open } = (await import(entry)) as typeof Package;
const steps: Readonly<Record<string, () => Promise<void>>> = {
  stores,
  load,
  rebuild,
  restart: rebuild,
  finish,
  fill,
  reopen,
};
await steps[step]!();

async function stores(): Promise<void> {
  const all = [];
  for (let at = 0; at < STORES; at += 1) {
    const db = await open(join(directory, String(at)));
    const customers = await customersIn(db, 0);
    await customers.putMany(rangeOf(at, DOCUMENTS_PER_STORE).map((id) => customerOf(id, 0)));
    all.push({ db, customers });
  }
  for (const [at, { customers }] of all.entries()) {
    const expected = rangeOf(at, DOCUMENTS_PER_STORE).map((id) => customerOf(id, 0));
    assert.deepEqual(await customers.values().toArray(), expected);
    assert.deepEqual(await customers.by.email.get(expected[0]!.email), expected[0]);
  }
  for (const { db } of all) await db.close();
}

async function load(): Promise<void> {
  await using db = await open(directory);
  const customers = await customersIn(db, 0);
  for (let first = 0; first < Number(documents); first += BATCH_LENGTH)
    await customers.putMany(rangeOf(first, BATCH_LENGTH).map((id) => customerOf(id, 0)));
  await checkCustomers(customers, 0);
}

/** Both sets of index entries may not fit. The build then pauses, and the documents must still be usable. */
async function rebuild(): Promise<void> {
  await using db = await open(directory);
  const customers = await customersIn(db, 1);
  if (!(await isRefused(customers.ready(), 'DOCUMENTS_BUILD_PAUSED'))) return checkCustomers(customers, 1);
  console.log(`the build has paused at ${(await db.stats()).keys} keys`);
  for (const id of samplesOf(Number(documents))) assert.deepEqual(await customers.get(id), customerOf(id, 1));
  await db.put('paused', true);
}

async function finish(): Promise<void> {
  await using db = await open(directory);
  const customers = await customersIn(db, 1);
  await customers.ready();
  await checkCustomers(customers, 1);
  const added = customerOf(Number(documents), 1);
  await customers.add(added);
  assert.deepEqual(await customers.by.email.get(added.email), added);
}

async function fill(): Promise<void> {
  await using db = await open(directory);
  await db.put('count', 0);
  let count = 0;
  for (const length of [BATCH_LENGTH, 1]) {
    const add = (): Promise<unknown> => db.putMany(rangeOf(count, length).map((id) => [keyOf(id), id]));
    while (!(await isRefused(add(), 'STORAGE_FULL'))) count += length;
  }
  console.log(`new keys are refused after ${count}`);
  assert.equal((await db.stats()).isWritable, false);
  await db.put('count', count);
  await useFullStore(db, count, 0);
}

async function reopen(): Promise<void> {
  await using db = await open(directory);
  const count = (await db.get<number>('count'))!;
  assert.equal((await db.stats()).keys, 1 + count - SAMPLES);
  for (const id of samplesOf(count))
    assert.deepEqual([await db.get(keyOf(id)), await db.get(keyOf(id + 1))], [id + 0.5, undefined]);
  await useFullStore(db, count, 2);
}

/** Reads and overwrites the keys at `offset` from the samples, and deletes those after them. */
async function useFullStore(db: Package.Database, count: number, offset: number): Promise<void> {
  assert.equal(await db.get(keyOf(count)), undefined);
  for (const sample of samplesOf(count)) {
    const id = sample + offset;
    assert.deepEqual(await db.keys({ gte: keyOf(id), limit: 2 }).toArray(), [keyOf(id), keyOf(id + 1)]);
    assert.equal(await db.get(keyOf(id)), id);
    await Promise.all([db.put(keyOf(id), id + 0.5), db.delete(keyOf(id + 1))]);
  }
}

function customersIn(db: Package.Database, version: number) {
  return db.collection('customers', {
    key: (customer: Customer) => customer.id,
    indexes: {
      email: { of: ({ email }) => email, unique: true },
      name: ({ name, fullName }) => fullName ?? name,
      city: ({ address, joinedAt }) => [address.city, joinedAt],
    },
    ...(version > 0 && { version, migrate: renamed }),
  });
}

async function checkCustomers(
  customers: Awaited<ReturnType<typeof customersIn>>,
  version: number,
): Promise<void> {
  const count = Number(documents);
  const { email, name, city } = customers.by;
  for (const counted of [customers, email, name, city]) assert.equal(await counted.count(), count);
  for (const id of samplesOf(count)) {
    const customer = customerOf(id, version);
    assert.deepEqual(await customers.get(id), customer);
    assert.deepEqual(await email.get(customer.email), customer);
    assert((await name.keys({ eq: customer.fullName ?? customer.name! }).toArray()).includes(id));
  }
  const inCity = rangeOf(0, count / CITIES).map((at) => customerOf(7 + at * CITIES, version));
  assert.deepEqual(await city.values({ prefix: [inCity[0]!.address.city] }).toArray(), inCity);
}

/** Names and emails are in another order than the ids. */
function customerOf(id: number, version: number): Customer {
  const mixed = Math.imul(id + 1, 0x9e3779b1) >>> 0;
  const [first, last] = [wordOf(mixed >>> 20), wordOf(mixed >>> 8)];
  const customer = {
    id,
    email: `${first}.${last}${id}@example.com`,
    name: `${first} ${last}`,
    address: { city: wordOf(id % CITIES), street: `${1 + (mixed % 200)} ${wordOf(mixed >>> 14)} Street` },
    joinedAt: new Date(1_700_000_000_000 + id * 60_001),
    tags: ['customer', wordOf(mixed % 7)],
    note: `Prefers delivery to ${wordOf(mixed >>> 4)}, and has ordered ${mixed % 90} times.`,
  };
  return version === 0 ? customer : renamed(customer);
}

function renamed({ name, ...others }: Customer): Customer {
  return { ...others, fullName: name! };
}

/** One of 4,096 words. */
function wordOf(number: number): string {
  return [0, 4, 8].map((shift) => SYLLABLES[(number >>> shift) & 15]).join('');
}

function keyOf(id: number): string {
  return `key:${String(id).padStart(9, '0')}`;
}

function rangeOf(start: number, length: number): number[] {
  return Array.from({ length }, (_, at) => start + at);
}

function samplesOf(count: number): number[] {
  return rangeOf(0, SAMPLES).map((at) => at * Math.floor(count / SAMPLES));
}

async function isRefused(call: Promise<unknown>, code: string): Promise<boolean> {
  try {
    await call;
    return false;
  } catch (error) {
    if ((error as { readonly code?: unknown }).code !== code) throw error;
    return true;
  }
}
