/** Proves that a raw write into a collection or a queue prints a warning whose remedy works, and that harmless ones print none. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test } from 'vitest';

import { email, filledApplication, key, openApplication } from '../application.ts';
import { runCommand, type Completed } from '../captured-io.ts';

const run = (dataDir: string, line: string, input = ''): Promise<Completed> =>
  runCommand([...line.split(' '), '-d', dataDir], { stdin: [input] });

/** The folders that a successful command warns of. */
async function warnings(dataDir: string, line: string, input?: string): Promise<string[]> {
  const { code, stderr } = await run(dataDir, line, input);
  expect(code, stderr).toBe(0);
  return stderr.match(/(?<=^warning: )\S+/gm) ?? [];
}

test('an import that replaces the catalog warns, and repair() restores the indexes', async () => {
  const [live, staging] = [freshDirectory(), freshDirectory()];
  const options = { key, indexes: { id: key, email } };
  await using db = await filledApplication(live);
  const users = await db.collection('users', options);
  await users.ready();
  await using other = await openApplication(staging);
  const staged = await other.collection('users', options);
  await staged.put({ id: 9, email: 'new' });
  await staged.ready();
  const { stdout } = await run(staging, 'export');
  for (const line of ['import --dry-run', 'import'])
    expect(await warnings(live, line, stdout)).toEqual(['collections/users/']);
  await users.repair();
  expect(await users.by.email.get('1@example.com')).toMatchObject({ id: 1 });
  expect(await users.verify()).toEqual([]);
});

test('an import into an empty store warns only if parts are missing', async () => {
  const dataDir = freshDirectory();
  await using _ = await filledApplication(dataDir);
  const copy = async (line: string): Promise<string[]> =>
    warnings(freshDirectory(), 'import', (await run(dataDir, line)).stdout);
  expect(await copy('export')).toEqual([]);
  expect(await copy('export --prefix queues/mails/dead/')).toEqual(['queues/mails/']);
  expect(await copy('export --prefix collections/users/d#')).toEqual(['collections/users/']);
  expect(await copy('export --gte collections/users/d#/catalog')).toEqual(['collections/users/']);
});

test('put warns, and collection export names the entry to delete', async () => {
  const dataDir = freshDirectory();
  await using _ = await filledApplication(dataDir);
  expect(await warnings(dataDir, 'put collections/summer/title {}')).toEqual([]);
  expect(await warnings(dataDir, 'put collections/users/d/3 {} --json')).toEqual(['collections/users/']);
  const { code, stdout } = await run(dataDir, 'collection export users');
  expect([code, stdout.trimEnd().split('\n').length]).toEqual([1, 3]);
  const line = `delete --ignore-missing --hex ${/"rawKey":"(\w+)"/.exec(stdout)![1]}`;
  expect([await warnings(dataDir, line), await warnings(dataDir, line)]).toEqual([
    ['collections/users/'],
    [],
  ]);
  expect((await run(dataDir, 'collection export users')).code).toBe(0);
});

test('deleting a range warns of the collections and queues that it cuts', async () => {
  const dataDir = freshDirectory();
  await using db = await filledApplication(dataDir);
  expect(await warnings(dataDir, 'delete --yes --prefix queues/mails/dead/')).toEqual(['queues/mails/']);
  expect((await run(dataDir, 'queue discard mails job-1')).code).toBe(0);
  expect(await db.queue('mails').add({}, { id: 'job-1' })).toMatchObject({ added: true });
  expect(await db.queue('mails').counts()).toMatchObject({ waiting: 1, dead: 0 });
  expect(
    await warnings(dataDir, 'delete --yes --gte collections/users/d/ --lt queues/mails/data/job-2'),
  ).toEqual(['collections/users/', 'queues/mails/']);
  for (const prefix of ['queues/mails/', 'coll'])
    expect(await warnings(dataDir, `delete --yes --prefix ${prefix}`)).toEqual([]);
});
