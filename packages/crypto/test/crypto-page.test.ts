/**
 * Proves that `docs/internals/format.md` is correct about the envelope, and `docs/reference/crypto.md` about the forms of hashes
 * and their defaults, by comparing their tables with what the code makes.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ENVELOPE_OVERHEAD_BYTES } from '@htkv/crypto/internal';

import { decodeEnvelope, encodeEnvelope } from '../src/envelope/envelope-format.ts';
import { ARGON2_DEFAULT, encodeArgon2 } from '../src/hash/argon2-parameters.ts';
import { checkScryptCosts, encodeScrypt } from '../src/hash/scrypt-parameters.ts';

const read = (name: string): string =>
  readFileSync(new URL(`../../../docs/${name}`, import.meta.url), 'utf8');
const formats = read('internals/format.md');
const envelope = formats.slice(formats.indexOf('\n## Envelope\n'));

/** The rows of the table whose first column has this heading, as their cells. */
function table(page: string, heading: string): string[][] {
  const rows = page.slice(page.indexOf(`| ${heading} |`)).split('\n');
  return rows.slice(2, rows.indexOf('')).map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

test('the table of the envelope is what the code writes', () => {
  const parts = decodeEnvelope(1, encodeOne());
  const views = [parts.keyId, parts.salt, parts.wrappedKey, parts.commitment];
  const rows = table(envelope, 'offset');
  expect(rows.map(([offset]) => offset)).toEqual([
    '0',
    '1',
    ...[...views, parts.ciphertext].map((view) => `${view.byteOffset}`),
    'end',
  ]);
  expect(rows.slice(2, 6).map(([, bytes]) => bytes)).toEqual(views.map((view) => `${view.byteLength}`));
  expect(Number(/(\d+)\sbytes\slonger/.exec(envelope)?.[1])).toBe(ENVELOPE_OVERHEAD_BYTES);
});

test('the forms and defaults of the hashes are those of the code', () => {
  const salt = new Uint8Array(16);
  const [argon2, scrypt] = [
    encodeArgon2({ ...ARGON2_DEFAULT, keyId: undefined, salt, tag: salt }),
    encodeScrypt({ ...checkScryptCosts({}), keyId: undefined, salt, tag: salt }),
  ].map((hash) => hash.replace(/\$A{22}\$A{22}$/, '$salt$tag'));
  const forms = table(read('reference/crypto.md'), 'hasher').map(([, form]) => form);
  expect(forms.slice(0, 2)).toEqual([`\`${argon2}\``, `\`${scrypt}\``]);
});

/** An envelope in memory of its own, so that offsets of views are offsets in it. */
function encodeOne(): Uint8Array {
  const bytes = (count: number): Uint8Array => new Uint8Array(count);
  return encodeEnvelope(1, {
    keyId: bytes(8),
    salt: bytes(32),
    wrappedKey: bytes(48),
    commitment: bytes(32),
    ciphertext: bytes(16),
  });
}
