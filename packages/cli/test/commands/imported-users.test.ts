/**
 * Proves that users come in from the files that other systems write, in the encodings that people save them in, that what
 * is refused is named by its line, and that a second import changes nothing.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { HeapLimits } from '@htkv/transfer/internal';
import { expect, test } from 'vitest';

import { hashedUsers } from '../../src/arguments/hashed-users.ts';
import { runCommand, type Completed } from '../captured-io.ts';

const env = { HTKV_MASTER_KEY: '0123456789abcdef'.repeat(4) };
/** Of `correct horse €`. */
const DJANGO = 'pbkdf2_sha256$1000$dXKfS1mXH3u2vzQJ9aBcDe$+yXIG8o0/tPFYEsFOTjGiNUUmhx39KXFe5LQ1g/xc+A=';
/** Of `U*U`, from the tests of the first implementation. */
const BCRYPT = '$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW';

test('users are imported, refusals are named, and a second import changes nothing', async () => {
  const directory = freshDirectory();
  const file = join(directory, 'users.txt');
  const run = (words: readonly string[], stdin = ''): Promise<Completed> =>
    runCommand([...words, '-d', join(directory, 'store')], { env, stdin: [stdin] });
  writeFileSync(
    file,
    `# of the old system\nada:${DJANGO}\n\nbob:$apr1$abcdefgh$1234567890123456789012\ngrace\n`,
  );
  const first = await run(['user', 'import', '--json', file]);
  expect(first).toMatchObject({ code: 1, stdout: '{"imported":1,"existing":0,"refused":2}\n' });
  expect(first.stderr).toMatch(
    /^line 4: .* \(CRYPTO_HASH_MALFORMED\)\nline 5: .*\n1 imported, .*\nerror: 2 of 3 lines/,
  );
  expect(await run(['user', 'import'], `ada:${BCRYPT}\ngrace:${BCRYPT}\n`)).toMatchObject({
    code: 0,
    stderr: '1 imported, 1 already existed, 0 rejected\n',
  });
  expect((await run(['user', 'list'])).stdout).toMatch(/^ada \(.*\)\ngrace \(.*\)\n$/);
  expect(await run(['user', 'passwd', 'ada'], 'correct horse €\na new one\n')).toMatchObject({ code: 0 });
  expect(await run(['user', 'passwd', 'grace'], 'U*U\na new one\n')).toMatchObject({ code: 0 });
  expect(await run(['user', 'import', join(directory, 'none')])).toMatchObject({ code: 1, stdout: '' });
});

test.for(['\n', '\r', 'x'])(
  'input of %j that exceeds the heap is refused, and creates no store',
  async (filler) => {
    const store = join(freshDirectory(), 'store');
    const chunk = Buffer.alloc(2 ** 20, filler);
    const length = filler === 'x' ? 2 ** 12 : Math.ceil(new HeapLimits().valuesMax / chunk.length) + 1;
    const stdin = Array.from({ length }, () => chunk);
    expect(await runCommand(['user', 'import', '-d', store], { env, stdin })).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/too large .*split it.* \(CLI_INPUT\)\n$/) as string,
    });
    expect(existsSync(store)).toBe(false);
  },
);

test('lines are read as htpasswd, shadow files, spreadsheets and Windows write them', () => {
  const bytes = (text: string, encoding: BufferEncoding = 'utf8'): Buffer => Buffer.from(text, encoding);
  const user = { line: 1, name: 'ada', hash: BCRYPT };
  for (const content of [
    bytes(`ada:${BCRYPT}\n`),
    bytes(`\uFEFFada:${BCRYPT}\r\n`),
    bytes(`\uFEFFada:${BCRYPT}\r\n`, 'utf16le'),
    bytes(`ada:${BCRYPT}:19000:0:99999:7:::`),
    bytes(`"ada","${BCRYPT}"`),
    bytes(` ada ;${BCRYPT}\r`),
    bytes(`ada\t${BCRYPT}`),
  ])
    expect(hashedUsers(content)).toEqual([user]);
  const flask = 'scrypt:32768:8:1$salt$00';
  expect(hashedUsers(bytes(`# a\nada:${flask}\nbob`))).toEqual([
    { line: 2, name: 'ada', hash: flask },
    { line: 3, name: 'bob', hash: '' },
  ]);
  expect(() => hashedUsers(bytes('j\u00fcrgen:x', 'latin1'))).toThrow(
    expect.objectContaining({ code: 'CLI_INPUT' }),
  );
});
