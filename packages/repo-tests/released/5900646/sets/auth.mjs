/** Users that came with the password hashes of other systems, and what else is new in the records of users and API keys. */
import assert from 'node:assert/strict';
import { pbkdf2Sync, scryptSync } from 'node:crypto';
import { join } from 'node:path';

import { createArgon2AesGcmAuth } from 'hightower-kv/auth';
import { Argon2SecretHasher, BcryptSecretHasher } from 'hightower-kv/crypto';

import { includes } from '../../lib/checks.mjs';
import { openEngine, text } from '../../lib/contents.mjs';

const MASTER_KEY = new Uint8Array(32).fill(0x33);
const SALT = 'saltsaltsalt';
const SOURCE = { source: '192.0.2.7' };

const passwordOf = (name) => `the password of ${name} ✓`;
const pbkdf2 = (password, digest, bytes) => pbkdf2Sync(password, SALT, 2000, bytes, digest);
const scrypt = (password) => scryptSync(password, SALT, 64, { N: 1024, r: 8, p: 1 });
const dotted = (bytes) => Buffer.from(bytes).toString('base64').replaceAll('+', '.').replaceAll('=', '');
const bcrypt = (password) => new BcryptSecretHasher({ cost: 10 }).hash(password);

/** By the name of the user: the hash of a password, as the other system spells it. */
const HASHES = {
  'django-pbkdf2': (password) => `pbkdf2_sha256$2000$${SALT}$${pbkdf2(password, 'sha256', 32).toString('base64')}`,
  'django-pbkdf2-sha1': (password) => `pbkdf2_sha1$2000$${SALT}$${pbkdf2(password, 'sha1', 20).toString('base64')}`,
  'django-scrypt': (password) => `scrypt$1024$${SALT}$8$1$${scrypt(password).toString('base64')}`,
  'django-argon2': async (password) => `argon2${await new Argon2SecretHasher().hash(password)}`,
  'werkzeug-pbkdf2': (password) => `pbkdf2:sha512:2000$${SALT}$${pbkdf2(password, 'sha512', 64).toString('hex')}`,
  'werkzeug-scrypt': (password) => `scrypt:1024:8:1$${SALT}$${scrypt(password).toString('hex')}`,
  passlib: (password) => `$pbkdf2-sha256$2000$${dotted(SALT)}$${dotted(pbkdf2(password, 'sha256', 32))}`,
  php: async (password) => (await bcrypt(password)).replace('$2b$', () => '$2y$'),
  ldap: async (password) => `{CRYPT}${await bcrypt(password)}`,
};

export const sets = {
  'imported-users': {
    about: 'hashes of Django, Werkzeug, passlib, PHP and LDAP before the first login; metadata in records of its own; a known source; closed',
    async check(folder, { token, writtenAt }) {
      // A source is known for 90 days.
      const now = () => writtenAt + 60_000;
      await using engine = await openEngine(join(folder, 'engine'), { clock: now });
      const auth = createArgon2AesGcmAuth(engine, MASTER_KEY, { now, throttle: { forgetAfterMs: 2 ** 43, freeAttempts: 3, failuresMax: 3 } });
      await auth.check();
      for (const name of Object.keys(HASHES)) {
        assert.equal(text(await auth.decryptUserMetadata(await auth.findUser(name))), `from ${name}`);
        assert.equal(await auth.verifyPassword(name, passwordOf(name)), true, `the password of ${name}`);
      }
      assert.equal(await auth.verifyPassword('passlib', 'another one'), false);
      await assert.rejects(auth.verifyPassword('ada', passwordOf('ada')), { code: 'AUTH_THROTTLED' }, 'three failures lock the name');
      assert.equal(await auth.verifyPassword('ada', passwordOf('ada'), SOURCE), true, 'but not for a known source');
      assert.equal(text(await auth.decryptUserMetadata(await auth.findUser('ada'))), 'set later');
      const key = await auth.authenticateApiKey(token);
      includes(key, { label: 'changed', scopes: ['write@shop:orders/'], expiresAt: undefined });
      assert.equal(text(await auth.decryptApiKeyMetadata(key)), 'of the key');
      await auth.settled();
    },
  },
};
