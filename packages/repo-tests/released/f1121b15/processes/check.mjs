/** Processes of f1121b15 and of the checkout work together: first as for the seventh release, then with what this one added. */
import { borrow, finish, freshFolder, holds, includes, loadFirst, loadSeventh, until } from '../lib/earlier.mjs';

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';

const borrowed = borrow('5ecbe38f/processes/check.mjs', 'exchange');
const { connect, contend, OPTIONS, start } = await loadSeventh(import.meta.url, 'processes/check.mjs', { "'0.7.0'": "'0.8.0'", '}\nfinish();': '}\nexport { connect, contend, OPTIONS, start };' });
const exchange = await borrowed();
const { withServer } = await loadFirst('5900646/lib/server.mjs');
const { htkvctl } = await loadFirst('lib/htkvctl.mjs');

const PATIENT = { timeoutMs: OPTIONS.timeoutMs };
const SERVER = pathToFileURL(join(freshFolder(), 'server.mjs'));
writeFileSync(SERVER, gunzipSync(readFileSync(new URL('server.mjs.gz', import.meta.url))));

/** Runs the released `htkv-server` until its process is killed. Resolves with its URL. */
async function serve(_, bundle, dataDir) {
  const { runServer } = await import(bundle);
  return new Promise((resolve, reject) => {
    const write = (text) => / is served at (\S+)\n/.test(text) && resolve(/ is served at (\S+)\n/.exec(text)[1]);
    const env = { DATA_DIR: dataDir, HTTP_PORT: '0', LOG_LEVEL: 'silent' };
    runServer([], { env, stdout: { write }, stderr: { write: () => {} }, once: () => {} }, '0.8.0').then((code) => reject(new Error(`the server has ended with ${code}`)), reject);
  });
}

/** Opens `notes` at `version`, which keeps the index of the version before. */
async function openNotes(context, version) {
  const kept = version > 0 && { migrate: (note) => note, unchangedIndexes: { version, names: ['title'] } };
  context.notes = await context.db.collection('notes', { key: ({ id }) => id, version, indexes: { title: { of: ({ title }) => title, unique: true } }, ...kept });
}

/** In each of these, `one` and `other` run different versions. They run in both directions. */
const EXCHANGES = {
  async 'counts, offsets and cursors agree'(one, other) {
    const ids = Array.from({ length: 50 }, (_, id) => id);
    await one(({ users }, ids) => users.putMany(ids.map((id) => ({ id, email: `${199 - id}@example.com` }))), ids);
    await one(({ users }) => users.delete(3));
    const read = async ({ users }) => [await users.count({ gte: 2 }), await users.keys({ offset: 3, limit: 2 }).toArray(), (await users.by.email.values({ offset: 45, limit: 2 }).toArray()).map(({ id }) => id)];
    assert.deepEqual(await other(read), [47, [4, 5], [4, 2]]);
    const { cursor } = await one(({ users }) => users.page({ offset: 10, limit: 2 }));
    includes(await other(({ users }, cursor) => users.page({ cursor, limit: 1 }), cursor), { keys: [13] });
    await other(({ users }) => users.clear());
  },

  // More keys than a basis has before it is sent as an outline.
  async 'a transaction that has read thousands of keys notices a write among them'(one, other) {
    await one(({ db }) => db.putMany(Array.from({ length: 2500 }, (_, id) => [['stock', id], 1])));
    await one((context) => {
      const [hasRead, resume] = [Promise.withResolvers(), Promise.withResolvers()];
      const result = context.db.transaction(async (tx) => {
        const total = (await tx.entries({ prefix: ['stock'] }).toArray()).reduce((sum, [, count]) => sum + count, 0);
        hasRead.resolve();
        await resume.promise;
        await tx.put('total', total + (await tx.get('extra')));
      });
      Object.assign(context, { resume, result });
      return hasRead.promise;
    });
    await other(({ db }) => db.putMany([[['stock', 7], 11], ['extra', 100]]));
    await one(({ resume, result }) => (resume.resolve(), result));
    assert.equal(await other(({ db }) => db.get('total')), 2610);
    await other(({ db }) => db.clear());
  },
};

async function exchangeNews(title, one, other) {
  for (const [name, body] of Object.entries(EXCHANGES)) {
    await holds(`${title}: ${name}`, async () => {
      await body(one, other);
      await body(other, one);
    });
  }

  await holds(`${title}: an index that one version keeps answers the other, and stays unique`, async () => {
    await one(openNotes, 0);
    await one(({ notes }) => notes.putMany(Array.from({ length: 300 }, (_, id) => ({ id, title: `note ${id}` }))));
    for (const [version, first, second] of [[1, other, one], [2, one, other]]) {
      for (const peer of [first, second]) await peer(openNotes, version);
      assert.deepEqual(await second(({ notes }) => notes.by.title.get('note 299')), { id: 299, title: 'note 299' });
      await assert.rejects(second(({ notes }) => notes.add({ id: 300, title: 'note 299' })), { code: 'DOCUMENTS_NOT_UNIQUE' });
      for (const peer of [second, first]) assert.deepEqual(await peer(async ({ db, notes }) => (await notes.ready(), [await notes.verify(), (await db.stats()).tasks])), [[], []]);
    }
  });
}

/** Whether a call of the handle with a short timeout has succeeded. On a busy machine, any of them may time out. */
const tryHasty = async (context, dataDir, options) => {
  try {
    await (context.hasty ??= await context.open(dataDir, options)).put('reached', true);
    return true;
  } catch (error) {
    if (!/^CLIENT_/.test(error.code)) throw error;
    return false;
  }
};

for (const versions of [['0.8.0', 'the checkout'], ['the checkout', '0.8.0']]) {
  const [title, dataDir, options] = [`${versions[0]} as owner`, freshFolder(), { ...OPTIONS, durability: 'os' }];
  await using owner = await start(versions[0]);
  await using guest = await start(versions[1]);
  for (const peer of [owner, guest]) await peer(connect, dataDir, options);
  await exchangeNews(title, owner, guest);

  await holds(`${title}: a write that has timed out while the owner was paused is never applied`, async () => {
    const reach = () => until(() => guest(tryHasty, dataDir, { ...options, callTimeoutMs: 300 }));
    await reach();
    process.kill(owner.pid, 'SIGSTOP');
    await assert.rejects(guest(({ hasty }) => hasty.put('withdrawn', true)), { code: 'CLIENT_COMMIT_UNKNOWN' }).finally(() => process.kill(owner.pid, 'SIGCONT'));
    await reach();
    for (const peer of [owner, guest]) assert.equal(await peer(({ db }) => db.has('withdrawn')), false);
  });

  await holds(`${title}: htkvctl compacts and takes a checkpoint through it`, async () => {
    for (const command of ['compact', 'checkpoint']) includes(await htkvctl([command, '-d', dataDir]), { code: 0 });
    assert.equal(await guest(({ notes }) => notes.count()), 300);
  });
}

/** A client of each version uses the server at `url`. */
async function useServer(title, url, isNew) {
  await using released = await start('0.8.0');
  await using checkout = await start('the checkout');
  const peers = [released, checkout];
  for (const peer of peers) await peer(connect, url, PATIENT);
  if (isNew) await exchange(title, released, checkout);
  await exchangeNews(title, released, checkout);
  await holds(`${title}: contending transactions of both versions lose no write`, async () => {
    await Promise.all(peers.map((peer) => peer(contend, 2, 3)));
    assert.equal(await checkout(({ db }) => db.get('transfers')), 2 * peers.length * 2 * 3);
  });
}

// The fifth release's exchanges have already run on a server of the checkout.
await withServer([], { DATA_DIR: freshFolder() }, ({ url }) => useServer('a server of the checkout', url, false));

{
  await using server = await start('0.8.0');
  const url = await server(serve, SERVER.href, freshFolder());
  await useServer('a server of 0.8.0', url, true);

  await holds('a server of 0.8.0: htkvctl exports, imports and compacts through it', async () => {
    const dataDir = freshFolder();
    const exported = await htkvctl(['export', '--url', url]);
    includes(await htkvctl(['import', '-d', dataDir, '--keep-versions'], { stdin: exported.out }), { code: 0 });
    const copy = await htkvctl(['export', '-d', dataDir]);
    const keysOf = ({ lines }) => lines.map((line) => JSON.parse(line).key);
    assert.deepEqual([keysOf(copy), copy.lines.length > 600], [keysOf(exported), true]);
    for (const words of [['import'], ['import', '--keep-versions'], ['compact']]) includes(await htkvctl([...words, '--url', url], { stdin: copy.out }), { code: 0 });
    const response = await fetch(`${url}/import?keepVersions=true`, { method: 'POST', body: copy.out });
    includes(await response.json(), { imported: copy.lines.length });
  });
}
finish();
