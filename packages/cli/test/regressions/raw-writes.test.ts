/** Proves that without `--raw`, no command bypasses a collection or a queue, or writes keys that `open` does not show. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { email, filledApplication, key, openApplication } from '../application.ts';
import { runCommand, type Completed } from '../captured-io.ts';

const REFUSED = { code: 1, stderr: expect.stringMatching(/--raw.* \(CLI_RAW_WRITE\)\n$/) as string };

const run = (dataDir: string, line: string, input = ''): Promise<Completed> =>
  runCommand([...line.split(' '), '-d', dataDir], { stdin: [input] });

async function output(dataDir: string, line: string, input?: string): Promise<string> {
  const { code, stdout, stderr } = await run(dataDir, line, input);
  expect(code, stderr).toBe(0);
  return stdout;
}

test('each raw change is refused and changes nothing, unless --raw is given', async () => {
  const dataDir = freshDirectory();
  await using _ = await filledApplication(dataDir);
  const before = await output(dataDir, 'export');
  const cases: [line: string, input?: string][] = [
    ['put settings new'],
    ['put collections/summer/title {}'],
    ['put collections/users/d/3 {}'],
    ['put collections/htkv.values/d/3 {}'],
    ['delete --ignore-missing settings'],
    ['delete --ignore-missing --yes --prefix nothing'],
    ['import', 'key,value\nsettings,new\n'],
    ['import --dry-run', 'SET settings new\n'],
    ['import --existing keep', await output(dataDir, 'export --prefix queues/')],
    ['import', await output(dataDir, 'export --prefix collections/users/')],
    ['import --skip 1', before],
    ['delete --yes --prefix queues/mails/dead/'],
    ['delete --yes --gte collections/users/d/ --lt queues/'],
  ];
  for (const [line, input] of cases) expect(await run(dataDir, line, input), line).toMatchObject(REFUSED);
  const withoutStamps = (lines: string): string => lines.replaceAll(/,"version".*/g, '');
  expect(withoutStamps(await output(dataDir, 'export'))).toBe(withoutStamps(before));
  for (const [line, input] of cases) await output(dataDir, `${line} --raw`, input);
});

test('a store with only a queue has data of open, and one with similar raw keys has none', async () => {
  const [queues, raw] = [freshDirectory(), freshDirectory()];
  await using db = await openApplication(queues);
  await db.queue('mails').add({});
  expect(await run(queues, 'put a 1')).toMatchObject(REFUSED);
  for (const name of ['collections/summer/title', 'queues/checkout', 'a']) await output(raw, `put ${name} 1`);
  expect(await run(raw, 'put collections/users/d/1 {}')).toMatchObject(REFUSED);
});

test('a collection is replaced by deleting it and importing an export', async () => {
  const dataDir = freshDirectory();
  await (await filledApplication(dataDir)).close();
  const exported = await output(dataDir, 'export --prefix collections/');
  await output(dataDir, 'delete --yes --prefix collections/users/');
  await output(dataDir, 'import', exported);
  await using db = await openApplication(dataDir);
  const users = await db.collection('users', { key, indexes: { email } });
  expect([await users.by.email.count(), await users.verify()]).toEqual([2, []]);
});

test('deleting a collection or queue can be repeated', async () => {
  const dataDir = freshDirectory();
  await (await filledApplication(dataDir)).close();
  for (const prefix of ['queues/mails/', 'collections/users/', 'queues/', 'collections/']) {
    await output(dataDir, `delete --yes --prefix ${prefix}`);
    expect(await run(dataDir, `delete --yes --prefix ${prefix}`)).toMatchObject({
      code: 0,
      stderr: '0 keys removed, on disk\n',
    });
    expect(await run(dataDir, `delete --yes --prefix ${prefix}dead/1`)).toMatchObject({ code: 3 });
  }
});

test('a file is refused before its first batch is written', async () => {
  const [dataDir, file] = [freshDirectory(), join(freshDirectory(), 'entries.jsonl')];
  await using db = await filledApplication(dataDir);
  const lines = Array.from(
    { length: 5000 },
    (_, id) => `{"key":"a${id}","value":"","version":1,"timestamp":1}\n`,
  );
  writeFileSync(file, lines.join('') + (await output(dataDir, 'export --prefix queues/')));
  expect(await runCommand(['import', '-d', dataDir, file])).toMatchObject(REFUSED);
  expect(await db.store.has('a0')).toBe(false);
});

test('a part of a collection or queue is left out, and a whole one can be continued', async () => {
  const dataDir = freshDirectory();
  await using _ = await filledApplication(dataDir);
  for (const range of [
    '--prefix queues/mails/dead/',
    '--prefix collections/users/d#',
    '--gte collections/users/d#/catalog --lt d',
  ]) {
    const target = freshDirectory();
    expect(await run(target, 'import', await output(dataDir, `export ${range}`))).toMatchObject(REFUSED);
    expect(await output(target, 'count')).toBe('0\n');
  }
  const [target, all] = [freshDirectory(), await output(dataDir, 'export')];
  await output(target, 'import --raw --allow-loss', all.split('\n').slice(0, 3).join('\n'));
  await output(target, 'import --skip 3', all);
  expect(await output(target, 'keys')).toBe(await output(dataDir, 'keys'));
});

test('collection export names an unreadable entry, for delete --raw', async () => {
  const dataDir = freshDirectory();
  await using _ = await filledApplication(dataDir);
  await output(dataDir, 'put --raw collections/users/d/3 {}');
  const { code, stdout } = await run(dataDir, 'collection export users');
  expect([code, stdout.trimEnd().split('\n').length]).toEqual([1, 3]);
  await output(dataDir, `delete --raw --hex ${/"rawKey":"(\w+)"/.exec(stdout)![1]}`);
  await output(dataDir, 'collection export users');
});

test('queue discard frees the id of a job that was deleted raw', async () => {
  const dataDir = freshDirectory();
  await using db = await filledApplication(dataDir);
  await output(dataDir, 'delete --raw --yes --prefix queues/mails/dead/');
  await output(dataDir, 'queue discard mails job-1');
  expect(await db.queue('mails').add({}, { id: 'job-1' })).toMatchObject({ added: true });
  expect(await db.queue('mails').counts()).toMatchObject({ waiting: 1, dead: 0 });
});
