/** Proves that the protected ranges hold every key that the package can write, and the key spaces of the page of the format. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { expect, test } from 'vitest';

import { newKeyId, newUserId } from '../../src/base/identifier.ts';
import * as keySpace from '../../src/records/key-space.ts';
import { AUTH_RANGES } from '../../src/rules/record-ranges.ts';

const zeros = (count: number): Uint8Array => new Uint8Array(count);
const [USER_ID, KEY_ID] = [newUserId(zeros), newKeyId(zeros)];
const rangeOf = (key: string): number => AUTH_RANGES.findIndex(({ gte, lt }) => gte <= key && key < lt);

test('every key of the key space is protected', () => {
  for (const [name, each] of Object.entries(keySpace)) {
    if (each === keySpace.idIn) continue;
    const ids = name.startsWith('apiKey') ? [KEY_ID] : [USER_ID, KEY_ID];
    const key: unknown = typeof each === 'function' ? Reflect.apply(each, undefined, ids) : each;
    expect(rangeOf(key instanceof Uint8Array ? new TextDecoder().decode(key) : String(key)), name).not.toBe(
      -1,
    );
  }
});

test('the ranges are those of the page, in key order', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../../docs/internals/format.md'), 'utf8');
  const listed = Array.from(page.matchAll(/^\| `(auth\/[^`]+)` \|/gm), ([, key = '']) =>
    rangeOf(key.replace('<user id>', USER_ID).replace('<key id>', KEY_ID)),
  );
  expect(new Set(listed)).toEqual(new Set(AUTH_RANGES.keys()));
  const bounds = AUTH_RANGES.flatMap(({ gte, lt }) => [gte, lt]);
  expect(bounds).toEqual(bounds.toSorted());
});
