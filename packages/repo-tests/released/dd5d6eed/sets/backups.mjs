/** A continuous backup after a start that removed writes from its directory. */
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';

import { open } from 'hightower-kv';
import { pruneBackups, restoreBackup } from 'hightower-kv/backup';

import { freshFolder } from '../../lib/checks.mjs';
import { skip } from '../../lib/clock.mjs';
import { QUIET } from '../../lib/contents.mjs';
import { loadObjects, namesIn } from '../../lib/objects.mjs';

const [MINUTE, DAY] = [60_000, 86_400_000];
const KEEP_MS = 3 * DAY;
const DAYS = Array.from({ length: 6 }, (_, day) => `day ${day}`);

// These deployments cause warnings on purpose.
process.removeAllListeners('warning');

const holdsIn = (location) => namesIn(location).filter((name) => /^[^/]*000000000000\/.*\.fork$/.test(name));

/** One run of a service, which appends `name` to a list. Resolves with the list. */
async function deploy(name, to, dataDir = freshFolder()) {
  skip(10 * MINUTE);
  await using db = await open(dataDir, { ...QUIET, backup: { to, keepMs: Infinity } });
  return await db.update('runs', (runs = []) => [...runs, name]);
}

async function restoredRuns(from, line) {
  const dataDir = freshFolder();
  await restoreBackup({ from, line, dataDir });
  await using db = await open(dataDir, QUIET);
  return await db.get('runs');
}

/** Pruning would take the years since the data was written for a step of the clock. */
async function pruneAt(time, from) {
  const clock = mock.method(Date, 'now', () => time);
  try {
    return (await pruneBackups({ from, keepMs: KEEP_MS })).lines;
  } finally {
    clock.mock.restore();
  }
}

export const sets = {
  'held-timeline': {
    about: 'a directory with a write that a point-in-time restore left out, and its backup before and after the start that removed the write and put a hold on its timeline',
    async check(folder, { line, heldAt }) {
      const load = (name) => loadObjects(join(folder, name), freshFolder());
      const latest = ['first', ...DAYS, 'back'];

      const held = load('after');
      assert.ok(!(await pruneAt(heldAt + DAY / 2, held)).includes(line), 'pruning keeps a held timeline');
      assert.deepEqual([await restoredRuns(held, line), await restoredRuns(load('after'))], [['first', 'removed'], latest]);
      assert.deepEqual(await deploy('next', load('after'), join(folder, 'replaced')), [...latest, 'next']);

      const released = load('after');
      for (const name of holdsIn(released)) rmSync(join(released, name));
      assert.ok((await pruneAt(heldAt + DAY / 2, released)).includes(line), 'only the hold keeps the timeline');

      const before = load('before');
      await assert.rejects(deploy('back', before, join(folder, 'outdated')), { code: 'BACKUP_OUTDATED' });
      await using outdated = await open(join(folder, 'outdated'), QUIET);
      assert.deepEqual(await outdated.get('runs'), ['first', 'removed'], 'the directory keeps its writes');
      assert.deepEqual(await deploy('back', before), latest);
      assert.deepEqual(await restoredRuns(before, line), ['first', 'removed']);
    },
  },
};
