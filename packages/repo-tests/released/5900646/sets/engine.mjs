/** One engine: system keys, the saved order, encodings, and the files that carry system records elsewhere. */
import assert from 'node:assert/strict';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';

import { encoded, prefixed } from 'hightower-kv';

import { assertContents, openEngine } from '../../lib/contents.mjs';
import { FAR } from '../../lib/describe.mjs';
import { htkvctl } from '../../lib/htkvctl.mjs';

/** The key spaces of an engine, by the names that `expected.json` has for them. */
const SPACES = {
  users: (engine) => engine,
  notes: (engine) => engine.system('notes'),
  'notes/more': (engine) => engine.system('notes/more'),
  'notes of a part': (engine) => prefixed(engine, 'part/').system('notes'),
};

async function assertSpaces(engine, spaces, when) {
  for (const [name, contents] of Object.entries(spaces)) await assertContents(SPACES[name](engine), contents, `${name}, ${when}`);
}

async function checkSpaces(folder, { config, spaces }) {
  const dataDir = join(folder, 'store');
  for (const readOnly of [true, false]) {
    await using engine = await openEngine(dataDir, { ...config, readOnly });
    await assertSpaces(engine, spaces, readOnly ? 'opened for reading only' : 'opened for writing');
    if (readOnly) continue;
    await engine.runCompactionNow({ whole: true });
    await engine.checkpoint();
  }
  await using engine = await openEngine(dataDir);
  await assertSpaces(engine, spaces, 'compacted, and opened again');
}

async function succeed(...words) {
  const { code, err } = await htkvctl(words);
  assert.equal(code, 0, `htkvctl ${words.join(' ')}: ${err}`);
}

const EXPORTS = ['entries.jsonl', 'entries.jsonl.gz', 'entries.json', 'entries.csv', 'entries.cbor'];

/** In their order. */
const POSTS = [
  [[-Infinity], null],
  [[-1.5, 'a'], [1, 2.5, -3]],
  [[2], 'text'],
  [[10], true],
  [[-(2n ** 70n)], { nested: { deep: [] } }],
  [[5n], 0],
  [[new Date(-1)], 'before the epoch'],
  [[new Date(1_700_000_000_000)], 'Größe ✓'],
  [['ada'], {}],
  [['ada', 2], { title: 'On engines' }],
  [['ada', 10], { title: 'Notes' }],
  [['ada\u0000\u0001'], 'escaped'],
  [[Uint8Array.of(0, 1, 2, 255)], 'bytes'],
];

const postsOf = (engine) => encoded(prefixed(engine, 'post/'), { key: 'tuple', value: 'json' });

export const sets = {
  'system-keys': {
    about: 'records of three packages beside keys of the same bytes; sealed, compacted, closed',
    check: checkSpaces,
  },

  order: {
    about: 'a saved order of several blocks, with deleted keys, system keys and keys of more than 255 bytes; closed',
    check: checkSpaces,
  },

  'order-behind': {
    about: 'a saved order, and behind it new, deleted and revived keys in each key space; killed',
    check: checkSpaces,
  },

  encodings: {
    about: 'tuple keys with parts of each type and JSON values, in a part of a store; closed',
    async check(folder) {
      await using engine = await openEngine(join(folder, 'store'));
      const posts = postsOf(engine);
      assert.deepEqual(posts.entries().toArray(), POSTS);
      for (const [key, value] of POSTS) assert.deepEqual(posts.get(key), value);
      assert.deepEqual(posts.keys({ prefix: ['ada'] }).toArray(), [['ada'], ['ada', 2], ['ada', 10]]);
    },
  },

  files: {
    about: 'a backup and a portable snapshot with system records; exports as JSON lines, gzip, an array, CSV and CBOR',
    async check(folder, { spaces }) {
      const at = (name) => join(folder, 'files', name);
      await using filled = await openEngine(join(folder, 'filled'));
      await filled.installSnapshot(createReadStream(at('portable.snapshot')));
      await assertSpaces(filled, spaces, 'from a portable snapshot');
      const late = { type: 'set', system: 'notes', key: 'key:00007', value: 'late', version: 1 };
      assert.equal(await filled.submit(late), 'ignoredStale', 'the tombstone of a system key');
      await succeed('restore', at('store.backup'), join(folder, 'restored'));
      await using restored = await openEngine(join(folder, 'restored'));
      await assertSpaces(restored, spaces, 'from a backup');
      for (const name of EXPORTS) {
        await succeed('import', '-d', join(folder, name), at(name));
        await using imported = await openEngine(join(folder, name));
        await assertContents(imported, spaces.users, name);
        assert.equal(imported.entries({ gte: 'long', lt: 'lonh' }).toArray().every(([key]) => imported.getEntry(key).expiresAt === FAR), true, name);
      }
    },
  },
};
