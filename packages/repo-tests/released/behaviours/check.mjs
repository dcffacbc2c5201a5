/** Calls and command lines that the first release accepted and the second did not, and records in a later form. */
import '../5900646/lib/resolve.mjs';

import assert from 'node:assert/strict';

import { finish, freshFolder, holds, readJson } from '../5900646/lib/checks.mjs';
import { unpack } from '../golden/pack.mjs';

const { htkvctl } = await import('../lib/htkvctl.mjs');
const { createArgon2AesGcmAuth } = await import('@htkv/auth');
const { SingleNodeEngine } = await import('@htkv/engine');
const { StorageManager } = await import('@htkv/namespaces');
const { ShardedStore } = await import('@htkv/sharding');
const { TieredStore } = await import('@htkv/tiering');
const { MemoryObjects } = await import('@htkv/tiering/testing');

const CUT = 'title:a\u{1f600}'.slice(0, 8);
const LATER_FORM = Uint8Array.of(0xff, 0x48, 0x54, 0x4b, 0x56, 2, 0x7b, 0x7d);
const UNSUPPORTED = { code: 'STATE_RECORD_UNSUPPORTED' };

const open = (dataDir = freshFolder()) => SingleNodeEngine.open({ dataDir, ballastBytes: 0, memoryBudget: 2 ** 23 });

async function printed(dataDir, line, stdin = '') {
  const env = { HTKV_CONFIG: '', HTKV_DATA_DIR: dataDir };
  const { code, out, err } = await htkvctl(line.split(' '), { stdin: [Buffer.from(stdin)], env });
  assert.equal(code, 0, err);
  return String(out);
}

await holds("htkvctl shows a program's own keys below auth/", async () => {
  const dataDir = freshFolder();
  const engine = await open(dataDir);
  await engine.putMany([['auth/session/1', 'mine'], ['user:1', 'Ada']]);
  await engine.close();
  assert.equal(await printed(dataDir, 'keys'), 'auth/session/1\nuser:1\n');
  assert.equal(await printed(dataDir, 'count --prefix auth/'), '1\n');
  assert.match(await printed(dataDir, 'list --prefix auth/session/'), /mine/);
});

for (const more of ['"expiration":3600', '"ttl":3600', '"flags":0']) {
  await holds(`a line with ${more} imports`, async () => {
    const dataDir = freshFolder();
    await printed(dataDir, 'import -', `{"key":"a","value":"1",${more}}\n`);
    assert.equal((await printed(dataDir, 'get a')).trim(), '1');
  });
}

await holds('text that was cut inside an emoji imports', async () => {
  const dataDir = freshFolder();
  await printed(dataDir, 'import -', `${JSON.stringify({ key: CUT, value: CUT })}\n`);
  await using engine = await open(dataDir);
  assert.equal(engine.getString(CUT), CUT.toWellFormed());
});

await holds('text that was cut inside an emoji is a key', async () => {
  await using engine = await open();
  await engine.put(CUT, 'stored');
  assert.deepEqual([engine.getString(CUT), engine.getPrefix(CUT).length], ['stored', 1]);
  assert.equal(await engine.delete(CUT), 'removed');
});

await holds('forEach can call delete of a transaction', async () => {
  await using engine = await open();
  await engine.putMany([['a', '1'], ['b', '2']]);
  await engine.transaction((transaction) => ['a', 'b'].forEach(transaction.delete, transaction));
  assert.equal(engine.size, 0);
});

await holds('an expired API key is made and rotated, and a login leaves metadata where it is', async () => {
  const { masterKey, users: [user] } = readJson(new URL('../golden/secrets.json', import.meta.url));
  const dataDir = freshFolder();
  unpack(new URL('../golden/stores/auth/store.tar.gz', import.meta.url), dataDir);
  await using engine = await open(dataDir);
  const auth = createArgon2AesGcmAuth(engine, Buffer.from(masterKey, 'hex'));
  const [{ keyId }] = await auth.createApiKey(user.userId, 'expired', { expiresAt: 1 });
  const [, token] = await auth.rotateApiKey(keyId);
  assert.equal(await auth.authenticateApiKey(token), undefined);
  assert.equal(await auth.verifyPassword(user.username, user.password), true);
  await auth.settled();
  assert.equal(engine.count({ prefix: 'auth/user_metadata/' }), 0);
  const metadata = await auth.decryptUserMetadata(await auth.findUser(user.username));
  assert.equal(Buffer.from(metadata).toString(), user.metadata);
});

for (const key of ['layout', 'place', 'complete run', 'batch/0']) {
  await holds(`a later form of the record ${key} of shards is refused by name`, async () => {
    const dataDirs = [freshFolder(), freshFolder()];
    const store = await ShardedStore.open(await Promise.all(dataDirs.map(open)));
    await store.putMany(Array.from({ length: 20 }, (_, index) => [`key:${index}`, 'value']));
    await store.close();
    await using first = await open(dataDirs[0]);
    await using second = await open(dataDirs[1]);
    await first.system('sharding').put(key, LATER_FORM);
    await assert.rejects(ShardedStore.open([first, second]), UNSUPPORTED);
  });
}

await holds('a later form of the settings of a namespace is refused by name', async () => {
  await using engine = await open();
  await engine.system('namespaces').put('names/app', LATER_FORM);
  await assert.rejects(StorageManager.open({ store: engine }), UNSUPPORTED);
});

for (const key of ['owner', 'object/0123456789abcdef']) {
  await holds(`a later form of the record ${key} of the tier is refused by name`, async () => {
    const engine = await open();
    await engine.put('photo', new Uint8Array(10_000));
    await engine.system('tiering').put(key, LATER_FORM);
    await using store = await TieredStore.open(engine, { objects: new MemoryObjects() });
    await assert.rejects(store.tier.migrate(0).then(() => store.tier.status()), UNSUPPORTED);
  });
}

finish();
