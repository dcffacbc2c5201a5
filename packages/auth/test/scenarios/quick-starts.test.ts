/**
 * The quick starts of Hightower KV in Rust and of rskv, translated line by line. Those of TieredKV and RKVS are in the tests of
 * `server` and `namespaces`.
 */
import { createArgon2AesGcmAuth } from '@htkv/auth';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { text } from '@htkv/development/text';
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { describe, expect, test } from 'vitest';

const HOT_KEYS = { indexMemoryBudget: 2 ** 20, ordered: true, indexLoadFactor: 0.1, maxSegmentSize: 2 ** 16 };

/** If the index has a budget, evicts the keys written so far. */
function evict(engine: SingleNodeEngine): void {
  if (engine.stats().coldIndex === undefined) return;
  for (let key = 0; key < 10_000; key += 1) engine.putSync(`filler ${key}`, '');
  expect(engine.stats().coldIndex!.coldKeys).toBeGreaterThan(5000);
  expect(engine.count({ prefix: 'filler ' })).toBe(10_000);
}

describe.for<StoreConfig>([{ workerThreads: 4 }, { workerThreads: 0 }, HOT_KEYS])(
  'Hightower KV with %j',
  (config) => {
    test('the quick start', async () => {
      await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...config });
      await engine.put('alpha', 'bravo');
      await engine.put('charlie', 'delta');
      expect(engine.getString('alpha')).toBe('bravo');

      await engine.put('alpha', 'echo');
      expect(engine.getString('alpha')).toBe('echo');

      await engine.delete('charlie');
      expect(engine.get('charlie')).toBeUndefined();

      await engine.put('user:123', 'alice');
      await engine.put('user:456', 'bob');
      await engine.put('session:789', 'active');
      evict(engine);
      const users = engine.getPrefix('user:').map(([key, value]) => `${text(key)} => ${text(value)}`);
      expect(users).toEqual(['user:123 => alice', 'user:456 => bob']);
      await engine.flush();
    });

    test('the authentication helper', async () => {
      await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ...config });
      const auth = createArgon2AesGcmAuth(engine, new Uint8Array(32));
      const user = await auth.createUserWithMetadata('captain', 'it-doesnt-take-much', '{"role":"ops"}');
      expect(await auth.verifyPassword('captain', 'it-doesnt-take-much')).toBe(true);
      expect(text((await auth.decryptUserMetadata(user))!)).toBe('{"role":"ops"}');

      const [record, token] = await auth.createApiKey(user.userId);
      evict(engine);
      expect(await auth.authenticateApiKey(token)).toMatchObject({ ownerId: user.userId });

      await auth.revokeApiKey(record.keyId);
      expect(await auth.authenticateApiKey(token)).toBeUndefined();
      await auth.settled();
      await engine.flush();
    });
  },
);

test('rskv, whose README has no program: each call of its API', async () => {
  const config = { dataDir: freshDirectory(), memoryBudget: 64 * 2 ** 20, compactionIntervalMs: 10_000 };
  {
    await using store = await SingleNodeEngine.open(config);
    for (const key of ['a:1', 'a:2', 'a:3', 'b:1']) await store.put(key, 'first');
    await store.put('a:1', 'second');
    await store.delete('a:2');
    expect([store.getString('a:1'), store.has('a:2'), store.size]).toEqual(['second', false, 3]);
    expect([...store.entries({ prefix: 'a:' })]).toHaveLength(2);
    expect((await store.checkpoint()).checkpointId).toBeGreaterThan(0);
    expect((await store.runCompactionNow()).damages).toEqual([]);
  }
  await using reopened = await SingleNodeEngine.open(config);
  expect([...reopened.entries()].map(([key]) => text(key))).toEqual(['a:1', 'a:3', 'b:1']);
});
