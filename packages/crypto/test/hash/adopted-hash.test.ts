/**
 * Proves that hashes are taken as other systems write them. Those of PBKDF2 and scrypt were made with Python's hashlib and
 * written as Django, Werkzeug and passlib do.
 */

import { expect, test } from 'vitest';
import {
  adoptedHash,
  Argon2SecretHasher,
  BcryptSecretHasher,
  MigratingSecretHasher,
  Pbkdf2SecretHasher,
  ScryptSecretHasher,
} from '@htkv/crypto';

import { readVectors } from '../read-vectors.ts';

const hasher = new MigratingSecretHasher(
  new Argon2SecretHasher(),
  new ScryptSecretHasher(),
  new BcryptSecretHasher(),
  new Pbkdf2SecretHasher(),
);
const SALT = 'dXKfS1mXH3u2vzQJ9aBcDe';

test.for([
  ['Django', `pbkdf2_sha256$1000$${SALT}$+yXIG8o0/tPFYEsFOTjGiNUUmhx39KXFe5LQ1g/xc+A=`],
  ['Django', `pbkdf2_sha1$1000$${SALT}$vcVVZ+msUb8NC7/7oAorqdqS/QU=`],
  [
    'Django',
    `scrypt$1024$${SALT}$8$1$VXR9n+4l8O7+klqa/8hTjuyKb7aO8JEZlpQ+NKMb/NS6f29+v8htNLEjAALiLmH/ENqq2YGPO4T85p0cZSJKZA==`,
  ],
  ['Werkzeug', `pbkdf2:sha256:1000$${SALT}$fb25c81bca34fed3c5604b053938c688d5149a1c77f4a5c57b92d0d60ff173e0`],
  [
    'Werkzeug',
    `scrypt:1024:8:1$${SALT}$55747d9fee25f0eefe925a9affc8538eec8a6fb68ef0911996943e34a31bfcd4ba7f6f7ebfc86d34b1230002e22e61ff10daaad9818f3b84fce69d1c65224a64`,
  ],
  ['passlib', '$pbkdf2-sha256$1000$8PHy8/T19vf4.fr7/P3./w$v1zK5xnQPN1Zt7vWEeouTu70ulNGRThUYOao/3zl7dA'],
] as const)('a hash of %s is checked: %s', async ([, theirs]) => {
  const hash = adoptedHash(theirs);
  expect(await hasher.verify('correct horse €', hash)).toBe(true);
  expect(await hasher.verify('correct horse', hash)).toBe(false);
  expect(hasher.needsRehash(hash)).toBe(true);
  expect(adoptedHash(hash)).toBe(hash);
});

test('the wrappers of other systems are removed', () => {
  const [argon2, bcrypt] = ['argon2id', 'bcrypt'].map(
    (name) => (readVectors(name) as { hashes: { hash: string }[] }).hashes[0]!.hash,
  );
  for (const hash of [argon2!, bcrypt!]) expect(adoptedHash(hash)).toBe(hash);
  expect(adoptedHash(`argon2${argon2}`)).toBe(argon2);
  expect(adoptedHash(`bcrypt$${bcrypt}`)).toBe(bcrypt);
  expect(adoptedHash(`{CRYPT}${bcrypt}`)).toBe(bcrypt);
});

test('a hash is validated before the secret is read', async () => {
  const codeOf = (hash: string): Promise<unknown> =>
    hasher.verify('\uD800', adoptedHash(hash)).catch((error: { code: string }) => error.code);
  for (const hash of ['', 'secret', '$apr1$salt$hash', '{SHA}hash', '$2b$31$'])
    expect(await codeOf(hash), hash).toBe('CRYPTO_HASH_MALFORMED');
  expect(await codeOf(`pbkdf2_sha256$99999999$${SALT}$${'A'.repeat(43)}=`)).toBe('CRYPTO_HASH_REFUSED');
  const heavy = `$argon2id$v=19$m=1048576,t=4,p=1$${'A'.repeat(22)}$${'A'.repeat(43)}`;
  expect(await codeOf(heavy)).toBe('CRYPTO_SECRET_REFUSED');
  expect(() => adoptedHash('scrypt$1000$saltsalt$8$1$AAAA')).toThrow(
    expect.objectContaining({ code: 'CRYPTO_HASH_MALFORMED' }),
  );
  expect(() => adoptedHash(5 as never)).toThrow(TypeError);
});

test('new hashes of PBKDF2 have as many iterations as OWASP asks for, or as the hash that they replace', async () => {
  const pbkdf2 = new Pbkdf2SecretHasher();
  const hashOf = (iterations: number): string =>
    `$pbkdf2-sha256$i=${iterations}$${'A'.repeat(22)}$${'A'.repeat(43)}`;
  expect([599_999, 600_000].map((iterations) => pbkdf2.needsRehash(hashOf(iterations)))).toEqual([
    true,
    false,
  ]);
  const hash = await pbkdf2.hash('secret', hashOf(600_001));
  expect(hash).toMatch(/^\$pbkdf2-sha256\$i=600001\$[A-Za-z0-9+/]{22}\$[A-Za-z0-9+/]{43}$/);
  expect(pbkdf2.needsRehash(hash)).toBe(false);
  for (const iterations of [599_999, 10_000_001, 1e9])
    expect(() => new Pbkdf2SecretHasher({ iterations })).toThrow(RangeError);
});
