/** What Level, Keyv and unstorage have written through their adapters, each to a part of one store. */

import assert from 'node:assert/strict';
import { join } from 'node:path';

import { prefixed } from 'hightower-kv';
import { HtkvKeyv } from 'hightower-kv/adapters/keyv';
import { HtkvLevel } from 'hightower-kv/adapters/level';
import { htkvDriver } from 'hightower-kv/adapters/unstorage';
import { Keyv } from 'keyv';
import { createStorage } from 'unstorage';

import { openEngine } from '../../lib/contents.mjs';

const BYTES = Buffer.of(0, 255, 10);

function librariesOver(engine) {
  const level = new HtkvLevel(prefixed(engine, 'level/'), { valueEncoding: 'json' });
  return {
    level,
    sublevel: level.sublevel('blobs', { keyEncoding: 'buffer', valueEncoding: 'buffer' }),
    keyv: new Keyv({ store: new HtkvKeyv(prefixed(engine, 'keyv/')), namespace: 'pages' }),
    storage: createStorage({ driver: htkvDriver({ store: prefixed(engine, 'unstorage/') }) }),
  };
}

export const sets = {
  adapters: {
    about: 'Level with a sublevel, Keyv with a namespace, unstorage with raw items and metadata; with expiry times; closed',
    async check(folder, { modified }) {
      await using engine = await openEngine(join(folder, 'store'));
      const { level, sublevel, keyv, storage } = librariesOver(engine);
      assert.deepEqual(await level.iterator({ gte: 'a' }).all(), [['ada', { born: 1815 }], ['größe', [1]]]);
      assert.deepEqual(await sublevel.iterator().all(), [[BYTES, BYTES]]);
      assert.deepEqual(await keyv.get(['/', 'bytes', 'expired']), [{ html: '<h1>Hello</h1>' }, BYTES, undefined]);
      assert.deepEqual((await Array.fromAsync(keyv.iterator())).map(([key]) => key), ['/', 'bytes']);
      assert.deepEqual(await storage.getKeys(), ['notes:2026:first', 'plain', 'raw']);
      assert.deepEqual([await storage.getItem('notes/2026/first'), await storage.getItem('plain')], [{ done: false }, 'Hello']);
      assert.deepEqual(Buffer.from(await storage.getItemRaw('raw')), BYTES);
      const [plain, raw] = [await storage.getMeta('plain'), await storage.getMeta('raw')];
      assert.deepEqual([plain.author, plain.ttl > 0, raw.size, raw.mtime.getTime()], ['ada', true, 3, modified]);
    },
  },
};
