/**
 * Processes of the last release and of the checkout have different protocols. Each refuses the other as its guest, and nothing is lost.
 * A client of the last release gets the right result or an error from the checkout's server.
 */
import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';

import { lockHolderOf } from '@htkv/engine/internal';
import { open } from 'hightower-kv';

import { ENTRIES } from '../5ecbe38f/values.ts';
import { finish, freshFolder, holds, includes } from '../lib/checks.mjs';
import { withServer } from '../lib/server.mjs';
import { unpack } from './bundles.mjs';

const RELEASE = 'the last release';
// A refusal that waited for the timeout would fail its check.
const OPTIONS = { timeoutMs: 600_000, ballastBytes: 0 };
const REFUSAL = { code: 'STORAGE_LOCKED', message: /another protocol; stop all processes/ };
const BUNDLE = unpack('open');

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

const connect = async (context, location, options) => void (context.db = await context.open(location, options));
const close = ({ db }) => db.close();
const entries = ({ db }) => db.entries().toArray();
const CALLS = [
  entries,
  ({ db }) => db.get('a'),
  ({ db }) => db.put('a', 'refused'),
  ({ db }) => db.update('a', () => 'refused'),
  ({ db }) => db.transaction(async (tx) => tx.put('a', await tx.get('b'))),
  ({ db }) => db.clear(),
  ({ db }) => db.store.increment('visits'),
  ({ db }) => db.stats(),
  ({ db }) => db.watch().next(),
  ({ db }) => db.queue('mails').add('refused'),
  ({ db }) => db.lock('report', { ttl: 1000 }),
  ({ db }) => db.collection('users', { key: ({ id }) => id }),
];

for (const versions of [[RELEASE, 'the checkout'], ['the checkout', RELEASE]]) {
  const title = `${versions[0]} as owner`;
  const dataDir = freshFolder();
  const assertOwner = ({ pid }) => includes(lockHolderOf(dataDir), { pid }, 'the holder of the directory');
  await using owner = await start(versions[0]);
  await using other = await start(versions[1]);

  await holds(`${title}: the other version is refused, and changes nothing`, async () => {
    await owner(connect, dataDir, OPTIONS);
    await owner(({ db }, all) => db.putMany(all), ENTRIES);
    if (versions[0] === RELEASE) await assert.rejects(other(connect, dataDir, OPTIONS), REFUSAL);
    else {
      // 0.9.0 does not check the owner when it opens the directory.
      await other(connect, dataDir, OPTIONS);
      for (const call of CALLS) await assert.rejects(other(call), REFUSAL, String(call));
    }
    assertOwner(owner);
    assert.deepEqual(await owner(entries), ENTRIES);
  });

  await holds(`${title}: the other version succeeds it after a kill, and has all data`, async () => {
    await owner.kill();
    if (versions[0] === RELEASE) await other(connect, dataDir, OPTIONS);
    assert.deepEqual(await other(entries), ENTRIES);
    assertOwner(other);
    await other(close);
  });
}

await withServer(['--open'], { DATA_DIR: freshFolder(), HTTP_HOST: '127.0.0.1' }, async ({ url }) => {
  const { open } = await import(BUNDLE);
  await using db = await open(url);

  await holds('a client of the last release: values, transactions, queues and watches', async () => {
    await db.putMany(ENTRIES);
    assert.deepEqual(await db.entries().toArray(), ENTRIES);
    await using watch = db.watch({ key: 'count' });
    await Promise.all([1, 2, 3].map(() => db.transaction(async (tx) => tx.put('count', ((await tx.get('count')) ?? 0) + 1))));
    includes([await db.get('count'), (await watch.next()).value], [3, { value: 1 }]);
    const [mails, job] = [db.queue('mails'), Promise.withResolvers()];
    await mails.add('hello');
    await using _ = mails.work(job.resolve);
    assert.equal(await job.promise, 'hello');
    assert.equal(await db.clear(), ENTRIES.length + 1);
  });

  await holds('a client of the last release: clear() fails if a concurrent delete cancels its batch', async () => {
    let isArmed = false;
    const deleteFirst = async (target, init) => {
      if (isArmed && String(target).endsWith('/batch')) {
        isArmed = false;
        await db.delete('a');
      }
      return fetch(target, init);
    };
    await using clearing = await open(url, { fetch: deleteFirst });
    await db.putMany([['a', 1], ['b', 2]]);
    isArmed = true;
    await assert.rejects(clearing.clear(), { code: 'SERVER_BATCH_CANCELLED' });
    assert.deepEqual(await db.getMany(['a', 'b']), [undefined, 2]);
    assert.equal(await clearing.clear(), 1);
  });
});
await holds('two versions in one thread share no store', async () => {
  const dataDir = freshFolder();
  await using owner = await (await import(BUNDLE)).open(dataDir, OPTIONS);
  await owner.putMany(ENTRIES);
  await assert.rejects(open(dataDir, OPTIONS), REFUSAL);
  assert.deepEqual(await owner.entries().toArray(), ENTRIES);
});
finish();
