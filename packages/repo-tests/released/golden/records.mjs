/** Records that the first release allowed, and records in a form that only a later release can read. */
import assert from 'node:assert/strict';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { ShardedStore } from '@htkv/sharding';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';

import { freshFolder, readJson } from '../lib/checks.mjs';
import { htkvctl } from '../lib/htkvctl.mjs';
import { unpack } from '../lib/pack.mjs';

const LATER_FORM = Uint8Array.of(0xff, 0x48, 0x54, 0x4b, 0x56, 2, 0x7b, 0x7d);
const UNSUPPORTED = { code: 'STATE_RECORD_UNSUPPORTED' };

export const RECORD_CHECKS = {};

const open = (dataDir = freshFolder()) => SingleNodeEngine.open({ dataDir, ballastBytes: 0, memoryBudget: 2 ** 23 });

async function printed(dataDir, line, stdin = '') {
  const env = { HTKV_CONFIG: '', HTKV_DATA_DIR: dataDir };
  const { code, out, err } = await htkvctl(line.split(' '), { stdin: [Buffer.from(stdin)], env });
  assert.equal(code, 0, err);
  return String(out);
}

RECORD_CHECKS["htkvctl shows a program's own keys below auth/"] = async () => {
  const dataDir = freshFolder();
  const engine = await open(dataDir);
  await engine.putMany([['auth/session/1', 'mine'], ['user:1', 'Ada']]);
  await engine.close();
  assert.equal(await printed(dataDir, 'keys'), 'auth/session/1\nuser:1\n');
  assert.equal(await printed(dataDir, 'count --prefix auth/'), '1\n');
  assert.match(await printed(dataDir, 'list --prefix auth/session/'), /mine/);
};

RECORD_CHECKS['a login leaves metadata where it is'] = async () => {
  const { masterKey, users: [user] } = readJson(new URL('../golden/secrets.json', import.meta.url));
  const dataDir = freshFolder();
  unpack(new URL('../golden/stores/auth/store.tar.gz', import.meta.url), dataDir);
  await using engine = await open(dataDir);
  const auth = createArgon2AesGcmAuth(engine, Buffer.from(masterKey, 'hex'));
  assert.equal(await auth.verifyPassword(user.username, user.password), true);
  await auth.settled();
  assert.equal(engine.count({ prefix: 'auth/user_metadata/' }), 0);
  const metadata = await auth.decryptUserMetadata(await auth.findUser(user.username));
  assert.equal(Buffer.from(metadata).toString(), user.metadata);
};

for (const key of ['layout', 'place', 'complete run', 'batch/0']) {
  RECORD_CHECKS[`a later form of the record ${key} of shards is refused by name`] = async () => {
    const dataDirs = [freshFolder(), freshFolder()];
    const store = await ShardedStore.open(await Promise.all(dataDirs.map((dataDir) => open(dataDir))));
    await store.putMany(Array.from({ length: 20 }, (_, index) => [`key:${index}`, 'value']));
    await store.close();
    await using first = await open(dataDirs[0]);
    await using second = await open(dataDirs[1]);
    await first.system('sharding').put(key, LATER_FORM);
    await assert.rejects(ShardedStore.open([first, second]), UNSUPPORTED);
  };
}

RECORD_CHECKS['a later form of the settings of a namespace is refused by name'] = async () => {
  await using engine = await open();
  await engine.system('namespaces').put('names/app', LATER_FORM);
  await assert.rejects(StorageManager.open({ store: engine }), UNSUPPORTED);
};

for (const key of ['owner', 'object/0123456789abcdef']) {
  RECORD_CHECKS[`a later form of the record ${key} of the tier is refused by name`] = async () => {
    const engine = await open();
    await engine.put('photo', new Uint8Array(10_000));
    await engine.system('tiering').put(key, LATER_FORM);
    await using store = await TieredStore.open(engine, { objects: new MemoryObjects() });
    await assert.rejects(store.tier.migrate(0).then(() => store.tier.status()), UNSUPPORTED);
  };
}
