/** Proves that a second store with the same backup neither ships beside the first nor replaces its directory. */
import { execFile } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { open, type Database, type OpenOptions } from '@htkv/open';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };
const OUTDATED = { code: 'BACKUP_OUTDATED' };
const newPath = (): string => join(freshDirectory(), 'new');
const start = (directory: string, backup: OpenOptions['backup']): Promise<Database> =>
  open(directory, { ...SMALL, backup });

test('an empty directory and a copy are refused while the store runs, and so is the store beside its successor', async () => {
  const [backup, production, copy] = [{ to: newPath(), intervalMs: 100 }, newPath(), newPath()];
  {
    await using db = await start(production, backup);
    await db.put('order', 1);
  }
  cpSync(production, copy, { recursive: true });
  {
    await using _ = await start(production, backup);
    const refused = { status: 'rejected', reason: { code: 'BACKUP_IN_USE' } };
    const results = await Promise.allSettled([newPath(), copy].map((each) => start(each, backup)));
    expect(results).toMatchObject([refused, refused]);
  }
  {
    await using staging = await start(copy, backup);
    await staging.clear();
    await expect(start(production, backup)).rejects.toThrow(`htkvctl backups take-over --from`);
  }
  await expect(start(production, backup)).rejects.toMatchObject(OUTDATED);
  await using db = await start(production, undefined);
  expect(await db.get('order')).toBe(1);
});

test.for(['beside it', 'after it'])(
  'a store is not replaced by one without a claim, as of 0.9.0, that starts %s',
  async (when) => {
    const [to, production] = [new MemoryObjects(), newPath()];
    const list = to.list.bind(to);
    to.list = async (...request) =>
      (await list(...request)).filter(([name]) => !name.startsWith('shipping-'));
    const backup = { to, onFailure: () => undefined };
    await (await start(production, backup)).close();
    const first = await start(production, backup);
    if (when === 'after it') await first.close();
    const directory = newPath();
    await using staging = await start(directory, backup);
    await staging.put('test', 1);
    // Closing a handle ships the writes so far.
    await (await start(directory, backup)).close();
    await first.close();
    await expect(start(production, backup)).rejects.toMatchObject(OUTDATED);
  },
);

test('a program that ends without close leaves no claim', async () => {
  const backup = newPath();
  const program = `const db = await (await import('@htkv/open')).open(process.argv[1], JSON.parse(process.argv[2]));
    await db.put('key', 1);`;
  const words = ['--input-type=module', '-e', program, newPath(), JSON.stringify({ ...SMALL, backup })];
  await promisify(execFile)(process.execPath, words, { cwd: import.meta.dirname });
  expect(readdirSync(backup)).toEqual([expect.stringMatching(/^\d/)]);
});
