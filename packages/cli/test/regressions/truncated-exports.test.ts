/** Proves that an import refuses an export that is cut anywhere, in every format. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

import { runCommand, type Completed } from '../captured-io.ts';

const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };
const TRUNCATED = {
  code: 1,
  stderr: expect.stringMatching(/truncated.*endOfExport.*--allow-loss/) as string,
};

async function storeWith(keys: readonly string[]): Promise<string> {
  const dataDir = freshDirectory();
  await using engine = await SingleNodeEngine.open({ dataDir, ...SMALL });
  await engine.putMany(keys.map((key) => [key, `value of ${key}`]));
  return dataDir;
}

async function exportOf(dataDir: string, format: string): Promise<Buffer> {
  const file = join(freshDirectory(), 'export');
  expect(await runCommand(['export', '-d', dataDir, '-f', format, '-o', file])).toMatchObject({ code: 0 });
  return readFileSync(file);
}

const dryRun = (input: Uint8Array | string, ...words: string[]): Promise<Completed> =>
  runCommand(['import', '--dry-run', '--json', '-d', join(freshDirectory(), 'new'), ...words], {
    stdin: [input],
  });

const linesOf = (file: Buffer): string[] => file.toString().split(/(?<=\n)/);

test.for(['jsonl', 'json', 'csv', 'cbor'])('%s is refused wherever it is cut', async (format) => {
  for (const keys of [[], ['a'], ['a', 'b', 'c']]) {
    const file = await exportOf(await storeWith(keys), format);
    const whole = await dryRun(file);
    expect([whole.code, JSON.parse(whole.stdout)]).toMatchObject([0, { entries: keys.length }]);
    if (keys.length === 0) continue;
    expect(whole.stderr).toBe('');
    // The end of the last line has no data.
    const last = format === 'csv' ? file.lastIndexOf(',') + 1 : file.length - (format === 'cbor' ? 1 : 2);
    for (let bytes = 0; bytes <= last; bytes += 1)
      expect((await dryRun(file.subarray(0, bytes))).code, `${bytes} bytes`).toBe(1);
  }
});

test('a filtered export is imported with either remedy, and joined ones only if each is whole', async () => {
  const lines = linesOf(await exportOf(await storeWith(['a', 'b', 'c']), 'jsonl'));
  const [whole, part] = [lines.join(''), lines.slice(0, 2).join('')];
  for (const input of [part, part + whole, whole + part])
    expect(await dryRun(input)).toMatchObject(TRUNCATED);
  expect(await dryRun(part, '--key', 'key')).toMatchObject(TRUNCATED);
  expect(await dryRun(part, '--allow-loss')).toMatchObject({ code: 0 });
  for (const input of [part.replace(',"endOfExport":false', ''), whole + whole, lines.toReversed().join('')])
    expect(await dryRun(input)).toMatchObject({ code: 0 });
});

test('a CSV row that is cut within its value is not written', async () => {
  const file = await exportOf(await storeWith(['a', 'b']), 'csv');
  const dataDir = freshDirectory();
  const stdin = [file.subarray(0, file.indexOf(' of b'))];
  expect(await runCommand(['import', '-d', dataDir], { stdin })).toMatchObject(TRUNCATED);
  await using engine = await SingleNodeEngine.open({ dataDir, ...SMALL });
  expect(engine.has('b')).toBe(false);
});

test.for(['jsonl', 'cbor'])('a resumed %s export gets its end, also without further keys', async (format) => {
  for (const isRestDeleted of [false, true]) {
    const dataDir = await storeWith(['a', 'b', 'c']);
    const file = join(freshDirectory(), 'export');
    writeFileSync(file, (await exportOf(dataDir, format)).subarray(0, format === 'cbor' ? -1 : -4));
    if (isRestDeleted) await runCommand(['delete', '-d', dataDir, 'c']);
    for (let round = 0; round < 2; round += 1) {
      const resumed = await runCommand(['export', '-d', dataDir, '-f', format, '-o', file, '--resume']);
      expect(resumed).toMatchObject({ code: 0 });
      expect(JSON.parse((await dryRun(readFileSync(file))).stdout)).toMatchObject({
        entries: isRestDeleted ? 2 : 3,
      });
    }
  }
});

test.for([
  ['jsonl', 1],
  ['cbor', 1],
  ['jsonl', 2 ** 20 + 1],
  ['cbor', 2 ** 20 + 1],
] as const)(
  'POST /import refuses a cut %s export of a server, with values of %d bytes',
  async ([format, bytes]) => {
    await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ballastBytes: 0 });
    await using server = await serveStore({ store: engine, port: 0, logLevel: 'silent' });
    await engine.putMany(['first', 'second'].map((key) => [key, 'x'.repeat(bytes)]));
    const file = Buffer.from(await (await fetch(`${server.url}/export?format=${format}`)).arrayBuffer());
    const post = async (body: Uint8Array, query = ''): Promise<unknown> =>
      (await fetch(`${server.url}/import${query}`, { method: 'POST', body })).json();
    const part = file.subarray(0, format === 'cbor' ? file.indexOf('ckey', 2) - 1 : file.indexOf('\n') + 1);
    expect(await post(part)).toMatchObject({
      code: 'SERVER_REQUEST_INVALID',
      error: expect.stringMatching(/truncated.*allowLoss=true/) as string,
    });
    expect(await post(part, '?allowLoss=true')).toMatchObject({ imported: 1 });
    expect(await post(file)).toEqual({ imported: 2 });
    expect(engine.size).toBe(2);
  },
);

test.for(['jsonl', 'csv'])('%s is refused without its beginning or its middle', async (format) => {
  const lines = linesOf(await exportOf(await storeWith(['a', 'b', 'c', 'd']), format));
  for (const lost of [-4, -3, -2]) {
    const input = lines.toSpliced(lost, 1).join('');
    expect(await dryRun(input)).toMatchObject(TRUNCATED);
    expect(await dryRun(input, '--allow-loss')).toMatchObject({ code: 0 });
  }
});

test('a resumed export counts the entries of all its runs', async () => {
  const [dataDir, file] = [await storeWith(['a', 'b', 'c', 'd']), join(freshDirectory(), 'export')];
  const whole = await exportOf(dataDir, 'jsonl');
  writeFileSync(file, linesOf(whole).slice(0, 2).join(''));
  await runCommand(['export', '-d', dataDir, '-o', file, '--resume']);
  expect(readFileSync(file, 'utf8')).toBe(whole.toString());
});

test('an input without entries is refused unless it shows that it is whole', async () => {
  for (const input of ['', '\n', '\u001F', 'key,value']) {
    expect(await dryRun(input)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/no entries.*--allow-loss/) as string,
    });
    expect(await dryRun(input, '--allow-loss')).toMatchObject({ code: 0 });
  }
  for (const input of ['[]', '{}', 'key,value\n']) expect(await dryRun(input)).toMatchObject({ code: 0 });
});

test('POST /import refuses an empty body, but not the export of an empty store', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...SMALL });
  await using server = await serveStore({ store: engine, port: 0, logLevel: 'silent' });
  const post = async (body: string): Promise<number> =>
    (await fetch(`${server.url}/import`, { method: 'POST', body })).status;
  expect([await post(''), await post(await (await fetch(`${server.url}/export`)).text())]).toEqual([
    400, 200,
  ]);
});

test('rows of data above a CSV header are a loss, and titles are not', async () => {
  const table = 'key,value\nc,3\n';
  expect(await dryRun(`a,1\nb,2\n${table}`)).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/row 1.*above the header.*--allow-loss/) as string,
  });
  expect(await dryRun(`a,1\n${table}`, '--allow-loss')).toMatchObject({ code: 0 });
  for (const title of ['Prices', 'Prices,', 'Prices, March 2027', 'Exported:,2027-03-01', '# a,1', 'sep=,'])
    expect(await dryRun(`${title}\n${table}`), title).toMatchObject({ code: 0 });
});

test('--skip beyond the file is refused, and skipped entries are not said to be on disk', async () => {
  const lines = linesOf(await exportOf(await storeWith(['a', 'b', 'c']), 'jsonl'));
  const run = (stdin: string[], skip: string): Promise<Completed> =>
    runCommand(['import', '-d', freshDirectory(), '--skip', skip], { stdin });
  const refused = { code: 2, stderr: expect.stringContaining('only 3 entries') as string };
  expect([await run(lines, '4'), await dryRun(lines.join(''), '--skip', '4')]).toMatchObject([
    refused,
    refused,
  ]);
  expect(await run(lines, '3')).toMatchObject({ code: 0 });
  expect((await run(lines.slice(0, 2), '1')).stderr).not.toContain('on disk');
});
