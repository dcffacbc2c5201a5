/** Continuous backups and a backup file. */
import assert from 'node:assert/strict';
import { join } from 'node:path';

import { open } from 'hightower-kv';
import { createArgon2AesGcmAuth } from 'hightower-kv/auth';
import { continuousBackup, restoreBackup } from 'hightower-kv/backup';

import { freshFolder, includes } from '../../lib/checks.mjs';
import { skip } from '../../lib/clock.mjs';
import { openAsOriginal, openEngine, QUIET, takeImage, text } from '../../lib/contents.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';
import { loadObjects, saveObjects } from '../../lib/objects.mjs';
import { checkApplication, writeApplication } from '../application.mjs';

const PASSWORDS = { old: 'correct horse battery staple', current: 'a staple for a horse battery' };

const authOf = (engine) => createArgon2AesGcmAuth(engine, new Uint8Array(32).fill(5));

async function checkUsers(dataDir, { tokens }) {
  await using engine = await openEngine(dataDir);
  const auth = authOf(engine);
  includes(await auth.authenticateApiKey(tokens.kept), { label: 'kept', scopes: ['read:orders/'] });
  for (const name of ['revoked', 'orphaned']) assert.equal(await auth.authenticateApiKey(tokens[name]), undefined, name);
  assert.deepEqual([await auth.verifyPassword('ada', PASSWORDS.current), await auth.findUser('grace'), engine.getString('orders/1')], [true, undefined, 'later']);
  await auth.settled();
}

export const sets = {
  'continuous-backup': {
    about: 'the continuous backup of `open`, and its directory, once closed and once killed',
    async write(folder, work) {
      const [dataDir, backup] = [join(work, 'store'), join(work, 'backup')];
      let expected;
      {
        await using db = await open(dataDir, { ...QUIET, backup });
        expected = await writeApplication(db);
      }
      takeImage(dataDir, join(folder, 'closed', 'store'));
      saveObjects(backup, join(folder, 'closed'));
      await using db = await open(dataDir, { ...QUIET, backup });
      await db.store.put('raw/unshipped', 'only in the directory');
      takeImage(dataDir, join(folder, 'killed', 'store'));
      saveObjects(backup, join(folder, 'killed'));
      return expected;
    },
    async check(folder, expected) {
      {
        await using restored = await open(freshFolder(), { ...QUIET, backup: loadObjects(join(folder, 'closed'), freshFolder()) });
        await checkApplication(restored, expected);
      }
      for (const name of ['closed', 'killed']) {
        const [dataDir, backup, restored] = [join(folder, name, 'store'), loadObjects(join(folder, name)), freshFolder()];
        await (await openAsOriginal(dataDir)).close();
        {
          await using db = await open(dataDir, { ...QUIET, backup });
          await checkApplication(db, expected);
        }
        await restoreBackup({ from: backup, dataDir: restored });
        await using db = await open(restored, QUIET);
        includes(await (await db.collection('users', { key: ({ id }) => id, indexes: { email: { of: ({ email }) => email, unique: true } } })).get(1), { email: 'new@example.com' });
        assert.equal(await db.store.has('raw/unshipped'), name === 'killed');
      }
    },
  },

  users: {
    about: 'users and API keys, after a changed password, a revoked key and a deleted user; closed; its continuous backup and a backup file',
    async write(folder, work) {
      const [dataDir, tokens] = [join(folder, 'store'), {}];
      let before;
      {
        await using engine = await openEngine(dataDir);
        await using backup = await continuousBackup(engine, { to: join(work, 'backup') });
        const auth = authOf(engine);
        const [ada, grace] = [await auth.createUser('ada', PASSWORDS.old), await auth.createUser('grace', PASSWORDS.old)];
        const [revoked, token] = await auth.createApiKey(ada.userId, 'revoked');
        [, tokens.orphaned] = await auth.createApiKey(grace.userId, 'orphaned');
        tokens.revoked = token;
        await engine.put('orders/1', 'earlier');
        await backup.flush();
        skip(1000);
        before = Date.now();
        skip(1000);
        await auth.changePassword('ada', PASSWORDS.old, PASSWORDS.current);
        await auth.revokeApiKey(revoked.keyId);
        await auth.deleteUser(grace.userId);
        [, tokens.kept] = await auth.createApiKey(ada.userId, 'kept', { scopes: ['read:orders/'] });
        await engine.put('orders/1', 'later');
        await auth.settled();
      }
      saveObjects(join(work, 'backup'), folder);
      includes(await htkvctl(['backup', '-d', dataDir, join(folder, 'files', 'users.backup')]), { code: 0 });
      return { tokens, before };
    },
    async check(folder, expected) {
      const [from, latest, earlier, fromFile] = [loadObjects(folder), freshFolder(), freshFolder(), join(folder, 'restored')];
      await restoreBackup({ from, dataDir: latest });
      includes(await htkvctl(['restore', join(folder, 'files', 'users.backup'), fromFile]), { code: 0 });
      for (const dataDir of [join(folder, 'store'), latest, fromFile]) await checkUsers(dataDir, expected);
      await restoreBackup({ from, dataDir: earlier, at: expected.before });
      await using engine = await openEngine(earlier);
      assert.equal(text(engine.get('orders/1')), 'earlier');
    },
  },
};
