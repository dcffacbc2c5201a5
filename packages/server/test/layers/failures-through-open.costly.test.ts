/** What the guides promise a user of `open` about a killed process, lost history and damage. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { rejectionOf } from '@htkv/development/results';
import { SingleNodeEngine } from '@htkv/engine';
import { open } from '@htkv/open';
import { expect, onTestFinished, test } from 'vitest';

import { served } from '../served.ts';

const ROLES = ['the owner', 'a guest', 'a client'] as const;

/** Starts what has to run on the directory for `open` to take this role, and returns the location. */
async function locationFor(role: (typeof ROLES)[number], dataDir: string): Promise<string> {
  if (role === 'the owner') return dataDir;
  // Handles with different options do not share a connection.
  const owner = await (role === 'a guest' ? open(dataDir, { timeoutMs: 60_000 }) : served({}, { dataDir }));
  onTestFinished(async () => owner[Symbol.asyncDispose]());
  return 'url' in owner ? owner.url : dataDir;
}

test.for(ROLES)('when %s is killed, its writes remain, and its lock and job pass on', async (role) => {
  const location = await locationFor(role, freshDirectory());
  const child = spawn(process.execPath, [join(import.meta.dirname, 'killed-application.ts'), location], {
    stdio: 'inherit',
  });
  await once(child, 'exit');

  await using db = await open(location);
  expect(await db.getMany(['disk', 'os'])).toEqual([1, 2]);
  await using lock = await db.lock('leader', { ttl: 3_600_000 });
  const job = await new Promise(
    (resolve) => void db.queue('jobs').work((data, { attempt }) => resolve([data, attempt > 1])),
  );
  expect([job, lock.signal.aborted]).toEqual([['mail', true], false]);
});

test.for(ROLES)('a watch of %s reports that compaction has removed its history', async (role) => {
  const dataDir = freshDirectory();
  {
    await using db = await open(dataDir);
    for (const value of [1, 2, 3]) await db.put('a', value);
  }
  {
    await using engine = await SingleNodeEngine.open({ dataDir });
    await engine.runCompactionNow({ whole: true });
  }
  await using db = await open(await locationFor(role, dataDir));
  const resume = async (): Promise<unknown> => db.watch({ since: 0 }).next();
  expect([await rejectionOf(resume()), await db.get('a')]).toEqual(['ENGINE_SEQUENCE_COMPACTED', 3]);
});

test('a damaged value is reported, never returned, and can be overwritten or deleted', async () => {
  const dataDir = freshDirectory();
  {
    await using db = await open(dataDir);
    for (const key of ['a', 'b', 'c', 'd']) await db.put(key, `the value of ${key}`);
  }
  const segment = join(dataDir, 'segment-0000000000000001');
  const bytes = readFileSync(segment);
  for (const key of ['a', 'c']) bytes[bytes.indexOf(`the value of ${key}`)]! ^= 1;
  writeFileSync(segment, bytes);

  expect(await rejectionOf(open(dataDir))).toBe('STORAGE_CORRUPT');
  await using db = await open(dataDir, { tolerateDamage: true });
  expect(await rejectionOf(db.get('a'))).toBe('STORAGE_CORRUPT');
  expect(await db.stats()).toMatchObject({ damagedRegions: 2, isWritable: true });
  await db.put('a', 'repaired');
  await db.delete('c');
  expect(await db.getMany(['a', 'b', 'c'])).toEqual(['repaired', 'the value of b', undefined]);
});
