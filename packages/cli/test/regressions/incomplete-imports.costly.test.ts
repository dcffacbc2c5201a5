/** Proves that an import without `--raw` leaves no collection or queue that lacks an entry of its source. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { expect, test } from 'vitest';

import { email, filledApplication, key, openApplication, type User } from '../application.ts';
import { runCommand, type Completed } from '../captured-io.ts';

const REFUSED = { code: 1, stderr: expect.stringMatching(/--raw.* \(CLI_RAW_WRITE\)\n$/) as string };
const DONE = { code: 0 };

const run = (dataDir: string, words: readonly string[], lines: readonly string[] = []): Promise<Completed> =>
  runCommand([...words, '-d', dataDir], { stdin: [lines.join('\n')] });

/** Also has `notes`, without an index, and `sparse`, whose index leaves out a document. */
async function newSource(): Promise<string> {
  const dataDir = freshDirectory();
  await using db = await filledApplication(dataDir, 1);
  const users = [1, 2].map((id) => ({ id, email: `${id}@example.com` }));
  await (await db.collection('notes', { key })).putMany(users);
  const first = { of: (user: User) => (user.id === 1 ? user.email : undefined) };
  const sparse = await db.collection('sparse', { key, indexes: { first } });
  await sparse.putMany(users);
  await sparse.ready();
  return dataDir;
}

/** Without the marks that would refuse a missing line first. */
async function exported(dataDir: string, ...words: string[]): Promise<string[]> {
  const { stdout } = await run(dataDir, ['export', ...words]);
  return stdout
    .replaceAll(/,"endOfExport":\w+|,(?:endOfExport|\d*)(?=\r)/g, '')
    .trimEnd()
    .split('\n');
}

test.for(['collections/users/', 'collections/notes/', 'collections/sparse/', 'queues/mails/'])(
  'an export of %s is refused, whichever line it lacks',
  async (prefix) => {
    const all = await exported(await newSource(), '--prefix', prefix);
    // A worker's `clock` is no part of its queue.
    const lines = all.filter((line) => !line.includes('/clock"'));
    const target = freshDirectory();
    await using db = await openApplication(target);
    for (const index of lines.keys()) {
      expect(await run(target, ['import'], lines.toSpliced(index, 1)), lines[index]).toMatchObject(REFUSED);
      if (index > 0)
        expect(await run(target, ['import', '--skip', String(index)], lines)).toMatchObject(REFUSED);
      expect(await db.store.count()).toBe(0);
    }
    expect(await run(target, ['import', '--dry-run'], lines.slice(1))).toMatchObject(REFUSED);
    expect(await run(target, ['import'], lines.toReversed())).toMatchObject(DONE);
  },
);

test('POST /import refuses an export, whichever line it lacks', async () => {
  const lines = await exported(await newSource(), '--prefix', 'collections/users/');
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory() });
  await using server = await serveStore({ store: engine, host: '127.0.0.1', port: 0, logLevel: 'silent' });
  const post = async (sent: readonly string[], query = ''): Promise<unknown> => {
    const response = await fetch(`${server.url}/import${query}`, { method: 'POST', body: sent.join('\n') });
    return [response.status, await response.text()];
  };
  for (const index of lines.keys())
    expect(await post(lines.toSpliced(index, 1))).toEqual([
      400,
      expect.stringContaining('a part of collections/users/'),
    ]);
  expect(engine.size).toBe(0);
  expect(await post(lines.slice(1), '?allowLoss=true')).toEqual([
    200,
    expect.stringContaining('incomplete collections or queues: 1'),
  ]);
  await engine.clear();
  expect(await post(lines.toReversed())).toEqual([200, `{"imported":${lines.length}}`]);
});

test('a range that cuts a collection is refused', async () => {
  const source = await newSource();
  const lines = await exported(source, '--gte', 'collections/sparse/d#/catalog', '--lt', 'collections/t');
  expect(await run(freshDirectory(), ['import'], lines)).toMatchObject(REFUSED);
  const [first] = await exported(source, '--prefix', 'collections/notes/d/');
  const { key: text, encoding } = JSON.parse(first!) as { key: string; encoding: BufferEncoding };
  const hex = (bytes: Buffer): string => bytes.toString('hex');
  const bounds = ['--gt', hex(Buffer.from(text, encoding)), '--lt', hex(Buffer.from('collections/o'))];
  const rest = await exported(source, '--hex', ...bounds);
  expect(await run(freshDirectory(), ['import'], rest)).toMatchObject(REFUSED);
});

test.for(['jsonl', 'cbor'])('an export as %s is whole after it was resumed', async (format) => {
  const [source, file] = [await newSource(), join(freshDirectory(), 'entries')];
  const words = ['export', '-f', format, '--resume', '-o', file, '--prefix', 'collections/users/'];
  await run(source, words);
  const whole = readFileSync(file);
  for (const bytes of [whole.length >> 1, whole.length - 2]) {
    writeFileSync(file, whole.subarray(0, bytes));
    expect(await run(source, words)).toMatchObject(DONE);
    expect(readFileSync(file)).toEqual(whole);
  }
  expect(await run(freshDirectory(), ['import', file])).toMatchObject(DONE);
});

test('a file that does not number its entries is refused, or has its indexes rebuilt', async () => {
  const [header, ...rows] = await exported(await newSource(), '-f', 'csv', '--prefix', 'collections/users/');
  const codes: unknown[] = [];
  for (const index of rows.keys()) {
    const target = freshDirectory();
    const { code } = await run(target, ['import'], [header!, ...rows.toSpliced(index, 1)]);
    codes.push(code);
    await using db = await openApplication(target);
    const users = await db.collection('users', { key, indexes: { email } });
    await users.ready();
    expect([await users.by.email.count(), await users.verify()]).toEqual([code === 0 ? 2 : 0, []]);
  }
  // Two index entries, the catalog, and two documents.
  expect(codes).toEqual([0, 0, 1, 1, 1]);
});
