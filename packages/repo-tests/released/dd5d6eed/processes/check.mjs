/** Processes of dd5d6eed and of the checkout share a directory: first as for the sixth release, then with what this one added. */
import { FAR, finish, freshFolder, holds, includes, loadSixth } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';

const { connect, OPTIONS, start } = await loadSixth(import.meta.url, 'processes/check.mjs', { "'0.6.0'": "'0.7.0'", '\nfinish();': '\nexport { connect, OPTIONS, start };' });
const { lockHolderOf } = await import('hightower-kv');

const [CALLERS, ROUNDS] = [6, 8];

/** Concurrent callers move a unit between three accounts, or count in one key or in a range. They conflict often enough to reserve. */
async function contend({ db }, callers, rounds) {
  const pause = () => new Promise((resolve) => setImmediate(resolve));
  const call = async (caller) => {
    for (let round = 0; round < rounds; round += 1) {
      const [from, to] = [0, 1].map((step) => ['account', (caller + round + step) % 3]);
      await db.transaction(async (tx) => {
        const [debit = 0, credit = 0] = await Promise.all([tx.get(from), tx.get(to)]);
        await pause();
        await Promise.all([tx.put(from, debit - 1), tx.put(to, credit + 1), tx.update('transfers', (count = 0) => count + 1)]);
      });
      await db.update('transfers', (count = 0) => count + 1);
      if (round === 0) await db.transaction(async (tx) => tx.put(['ticket', await tx.count({ prefix: ['ticket'] })], caller));
    }
  };
  await Promise.all(Array.from({ length: callers }, (_, caller) => call(caller)));
}

/** Starts a transaction that adds 100 to `hot`. Each attempt stops after its read, until `resume` lets it go on. */
function begin(context, isRange) {
  context.step = Promise.withResolvers();
  const add = async (tx) => {
    const count = isRange ? (await tx.entries({ gte: 'h', lt: 'i' }).toArray())[0][1] : await tx.get('hot');
    await new Promise((resume) => context.step.resolve((context.resume = resume) && 'stopped'));
    await tx.put('hot', count + 100);
  };
  context.db.transaction(add, { attempts: 50 }).then(() => context.step.resolve('committed'), (error) => context.step.reject(error));
  return context.step.promise;
}

function resume(context) {
  context.step = Promise.withResolvers();
  context.resume();
  return context.step.promise;
}

/** Adds 1 to `hot`. Resolves with false if that write is still waiting after a read and an unrelated write, and a moment more. */
async function rival(context) {
  const { db } = context;
  const written = db.update('hot', (count) => count + 1);
  (context.writes ??= []).push(written);
  await db.put('unrelated', await db.get('hot'));
  return Promise.race([written.then(() => true), new Promise((resolve) => setTimeout(resolve, 50, false))]);
}

const settle = async (context) => (await Promise.all(context.writes.splice(0))).length;
const get = ({ db }, key) => db.get(key);

/** In each of these, `one` and `other` run different versions, or are both guests. They run in both directions. */
const EXCHANGES = {
  async 'a transaction ends although a rival writes during every attempt'(one, other) {
    for (const isRange of [false, true]) {
      await one(({ db }) => db.put('hot', 0));
      for (let state = await one(begin, isRange); state === 'stopped'; state = await one(resume)) await other(rival);
      const writes = await other(settle);
      for (const peer of [one, other]) assert.equal(await peer(get, 'hot'), 100 + writes);
    }
    await one(({ db }) => db.clear());
  },

  async 'first reads, unique terms and expiry times are never stale'(one, other) {
    for (let round = 0; round < 3; round += 1) {
      const documents = Array.from({ length: 30 }, (_, id) => ({ id, email: `${(id + round) % 30}@example.com` }));
      await one(({ users }, documents, options) => users.putMany(documents, options), documents, round === 1 ? { expiresAt: FAR } : {});
      const read = async ({ users }, documents) => {
        const found = [];
        for (const { id, email } of documents) found.push([await users.by.email.get(email), (await users.getEntry(id)).expiresAt]);
        return found;
      };
      assert.deepEqual(await other(read, documents), documents.map((document) => [document, round === 1 ? FAR : undefined]));
    }
    await one(({ users }) => users.clear());
    assert.equal(await other(({ users }) => users.by.email.get('0@example.com')), undefined);
  },
};

/** Resolves once a write of `other` waits for the transaction of `one`, or is merely slow. */
async function reserve(one, other) {
  await one(({ db }) => db.put('hot', 0));
  await one(begin, false);
  while (await other(rival)) assert.equal(await one(resume), 'stopped');
}

for (const versions of [['0.7.0', 'the checkout'], ['the checkout', '0.7.0']]) {
  const [title, dataDir] = [`${versions[0]} as owner`, freshFolder()];
  await using owner = await start(versions[0]);
  await using guest = await start(versions[1]);
  await using twin = await start(versions[0]);
  for (const peer of [owner, guest, twin]) await peer(connect, dataDir, { ...OPTIONS, durability: 'os' });
  includes(lockHolderOf(dataDir), { pid: owner.pid }, 'the holder of the directory');

  for (const [name, body] of Object.entries(EXCHANGES)) {
    await holds(`${title}: ${name}`, async () => {
      for (const [one, other] of [[owner, guest], [guest, owner], [guest, twin], [twin, guest]]) await body(one, other);
    });
  }

  await holds(`${title}: contending transactions of both versions lose no write`, async () => {
    const peers = [owner, guest, twin];
    await Promise.all(peers.map((peer) => peer(contend, CALLERS, ROUNDS)));
    const totals = async ({ db }) => [await db.get('transfers'), await db.count({ prefix: ['ticket'] }), await db.getMany([0, 1, 2].map((id) => ['account', id]))];
    for (const peer of peers) assert.deepEqual(await peer(totals), [2 * peers.length * CALLERS * ROUNDS, peers.length * CALLERS, [0, 0, 0]]);
  });

  await holds(`${title}: a write that waits is made once if the holder of the reservation is killed`, async () => {
    await using doomed = await start(versions[1]);
    await doomed(connect, dataDir, { ...OPTIONS, durability: 'os' });
    for (const [holder, waiter] of [[doomed, twin], [owner, guest]]) {
      await reserve(holder, waiter);
      await holder.kill();
      assert.equal(await waiter(settle), await waiter(get, 'hot'));
    }
  });
}
finish();
