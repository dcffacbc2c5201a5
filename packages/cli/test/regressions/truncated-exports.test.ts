/** Proves that an import refuses an export that is cut anywhere after its first line, in every format. */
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
    // A part of a header is no export yet, and the end of the last line has no data.
    const first = format === 'csv' ? file.indexOf('\r') : 1;
    const last = format === 'csv' ? file.lastIndexOf('true') : file.length - (format === 'cbor' ? 1 : 2);
    for (let bytes = first; bytes <= last; bytes += 1)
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
