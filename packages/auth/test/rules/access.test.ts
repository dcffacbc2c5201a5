/**
 * Proves that scopes allow what they say and nothing else: against a model that looks at single keys, with keys of any
 * bytes and ranges of any bounds, and by the cases that a server relies on.
 */
import { scaled } from '@htkv/development/trials';
import { isAllowed, scopeOf, type Access, type Grant, type Role } from '@htkv/auth';
import { AUTH_PREFIX } from '@htkv/auth/internal';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const SEED = 20_261_222;
const ROLES: readonly Role[] = ['read', 'write', 'admin'];

/** Few bytes, so that keys, prefixes and bounds collide; nothing follows 0xff. */
const BYTES = [0x00, 0x61, 0x62, 0xff];
const oneMore = (keys: readonly Buffer[]): Buffer[] =>
  keys.flatMap((key) => BYTES.map((byte) => Buffer.from([...key, byte])));
/** Every key of up to three of those bytes. */
const KEYS = [[Buffer.alloc(0)], oneMore([Buffer.alloc(0)]), oneMore(oneMore([Buffer.alloc(0)]))]
  .flatMap((keys) => [...keys, ...oneMore(keys)])
  .filter((key, index, all) => all.findIndex((other) => other.equals(key)) === index);

const namespace = fc.constantFrom(undefined, 'shop', 'a:b', 'a%3Ab', '', 'Größe@1');
const role = fc.constantFrom(...ROLES);
const grant: fc.Arbitrary<Grant> = fc.record({
  role,
  namespace,
  prefix: fc.constantFrom(undefined, '', 'a', 'ab', 'b', 'b\0', 'bb'),
});
const bound = fc.option(fc.constantFrom(...KEYS), { nil: undefined, freq: 1 });
const range = fc.record({ prefix: bound, gt: bound, gte: bound, lt: bound, lte: bound });

/** The model: whether a grant allows this for one key. */
function isGranted(given: Grant, access: Access, key: Buffer): boolean {
  if (ROLES.indexOf(given.role) < ROLES.indexOf(access.role)) return false;
  if (given.namespace === undefined && given.prefix === undefined) return true;
  const beginning = Buffer.from(given.prefix ?? '');
  return given.namespace === access.namespace && key.subarray(0, beginning.length).equals(beginning);
}

function isInside(key: Buffer, { prefix, gt, gte, lt, lte }: NonNullable<Access['range']>): boolean {
  const to = (other: unknown): number => Buffer.compare(key, other as Buffer);
  if (prefix !== undefined && !key.subarray(0, prefix.length).equals(prefix as Buffer)) return false;
  if ((gt !== undefined && to(gt) <= 0) || (gte !== undefined && to(gte) < 0)) return false;
  return !((lt !== undefined && to(lt) >= 0) || (lte !== undefined && to(lte) > 0));
}

test('a key is allowed if one of the scopes grants it, and only then', () => {
  fc.assert(
    fc.property(
      fc.array(grant, { maxLength: 3 }),
      role,
      namespace,
      fc.constantFrom(...KEYS),
      (given, ...asked) => {
        const [wanted, place, key] = asked;
        const access: Access = { role: wanted, namespace: place, key };
        expect(isAllowed(given.map(scopeOf), access)).toBe(
          given.some((each) => isGranted(each, access, key)),
        );
      },
    ),
    { seed: SEED, numRuns: scaled(1_000) },
  );
});

test('what is allowed for a range is allowed for each key in it', () => {
  let allowed = 0;
  fc.assert(
    fc.property(grant, range, (given, keys) => {
      const access: Access = { role: 'read', namespace: given.namespace, range: keys };
      if (!isAllowed([scopeOf(given)], access)) return;
      const inside = KEYS.filter((key) => isInside(key, keys));
      allowed += inside.length;
      expect(inside.every((key) => isGranted(given, access, key))).toBe(true);
    }),
    { seed: SEED, numRuns: scaled(1_000) },
  );
  expect(allowed).toBeGreaterThan(1_000);
});

test('a scope allows the range that it names and every part of it, more scopes never allow less, and a role includes those before it', () => {
  fc.assert(
    fc.property(grant, range, fc.array(fc.string(), { maxLength: 3 }), (given, bounds, others) => {
      const named = given.prefix === undefined ? undefined : { ...bounds, prefix: given.prefix };
      for (const lower of ROLES.slice(0, ROLES.indexOf(given.role) + 1)) {
        const access: Access = { role: lower, namespace: given.namespace, range: named };
        expect(isAllowed([...others, scopeOf(given)], access)).toBe(true);
      }
    }),
    { seed: SEED, numRuns: scaled(500) },
  );
});

test('no scope allows a record of a user or an API key, by itself, in a range or with any bounds', () => {
  const all = ['admin', 'admin:', 'write:auth/', 'read:auth/user/'];
  for (const wanted of ROLES) {
    for (const key of [
      'auth/user/usr-',
      'auth/secret',
      'auth/user/usr-0123456789abcdef',
      'auth/apikey/key-\xff',
    ])
      expect(isAllowed(all, { role: wanted, key })).toBe(false);
    for (const range of [{ prefix: `${AUTH_PREFIX}user/usr-` }, { gte: 'auth/secret', lte: 'auth/secret' }])
      expect(isAllowed(all, { role: wanted, range })).toBe(false);
    for (const key of [
      'auth',
      'auth/',
      'auth/session/1',
      'auth/secrets',
      'auth/user',
      'auth/user/42',
      'auth/apikey/stripe',
      'auth0',
      'authors/1',
      'x/auth/',
    ])
      expect(isAllowed(all, { role: wanted, key })).toBe(true);
    // A range that contains them is returned without them.
    expect(isAllowed(all, { role: wanted, range: {} })).toBe(true);
    expect(isAllowed(all, { role: wanted, namespace: 'shop', key: 'auth/secret' })).toBe(true);
  }
});

test('what concerns a namespace or the store as a whole needs a scope for the whole', () => {
  const allowed = (scope: string): boolean[] => [
    isAllowed([scope], { role: 'admin' }),
    isAllowed([scope], { role: 'read' }),
    isAllowed([scope], { role: 'write', namespace: 'shop' }),
    isAllowed([scope], { role: 'write', namespace: 'shop', range: {} }),
  ];
  expect(allowed('admin')).toEqual([true, true, true, true]);
  expect(allowed('write')).toEqual([false, true, true, true]);
  expect(allowed('admin:')).toEqual([false, false, false, false]);
  expect(allowed('admin@shop')).toEqual([false, false, true, true]);
  expect(allowed('write@shop:')).toEqual([false, false, false, true]);
  expect(allowed('write@shop:a')).toEqual([false, false, false, false]);
});

test('other words allow nothing, and nothing that is asked throws', () => {
  const words = [
    '',
    'Read',
    'reader',
    ' read',
    'read ',
    'deploy',
    'read,write',
    '*',
    'admin/',
    '@shop',
    ':',
    'read@%',
  ];
  for (const word of words) expect(isAllowed([word], { role: 'read', key: 'a' }), word).toBe(false);
  expect(isAllowed([], { role: 'read', key: 'a' })).toBe(false);
  expect(isAllowed(['read@shop'], { role: 'read', namespace: '\uD800', key: 'a' })).toBe(false);
});
