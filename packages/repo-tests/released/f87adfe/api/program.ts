/** A program that uses what f87adfe has added, as somebody who has installed `hightower-kv` would. `program.mjs` runs it, `types.mjs` compiles it. */
import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';

import { encoded, FOLLOWER_ONLY, json, prefixed, tuple, type Receipt } from 'hightower-kv';
import { AUTH_RANGES, createArgon2AesGcmAuth, parseMasterKey } from 'hightower-kv/auth';
import { HttpStore } from 'hightower-kv/client';
import { ClusterStore, leaveCluster, type ClusterStats } from 'hightower-kv/cluster';
import { MemoryLog } from 'hightower-kv/cluster/testing';
import { acquireLock, lockHolder, type Lock } from 'hightower-kv/coordination';
import { compressed, encrypted, indexed, reencode, structured } from 'hightower-kv/documents';
import { StorageManager } from 'hightower-kv/namespaces';
import { openShared, serveStore } from 'hightower-kv/server';
import * as stores from 'hightower-kv/store';
import { TieredStore, type TierStats } from 'hightower-kv/tiering';

import { useStore } from '../../5900646/api/parts/any-store.ts';
import { bytes, codeOf, counts, FAR, freshPath, holds, is, openEngine, text } from '../../5900646/api/parts/harness.ts';
import { FolderObjects } from '../../5900646/lib/folder-objects.ts';

const SMALL = { workerThreads: 0, ballastBytes: 0 };

async function useDocuments(store: stores.KvStore): Promise<void> {
  const plain = encoded(prefixed(store, 'user/'), { key: tuple<[id: number]>(), value: structured<{ email: string; tags: string[] }>() });
  const ada = { email: 'ada@example.com', tags: ['a', 'b'] };
  await plain.put([1], ada);
  const users = await indexed(plain, { email: { of: (user) => [user.email], unique: true }, tag: { each: (user) => user.tags.map((tag) => [tag]), version: 1 } });
  await users.ready();
  await assert.rejects(users.put([2], ada), { code: 'DOCUMENTS_NOT_UNIQUE', index: 'email' });
  assert.equal(await users.put([1], ada, { ifAbsent: true }), 'conflict');
  await users.transaction(async (transaction) => {
    await transaction.put([2], { email: 'grace@example.com', tags: ['b'] });
    assert.equal(await transaction.by.tag.count({ prefix: ['b'] }), 2);
  });
  await store.transaction(async (transaction) => users.in(transaction).delete([2]));
  assert.deepEqual(await users.by.email.entries({ startsWith: ['ad'] }).toArray(), [[[1], ada]]);
  assert.deepEqual(await users.by.tag.values({ gte: ['b'], through: ['b'] }).toArray(), [ada]);
  assert.equal((await users.by.email.get([ada.email]))?.email, ada.email);
  assert.equal(await codeOf(async () => (await indexed(plain, { email: { of: (user) => [user.email], unique: true } })).delete([1])), 'DOCUMENTS_INDEX_UNKNOWN');
  assert.deepEqual([await users.dropIndex('tag'), await users.dropIndex('tag')], [true, false]);
}

async function useLocks(store: stores.KvStore): Promise<void> {
  const lock: Lock = await acquireLock(store, 'report', { ttl: 600_000, value: 'me', signal: AbortSignal.timeout(60_000) });
  assert.equal((await lockHolder(store, 'report'))?.value, 'me');
  assert.equal(await store.put('locks/report', 'as curl does', { ifAbsent: true }), 'conflict');
  assert.equal(await codeOf(() => acquireLock(store, 'report', { wait: false })), 'COORDINATION_LOCK_TAKEN');
  assert.ok((await lock.commit([{ type: 'set', key: 'report', value: 'done' }])).applied);
  await store.transaction((transaction) => lock.check(transaction));
  const waiting = acquireLock(store, 'report');
  await lock.release();
  await using next = await waiting;
  assert.ok(lock.signal.aborted && next.token > lock.token);
  assert.equal(await codeOf(() => lock.commit([{ type: 'delete', key: 'report' }])), 'COORDINATION_LOCK_LOST');
}

await holds('the engine', async () => {
  let now = Date.now();
  await using engine = await openEngine({ clock: () => now, maxLogSize: 2 ** 37, historyMs: 60_000, historyBytes: 2 ** 20, wrapVersions: true });
  const view = prefixed(engine, 'job/');
  for (const key of ['1', '2']) view.putSync(key, key);
  assert.deepEqual([text((await engine.consumeFirst({ prefix: 'job/' }))?.[0]), text(view.consumeFirstSync()?.[1].value)], ['job/1', '2']);
  const receipt: Receipt = { system: 'shop', key: 'order', expiresAt: FAR, describe: ({ outcomes }) => outcomes.join() };
  for (const applied of [true, false]) assert.equal((await engine.commit([{ type: 'set', key: 'a', value: '1' }], { receipt })).applied, applied);
  assert.equal(text(await engine.system('shop').get('order'))?.trimEnd(), 'applied');
  now += 86_400_000;
  await engine.put('a', '2');
  now -= 86_400_000;
  assert.ok((engine.stats().clockAheadMs ?? 0) > 0 && (await engine.resetClock()) > 0 && engine.stats().readCache !== undefined);

  await using follower = await openEngine({ follower: true });
  using snapshot = await engine.takeSnapshot({ valueOf: () => ({ value: bytes('other') }) });
  await follower.installSnapshot(snapshot);
  const [commit] = follower.applyCommitsSync([{ type: 'batch', commands: [{ type: 'set', key: 'b', value: '3' }] }], { now, extraWrites: () => [{ type: 'set', ...FOLLOWER_ONLY, value: '' }] });
  assert.deepEqual([commit?.applied, text(follower.get('a')), text(follower.get('b'))], [true, 'other', '3']);
});

await holds('encoded stores', async () => {
  assert.ok(stores.encoded === encoded && stores.prefixed === prefixed);
  await using engine = await openEngine();
  const sums = encoded(prefixed(engine, 'sum/'), { key: tuple<[string, boolean]>(), value: json<number>() });
  await sums.commit([{ type: 'set', key: ['ada', true], value: 1, ifAbsent: true }]);
  using snapshot = sums.snapshot();
  await sums.update(['bob', false], (sum) => sum + 1, { initial: 1 });
  assert.deepEqual([await sums.hasMany([['bob', false]]), snapshot.get(['bob', false])], [[true], undefined]);
  assert.deepEqual((await sums.fullEntries({ startsWith: ['b'] }).toArray()).map(([, { value }]) => value), [2]);
  assert.deepEqual(await sums.consumeFirst({ through: ['ada'] }), [['ada', true], 1]);
  await using watch = sums.watch({ expiry: true });
  await sums.put(['eve', true], 3, { ttl: 50 });
  assert.deepEqual([(await watch.next()).value?.key, (await watch.next()).value?.type], [['eve', true], 'expire']);
});

await holds('documents and locks', async () => {
  await using engine = await openEngine();
  await useDocuments(engine);
  await useLocks(engine);
  const [first, second] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)];
  const notes = (writing: Uint8Array, ...reading: Uint8Array[]) =>
    encoded(prefixed(engine, 'note/'), { key: 'text', value: encrypted(compressed('text'), { masterKey: { writing, reading }, context: 'notes' }) });
  await notes(first).put('plan', 'secret');
  assert.deepEqual([await reencode(notes(second, first)), await notes(second).get('plan')], [1, 'secret']);
});

await holds('openShared', async () => {
  const options = { dataDir: freshPath(), timeoutMs: 60_000, ...SMALL };
  const owner = await openShared(options);
  await using guest = await openShared(options);
  for (const use of [useStore, useDocuments, useLocks]) await use(guest);
  await owner.increment('visits');
  await owner.close();
  assert.equal(await guest.increment('visits'), 2);
});

await holds('namespaces', async () => {
  await using store = await openEngine();
  await using storage = await StorageManager.open({ store, snapshotDir: freshPath() });
  await storage.updateConfig({ maxNamespaces: 5 });
  assert.equal((await storage.getConfig()).maxNamespaces, 5);
  const shop = await storage.createNamespace('shop', { maxTotalSize: 100 });
  await useStore(shop.store);
  await using watch = shop.watch();
  for (const value of ['first', 'second']) await shop.set('a', value, { ifAbsent: true, ttl: 600_000, contentType: 'text/plain' });
  assert.equal(text((await watch.next()).value?.key), 'a');
  assert.equal(await codeOf(() => shop.set('b', 'b'.repeat(96))), 'NAMESPACES_FULL');
  assert.deepEqual([(await shop.listKeys({ gt: 'a' })).length, await shop.getReceipt('shop', 'none')], [0, undefined]);
  await storage.saveAll('all.bin');
  await storage.createNamespace('copy');
  await storage.loadNamespace('all.bin', 'copy', { from: 'shop', replace: true });
  assert.equal(text(await storage.namespace('copy').store.get('a')), 'first');
});

await holds('the cold tier', async () => {
  await using engine = await openEngine();
  await using store = await TieredStore.open(engine, { objects: new FolderObjects(freshPath()), intervalMs: 0, eraseWithinMs: 60_000, namespaces: false });
  await store.putMany([['a', 'a'.repeat(1000)], ['b', 'b'.repeat(1000)]]);
  await delay(5);
  await store.tier.migrate(0);
  await store.delete('b');
  await store.tier.erase();
  const { values, garbageBytes, failures } = is<TierStats>(await store.tier.stats());
  assert.deepEqual([values, garbageBytes, failures], [1, 0, 0]);
  await using copy = await openEngine();
  using snapshot = await store.takeFullSnapshot();
  await copy.installSnapshot(snapshot);
  assert.equal(copy.get('a')?.length, 1000);
});

await holds('a cluster', async () => {
  const log = new MemoryLog({ seed: 'seed', logBytes: 2 ** 25 });
  log.faults = { duplication: 0.1, loss: 0, delayMs: 0 };
  const dataDir = freshPath();
  const options = { log, name: 'shop', engine: SMALL, timeoutMs: 60_000, replaceAfterMs: 600_000, onWait: () => {}, onWarning: () => {} };
  {
    await using one = await ClusterStore.open({ ...options, dataDir, node: 'one', member: true, copies: 2, create: { logReplicas: 1 } });
    await using two = await ClusterStore.open({ ...options, dataDir: freshPath(), node: 'two', member: false });
    for (const use of [useStore, useDocuments, useLocks]) await use(one);
    const { sequence } = await one.commit([{ type: 'set', key: 'a', value: '1' }], { requestId: 'first' });
    await two.reach(one.position);
    assert.deepEqual([text(await two.local.get('a')), two.resultOf('first')?.sequence, two.members, is<ClusterStats>(two.stats()).members], ['1', sequence, ['one'], 1]);
    assert.equal(await one.removeNode('nobody'), false);

    const auth = createArgon2AesGcmAuth(one, parseMasterKey('11'.repeat(32))!);
    const [, token] = await auth.createApiKey((await auth.createUser('ada', 'a password')).userId, 'all', { scopes: ['admin'] });
    assert.ok((await Promise.all(AUTH_RANGES.map((range) => two.count(range)))).some((count) => count > 0));
    await using server = await serveStore({ store: one, auth, host: '127.0.0.1', port: 0, logLevel: 'silent' });
    await using client = new HttpStore([server.url, server.url], { token, consistency: 'local' });
    assert.equal(text(await client.get('a')), '1');
    await auth.settled();
  }
  assert.deepEqual((await leaveCluster(dataDir, { others: [], deleteMissing: false })).deletedKeys, []);
  await using plain = await openEngine({ dataDir });
  assert.equal(await plain.increment('a'), 2);
});

console.log(`${counts.passed} passed, ${counts.failed} failed`);
// Not by itself: a thread that a broken promise has left behind would keep the process alive.
process.exit(counts.failed > 0 || counts.passed === 0 ? 1 : 0);
