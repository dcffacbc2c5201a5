/** Proves that an import can be tried first, and that what is there already is replaced, kept or protected as asked for. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { RAW_KEYS, runCommand } from '../captured-io.ts';
import { contents } from '../damaged-store.ts';
import { storeOf } from '../store-of.ts';

function fileOf(...keys: string[]): string {
  const file = join(freshDirectory(), 'entries.jsonl');
  writeFileSync(file, keys.map((key) => `{"key":"${key}","value":"new"}\n`).join(''));
  return file;
}

const list = async (dataDir: string): Promise<string> => (await runCommand(['list', '-d', dataDir])).stdout;

test('a dry run counts, and changes and creates nothing', async () => {
  const dataDir = await storeOf([['b', 'old']]);
  const before = contents(dataDir);
  expect(await runCommand(['import', '--dry-run', '-d', dataDir, fileOf('a', 'b')])).toMatchObject({
    code: 0,
    stderr: `2 entries to import; 1 of them already in the store\n${RAW_KEYS}`,
  });
  const { stdout } = await runCommand([
    'import',
    '--dry-run',
    '--json',
    '-d',
    dataDir,
    '--skip',
    '1',
    fileOf('a', 'b'),
  ]);
  expect(JSON.parse(stdout)).toEqual({ entries: 1, skipped: 1, stale: 0, existing: 1 });
  expect(contents(dataDir)).toEqual(before);
  const missing = join(freshDirectory(), 'store');
  expect(await runCommand(['import', '--dry-run', '-d', missing, fileOf('a')])).toMatchObject({ code: 0 });
  expect(existsSync(missing)).toBe(false);
});

test('keys that are there are replaced, kept, or no entry is imported', async () => {
  const load = async (choice: string, stdin?: string): Promise<readonly [number, string, string]> => {
    const dataDir = await storeOf([['b', 'old']]);
    const words = ['import', '-d', dataDir, '--existing', choice];
    const { code, stderr } =
      stdin === undefined
        ? await runCommand([...words, fileOf('a', 'b', 'c')])
        : await runCommand(words, { stdin: [stdin] });
    return [code, stderr, await list(dataDir)];
  };
  expect(await load('replace')).toEqual([0, `3 entries imported\n${RAW_KEYS}`, 'a\tnew\nb\tnew\nc\tnew\n']);
  const kept = `2 entries imported; 1 already in the store and left unchanged\n${RAW_KEYS}`;
  expect(await load('keep')).toEqual([0, kept, 'a\tnew\nb\told\nc\tnew\n']);
  const refused = [6, expect.stringMatching(/ \(CLI_CONDITION\)\n$/), 'b\told\n'];
  expect(await load('fail')).toEqual(refused);
  expect(await load('fail', 'key,value\na,1\nb,1\n')).toEqual(refused);
  expect(await load('fail', 'key,value\na,1\nc,1\n')).toEqual([
    0,
    `2 entries imported\n${RAW_KEYS}`,
    'a\t1\nb\told\nc\t1\n',
  ]);
});

test('an export for a spreadsheet keeps formulas as text, and comes back as it was', async () => {
  const values = ['=1+1', "'=1", '-5', '+49 30', '@x', 'a,"b"\r\nc', ' x ', '', "'", '\tx', 'Zoë'];
  const entries = [
    ...values.map((value, index) => [`k${index}`, value] as const),
    ['bin', Uint8Array.of(0xff)] as const,
  ];
  const dataDir = await storeOf(entries);
  const file = join(freshDirectory(), 'x.csv.gz');
  expect(await runCommand(['export', '-d', dataDir, '-o', file])).toMatchObject({ code: 0 });
  const { stdout } = await runCommand(['export', '-d', dataDir, '-f', 'csv']);
  expect(stdout).toMatch(/^\uFEFFkey,value,encoding,expiresAt,endOfExport\r\n/);
  expect(stdout).toContain("\r\nk0,'=1+1,utf8,,\r\n");
  expect(stdout).toContain('\r\nk2,-5,utf8,,\r\n');
  const copy = join(freshDirectory(), 'copy');
  expect(await runCommand(['import', '-d', copy, file])).toMatchObject({
    code: 0,
    stderr: `12 entries imported\n${RAW_KEYS}`,
  });
  expect(await list(copy)).toBe(await list(dataDir));
});

test('an expiry time comes back from a table, also one beyond every date', async () => {
  const expiryTimes = [4_102_444_800_000, Number.MAX_SAFE_INTEGER - 1];
  const dataDir = join(freshDirectory(), 'store');
  const lines = expiryTimes.map((expiresAt, index) =>
    JSON.stringify({ key: `k${index}`, value: '1', expiresAt }),
  );
  await runCommand(['import', '-d', dataDir], { stdin: [lines.join('\n')] });
  const { bytes } = await runCommand(['export', '-d', dataDir, '-f', 'csv']);
  const copy = join(freshDirectory(), 'copy');
  expect(await runCommand(['import', '-d', copy], { stdin: [bytes] })).toMatchObject({ code: 0 });
  const { stdout } = await runCommand(['export', '-d', copy]);
  const found = stdout
    .trimEnd()
    .split('\n')
    .map((line) => (JSON.parse(line) as { expiresAt: number }).expiresAt);
  expect(found).toEqual(expiryTimes);
});

test('an export as an array is JSON, also without entries', async () => {
  for (const entries of [
    [],
    [['a', '1']],
    [
      ['a', '1'],
      ['b', '2'],
    ],
  ] as const) {
    const { stdout } = await runCommand(['export', '-d', await storeOf(entries), '-f', 'json']);
    expect(JSON.parse(stdout)).toMatchObject(entries.map(([key, value]) => ({ key, value })));
  }
});

test('a file named .json has lines, and the export says how to get an array', async () => {
  const file = join(freshDirectory(), 'all.json');
  const { stderr } = await runCommand(['export', '-d', await storeOf([['a', '1']]), '--output', file]);
  expect(stderr).toMatch(/--format json for a single array/);
  expect(readFileSync(file, 'utf8')).toMatch(/^\{"key":"a".*\}\n$/);
});

test('--format names an input format as --from does', async () => {
  const dataDir = await storeOf([]);
  await runCommand(['import', '-d', dataDir, '--format', 'csv'], { stdin: ['key,value\na,b\n'] });
  expect((await runCommand(['get', '-d', dataDir, 'a'])).stdout).toBe('b');
});

test("--key takes MongoDB's ObjectId, and follows the log of NeDB", async () => {
  const dataDir = join(freshDirectory(), 'store');
  const lines = [
    { $$indexCreated: { fieldName: 'n' } },
    { _id: 'gone', n: 1 },
    { _id: 'back', n: 2 },
    { _id: { $oid: '0a' }, n: 3 },
    { $$deleted: true, _id: 'gone' },
    { _id: 'back', $$deleted: true },
    { _id: 'back', n: 4 },
  ];
  const stdin = lines.map((line) => `${JSON.stringify(line)}\n`);
  const { stderr } = await runCommand(['import', '-d', dataDir, '--key', '_id'], { stdin });
  expect(stderr).toMatch(/1 line skipped .*\n2 entries deleted by NeDB/);
  expect(stderr).not.toContain('expired');
  expect((await runCommand(['list', '-d', dataDir])).stdout).toBe(
    '0a\t{"_id":{"$oid":"0a"},"n":3}\nback\t{"_id":"back","n":4}\n',
  );
});
