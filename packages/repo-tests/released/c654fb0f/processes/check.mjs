/** Processes of c654fb0f and of the checkout share a directory: first as for the fifth release, then with what this one added. */
import { FAR, finish, freshFolder, holds, includes, loadFifth } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';

import { ARRAYS } from '../data/values.ts';

const { connect, OPTIONS, start } = await loadFifth(import.meta.url, 'processes/check.mjs', { "'0.5.0'": "'0.6.0'", 'finish();': 'export { connect, OPTIONS, start };' });
const { lockHolderOf } = await import('hightower-kv');

const user = (id, round) => ({ id, email: `${(id + round) % 2}@example.com`, round });

/** Reads often enough to start the cache of a guest, which 0.6.0 does after 64 reads. Resolves with the different results. */
async function readOften({ db, users }) {
  const results = new Set();
  for (let count = 0; count < 30; count += 1) {
    results.add(JSON.stringify([await db.get('cached'), await db.has('cached'), ...(await db.getMany(['cached', 'absent'])), await users.get(0), await users.by.email.get('0@example.com')]));
  }
  return [...results];
}

/** Each round changes all that `readOften` reads. Some delete the plain value, and one gives it an expiry time. */
async function writeAndRead(round, writer, readers) {
  const value = round % 3 === 2 ? undefined : round;
  const write = async ({ db, users }, value, options, documents) => {
    await (value === undefined ? db.delete('cached') : db.put('cached', value, options));
    await users.putMany(documents);
  };
  await writer(write, value, round === 4 ? { expiresAt: FAR } : {}, [user(0, round), user(1, round)]);
  const expected = JSON.stringify([value, value !== undefined, value, undefined, user(0, round), user(round % 2, round)]);
  for (const reader of readers) assert.deepEqual(await reader(readOften), [expected], `round ${round}`);
}

/** Starts a worker whose handlers wait for `context.gate`, and resolves when `count` of them have started. Every fifth job fails once. */
function work(context, name, options, count = 4) {
  const [full, gate, runs] = [Promise.withResolvers(), Promise.withResolvers(), []];
  const handle = async (job, { attempt }) => {
    if (runs.push([job, attempt]) === count) full.resolve();
    await gate.promise;
    if (job % 5 === 4 && attempt === 1) throw new Error('mailbox full');
  };
  Object.assign(context, { gate, runs, worker: context.db.queue(name, options).work(handle, { concurrency: 4, onError: () => {} }) });
  return full.promise;
}

async function addJobs({ db }, name, jobs) {
  await Promise.all(jobs.map((job) => db.queue(name).add(job, job % 2 === 0 ? { id: `job ${job}` } : {})));
}

/** Lets the handlers return, and resolves with their runs once the queue is empty. */
async function drain({ db, gate, runs, worker }, name) {
  gate.resolve();
  while ((await db.store.count({ prefix: `queues/${name}/data/` })) > 0) await new Promise((resolve) => setTimeout(resolve, 10));
  await worker.close();
  return runs;
}

/** In each of these, `one` and `other` run different versions. They run in both directions. */
const EXCHANGES = {
  async 'typed arrays and the new reads'(one, other) {
    await one(({ db }, entries, expiresAt) => db.putMany(entries, { expiresAt }), ARRAYS, FAR);
    assert.deepEqual(await other(({ db }) => db.entries().toArray()), ARRAYS);
    const read = async ({ db }) => [await db.has('view'), await db.count({ gte: 'empty' }), await db.keys({ gt: 'long' }).toArray(), await db.getEntry('view')];
    const results = await other(read);
    includes(results, [true, 4, ['nested', 'view'], { value: Uint16Array, version: Number, expiresAt: FAR }]);
    assert.deepEqual(await one(read), results);
    includes(await other(({ db }) => db.stats()), { keys: Number, storedBytes: Number, cachedBytes: Number, isWritable: true, damagedRegions: 0, backup: undefined });
    await other(({ db }) => db.clear());
  },

  async 'a transaction sees one state'(one, other) {
    await one(({ db }) => db.putMany([['from', 10], ['to', 0]]));
    await other((context) => {
      const [hasRead, resume] = [Promise.withResolvers(), Promise.withResolvers()];
      const result = context.db.transaction(async (tx) => {
        const from = await tx.get('from');
        hasRead.resolve();
        await resume.promise;
        return [from, await tx.get('to'), await tx.count(), tx.attempt];
      });
      Object.assign(context, { resume, result });
      return hasRead.promise;
    });
    await one(({ db }) => db.putMany([['from', 7], ['to', 3], ['fee', 0]]));
    assert.deepEqual(await other(({ resume, result }) => (resume.resolve(), result)), [10, 0, 2, 1]);
    await one(({ db }) => db.clear());
  },

  async 'workers of both versions run each attempt once'(one, other) {
    const jobs = Array.from({ length: 60 }, (_, job) => job);
    await Promise.all([one(addJobs, 'both', jobs.slice(0, 30)), other(addJobs, 'both', jobs.slice(30))]);
    for (const peer of [one, other]) await peer(work, 'both', { leaseMs: 600_000, backoffMs: 1 });
    const runs = await Promise.all([one(drain, 'both'), other(drain, 'both')]);
    assert.deepEqual(runs.flat().sort(), jobs.flatMap((job) => (job % 5 === 4 ? [[job, 1], [job, 2]] : [[job, 1]])).sort());
    for (const peer of [one, other]) includes(await peer(({ db }) => db.queue('both').counts()), { waiting: 0, delayed: 0, running: 0, dead: 0 });
  },
};

for (const versions of [['0.6.0', 'the checkout'], ['the checkout', '0.6.0']]) {
  const [title, dataDir] = [`${versions[0]} as owner`, freshFolder()];
  await using owner = await start(versions[0]);
  await using guest = await start(versions[1]);
  await using twin = await start(versions[0]);
  for (const peer of [owner, guest, twin]) await peer(connect, dataDir, OPTIONS);
  includes(lockHolderOf(dataDir), { pid: owner.pid }, 'the holder of the directory');

  for (const [name, body] of Object.entries(EXCHANGES)) {
    await holds(`${title}: ${name}`, async () => {
      await body(owner, guest);
      await body(guest, owner);
    });
  }

  await holds(`${title}: guests of both versions that read often see each write`, async () => {
    for (let round = 0; round < 6; round += 1) await writeAndRead(round, [owner, guest, twin][round >> 1], [guest, twin]);
  });

  await holds(`${title}: after a kill, the guests see each write, and the other version runs the owner's jobs`, async () => {
    // A busy machine may cost further attempts.
    const rules = { leaseMs: 1000, attempts: 100 };
    await guest(addJobs, 'killed', [0, 1, 2, 3]);
    await owner(work, 'killed', rules);
    await writeAndRead(6, owner, [guest, twin]);
    await owner.kill();
    await writeAndRead(7, guest, [twin, guest]);
    await writeAndRead(8, twin, [guest, twin]);
    await guest(work, 'killed', rules, 1);
    const runs = await guest(drain, 'killed');
    assert.deepEqual([new Set(runs.map(([job]) => job)), runs.filter(([, attempt]) => attempt < 2)], [new Set([0, 1, 2, 3]), []]);
  });
}
finish();
