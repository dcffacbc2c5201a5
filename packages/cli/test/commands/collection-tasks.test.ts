/** Proves that `collection list` shows builds and a first backup, without changing what scripts read. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { open } from '@htkv/open';
import { serveStore } from '@htkv/server';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { readableTime } from '../../src/print/plain-table.ts';
import { runCommand } from '../captured-io.ts';

test('a terminal gets bars, a pipe percentages, and JSON numbers', async () => {
  const dataDir = freshDirectory();
  const small = { memoryBudget: 2 ** 22, ballastBytes: 0 };
  const index = { name: 'email', id: 1, unique: false, version: 0, isComplete: false };
  await using filler = await open(dataDir, small);
  // As a build leaves it that is killed after the first of four documents.
  await filler.store.putMany([
    ...['a', 'b', 'c', 'd'].map((key) => [`collections/users/d/${key}`, ''] as const),
    ['collections/users/d#/catalog', JSON.stringify({ lastId: 1, indexes: [index], obsolete: [] })],
    ['collections/users/d#/progress/1', 'a'],
  ]);
  await filler.close();
  const to = new MemoryObjects();
  const [put, upload] = [to.put.bind(to), Promise.withResolvers<void>()];
  to.put = (...given) => upload.promise.then(() => put(...given));
  await using db = await open(dataDir, { ...small, backup: { to, onFailure: () => undefined } });
  await using server = await serveStore({ store: db.store, port: 0, logLevel: 'silent' });
  try {
    for (const location of [
      ['--data-dir', dataDir],
      ['--url', server.url],
    ]) {
      const list = ['collection', 'list', ...location];
      await expect
        .poll(() => runCommand(list))
        .toMatchObject({
          stdout: 'name\tdocuments\tindexes\ttasks\nusers\t4\temail (not ready)\tbuild email 25%\n',
          stderr: 'first backup 0% (0 of 6 keys)\n',
        });
      const { tasks } = JSON.parse((await runCommand([...list, '--json'])).stdout);
      expect(tasks).toEqual([
        { kind: 'build', index: 'email', done: 1, total: 4, advancedAt: expect.any(Number) },
      ]);
      expect((await runCommand(list, { isTerminal: true })).stdout).toContain(
        `█████░░░░░░░░░░░░░░░  25% build email of users (1 of 4, last step ${readableTime(tasks[0].advancedAt)})\n░░░░░░░░░░░░░░░░░░░░   0% first backup (0 of 6)\n`,
      );
    }
  } finally {
    upload.resolve();
  }
});
