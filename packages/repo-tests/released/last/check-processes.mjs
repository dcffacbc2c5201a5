/** Processes of the last release and of the checkout share a directory, each of them once as its owner and once as a guest. */
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { lockHolderOf, open } from 'hightower-kv';

import { ENTRIES } from '../5ecbe38f/values.ts';
import { finish, freshFolder, holds, includes } from '../lib/checks.mjs';
import { FAR } from '../lib/describe.mjs';

const RELEASE = 'the last release';
const OPTIONS = { timeoutMs: 240_000, ballastBytes: 0 };
const BUNDLE = pathToFileURL(join(freshFolder(), 'open.mjs'));
writeFileSync(BUNDLE, gunzipSync(readFileSync(new URL('open.mjs.gz', import.meta.url))));

/** Resolves with a function that runs `body(context, ...values)` in a new process. `body` is sent as text, so it cannot use variables of this file. */
async function start(version) {
  const child = fork(new URL('peer.mjs', import.meta.url), version === RELEASE ? [BUNDLE.href] : [], { serialization: 'advanced' });
  const calls = [Promise.withResolvers()];
  child.on('message', ({ id, result, failure }) => (failure ? calls[id].reject(Object.assign(new Error(`in ${version}: ${failure.message}`), { code: failure.code })) : calls[id].resolve(result)));
  const exited = once(child, 'exit').then(([code]) => calls.forEach(({ reject }) => reject(new Error(`${version} has exited with ${code}`))));
  await calls[0].promise;
  const run = (body, ...values) => {
    child.send({ id: calls.push(Promise.withResolvers()) - 1, source: String(body), values });
    return calls.at(-1).promise;
  };
  const kill = () => (child.kill('SIGKILL'), exited);
  return Object.assign(run, { pid: child.pid, kill, [Symbol.asyncDispose]: kill });
}

async function connect(context, location, options) {
  const db = await context.open(location, options);
  const users = await db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } } });
  Object.assign(context, { db, users, mails: db.queue('mails', { leaseMs: 600_000 }) });
}

const close = ({ db }) => db.close();
const put = ({ db }, key, value, options) => db.put(key, value, options);
const get = ({ db }, key) => db.get(key);
const nextChange = async ({ watch }) => (await watch.next()).value;

/** In each of these, `one` and `other` are connected to the same database. They run in both directions. */
const EXCHANGES = {
  async 'plain values'(one, other) {
    await one(({ db }, entries) => db.putMany(entries), ENTRIES);
    assert.deepEqual(await other(({ db }) => db.entries().toArray()), ENTRIES);
    assert.deepEqual(await other(({ db }, keys) => db.getMany(keys), ENTRIES.map(([key]) => key)), ENTRIES.map(([, value]) => value));
    const { cursor } = await one(({ db }) => db.page({ prefix: ['session'], limit: 2 }));
    includes(await other(({ db }, cursor) => db.page({ prefix: ['session'], cursor }), cursor), { keys: [['session', 'b']] });
    assert.equal(await other(({ db }) => db.clear()), ENTRIES.length);
    assert.deepEqual(await one(({ db }) => db.entries().toArray()), []);
  },

  async 'a repeated read sees each write'(one, other) {
    for (const value of [1, 2, undefined, 3, undefined]) {
      await (value === undefined ? one(({ db }) => db.delete('a')) : one(put, 'a', value));
      assert.deepEqual(await other(async ({ db }) => [await db.get('a'), await db.get('a'), await db.get('a')]), [value, value, value]);
    }
  },

  async 'concurrent updates and transactions'(one, other) {
    const count = async ({ db }) => {
      for (let round = 0; round < 10; round += 1) {
        await db.update(['count', 'updates'], (count = 0) => count + 1);
        await db.transaction(async (tx) => tx.put(['count', 'totals'], (await tx.entries({ gte: ['count', 't'], lt: ['count', 'u'] }).toArray()).reduce((sum, [, count]) => sum + count, 1)));
      }
    };
    await Promise.all([one(count), other(count)]);
    assert.deepEqual(await other(({ db }) => db.getMany([['count', 'updates'], ['count', 'totals']])), [20, 20]);
    await one(({ db }) => db.clear());
  },

  async 'a collection'(one, other) {
    const user = { id: 1, email: '1@example.com' };
    await one(({ users }, user) => users.add(user), user);
    assert.deepEqual(await other(({ users }, { email }) => users.by.email.get(email), user), user);
    await assert.rejects(other(({ users }, user) => users.add({ ...user, id: 2 }), user), { code: 'DOCUMENTS_NOT_UNIQUE' });
    await other(({ users }) => users.update(1, (user) => ({ ...user, email: '2@example.com' })));
    assert.deepEqual(await one(async ({ users }) => [await users.by.email.terms().toArray(), await users.verify(), await users.clear()]), [['2@example.com'], [], 1]);
  },

  async 'a job that is replaced while it runs'(one, other) {
    await other((context) => {
      const [first, second, release] = [0, 1, 2].map(() => Promise.withResolvers());
      const worker = context.mails.work((data) => (data === 'old' ? (first.resolve(data), release.promise) : second.resolve(data)));
      Object.assign(context, { first, second, release, worker });
    });
    await one(({ mails }) => mails.add('old', { id: 'a' }));
    assert.equal(await other(({ first }) => first.promise), 'old');
    await one(({ mails }) => mails.add('never', { id: 'b' }));
    assert.equal(await other(({ mails }) => mails.cancel('b')), true);
    await one(({ mails }) => mails.add('new', { id: 'a', replace: true }));
    assert.equal(await other(({ release, second }) => (release.resolve(), second.promise)), 'new');
    await other(({ worker }) => worker.close());
    includes(await one(({ mails }) => mails.counts()), { waiting: 0, delayed: 0, running: 0, dead: 0 });
  },

  async 'a lock'(one, other) {
    const acquire = async (context, wait) => (context.lock = await context.db.lock('report', { ttl: 600_000, wait })).token;
    const first = await one(acquire, false);
    await assert.rejects(other(acquire, false), { code: 'COORDINATION_LOCK_TAKEN' });
    const [second] = await Promise.all([other(acquire, true), one(({ lock }) => lock.release())]);
    assert.ok(second > first, 'the fencing token increases');
    await other(({ lock }) => lock.release());
  },

  async 'a watch'(one, other) {
    // The write waits until the watch has started.
    await other((context) => ((context.watch = context.db.watch({ prefix: ['news'] })), context.db.put('started', true)));
    await one(put, ['news', 1], new Date(5), { expiresAt: FAR });
    await one(({ db }) => db.clear());
    includes([await other(nextChange), await other(nextChange)], [{ type: 'set', key: ['news', 1], value: Date, expiresAt: FAR }, { type: 'delete', key: ['news', 1] }]);
    await other(({ watch }) => watch[Symbol.asyncDispose]());
  },
};

async function exchange(title, first, second) {
  for (const [name, body] of Object.entries(EXCHANGES)) {
    await holds(`${title}: ${name}`, async () => {
      await body(first, second);
      await body(second, first);
    });
  }
}

for (const versions of [[RELEASE, 'the checkout'], ['the checkout', RELEASE]]) {
  const title = `${versions[0]} as owner`;
  const dataDir = freshFolder();
  const assertOwner = ({ pid }) => includes(lockHolderOf(dataDir), { pid }, 'the holder of the directory');
  await using owner = await start(versions[0]);
  await using guest = await start(versions[1]);
  await holds(`${title}: the guest joins`, async () => {
    for (const peer of [owner, guest]) await peer(connect, dataDir, OPTIONS);
    assertOwner(owner);
    assert.deepEqual(await guest(async ({ db: { store } }) => [await store.increment('visits', 2), await store.count({ gte: 'visits' }), await store.has('visits')]), [2, 1, true]);
  });
  await exchange(title, owner, guest);

  await holds(`${title}: the guest succeeds a killed owner, and the other version succeeds it`, async () => {
    await guest((context) => ((context.watch = context.db.watch({ key: 'a' })), context.db.put('a', 'first')));
    await owner(put, 'a', 'before the kill');
    assert.equal(await guest(get, 'a'), 'before the kill');
    await owner.kill();
    await guest(put, 'a', 'after the kill');
    assertOwner(guest);

    await using successor = await start(versions[0]);
    await successor(connect, dataDir, OPTIONS);
    await successor(put, 'a', 'from the new guest');
    for (const value of ['first', 'before the kill', 'after the kill', 'from the new guest']) includes(await guest(nextChange), { value });
    await guest(close);
    assert.equal(await successor(({ db }) => db.update('a', (text) => `${text}, now the owner`)), 'from the new guest, now the owner');
    assertOwner(successor);
  });

  await holds(`${title}: a continuous backup continues with the next owner`, async () => {
    const [location, options] = [freshFolder(), { ...OPTIONS, backup: freshFolder() }];
    await using first = await start(versions[0]);
    for (const peer of [first, guest]) await peer(connect, location, options);
    await guest(put, 'a', 'through the owner');
    await guest(close);
    await guest(connect, location, options);
    await first(close);
    await guest(put, 'b', 'as the next owner');
    await guest(close);
    await first(connect, freshFolder(), options);
    assert.deepEqual(await first(({ db }) => db.getMany(['a', 'b'])), ['through the owner', 'as the next owner']);
    await first(close);
  });
}

await holds('both versions in one thread, as in two bundles', async () => {
  const openReleased = (await import(BUNDLE)).open;
  for (const [openFirst, openSecond] of [[open, openReleased], [openReleased, open]]) {
    const dataDir = freshFolder();
    await using first = await openFirst(dataDir, OPTIONS);
    await using second = await openSecond(dataDir, OPTIONS);
    await first.putMany(ENTRIES);
    assert.deepEqual(await second.entries().toArray(), ENTRIES);
    await second.transaction((tx) => tx.update(1, (count) => count + 1));
    assert.equal(await first.get(1), 1);
    await first.close();
    assert.equal(await second.update(1, (count) => count + 1), 2);
  }
});
finish();
