/** The cost of password hashes and envelopes, and of the JavaScript implementations of Argon2 and AES. */
import { createCipheriv, randomBytes } from 'node:crypto';

import {
  AesGcmEncryptor,
  Argon2SecretHasher,
  BcryptSecretHasher,
  ScryptSecretHasher,
  XChaCha20Poly1305Encryptor,
} from '@htkv/crypto';
import { gcm } from '@noble/ciphers/aes.js';
import { argon2id } from '@noble/hashes/argon2.js';

import type { Row, Table } from './report/results.ts';
import { alternate, mediansOf, timed } from './rounds.ts';

const PASSWORD = 'correct horse battery staple';
const CONTEXT = { record: 'auth/user/usr-0123456789abcdef', field: 'metadata' };
const ENCRYPTIONS = 400;

export async function measureCrypto(rounds = 9): Promise<Table> {
  const rows: Row[] = [];
  async function add(title: string, calls: number, call: () => unknown): Promise<void> {
    const times = await alternate(rounds, ['one call'], () =>
      timed(() => Promise.all(Array.from({ length: calls }, call))),
    );
    rows.push({ title, unit: 'ms', figures: mediansOf(times, (ms) => ms / calls) });
  }

  const [key, nonce, page] = [randomBytes(32), randomBytes(12), randomBytes(4096)];
  const hashers = {
    bcrypt: new BcryptSecretHasher(),
    scrypt: new ScryptSecretHasher(),
    Argon2id: new Argon2SecretHasher(),
  };
  for (const [name, hasher] of Object.entries(hashers)) await add(name, 1, () => hasher.hash(PASSWORD));
  await add('Argon2id in JavaScript', 1, () => argon2id(PASSWORD, nonce, { m: 19_456, t: 2, p: 1 }));
  for (const encryptor of [new AesGcmEncryptor(key), new XChaCha20Poly1305Encryptor(key)]) {
    for (const [size, field] of Object.entries({ '64 B': randomBytes(64), '4 KiB': page })) {
      await add(`\`${encryptor.constructor.name}\`, ${size}`, ENCRYPTIONS, () =>
        encryptor.encrypt(field, CONTEXT),
      );
    }
  }
  await add('bare AES-GCM, 4 KiB', ENCRYPTIONS, () => {
    const cipher = createCipheriv('aes-256-gcm', key, nonce);
    return [cipher.update(page), cipher.final(), cipher.getAuthTag()];
  });
  await add('the same in JavaScript', ENCRYPTIONS, () => gcm(key, nonce).encrypt(page));
  return { rounds, rows, isUnranked: true };
}
