/** Proves that common mistakes get an error that names the remedy, and change nothing. */
import { existsSync } from 'node:fs';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { collection } from '@htkv/documents';
import { encoded, prefixed, SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

function openEngine(config: StoreConfig = {}): SingleNodeEngine {
  const engine = SingleNodeEngine.openSync({ dataDir: freshDirectory(), ...config });
  onTestFinished(() => engine.close());
  return engine;
}

test('errors name the remedy', async () => {
  await expect(openEngine().put(1 as never, 'a')).rejects.toThrow('convert it to a string');
  await expect(SingleNodeEngine.open('./data' as never)).rejects.toThrow('{ dataDir: path }');
  expect(() => void Reflect.construct(SingleNodeEngine, [{}])).toThrow('SingleNodeEngine.open(');
});

test.for([':memory:', 'postgres://localhost/app'])('%s is no dataDir', (name) => {
  const dataDir = `${freshDirectory()}/${name}`;
  expect(() => openEngine({ dataDir })).toThrow('use open(location)');
  expect(existsSync(dataDir)).toBe(false);
});

test('expiresAt in seconds is refused, unless the clock is in 1970 or the write is repeated', async () => {
  const [engine, expiresAt] = [openEngine(), 1.8e9];
  await engine.put('a', 'kept');
  expect(() => engine.putSync('a', '', { expiresAt })).toThrow('multiply it by 1000');
  expect(() => engine.submitSync({ type: 'set', key: 'a', value: '', expiresAt })).toThrow(RangeError);
  expect(() => engine.updateSync('a', '', { expiresAt })).toThrow(RangeError);
  expect(engine.getString('a')).toBe('kept');
  expect(await engine.submit({ type: 'set', key: 'b', value: '', expiresAt, timestamp: 5 })).toBe('applied');
  const sessions = await collection(openEngine({ clock: () => 0 }), 'sessions', { ttl: expiresAt });
  expect(await sessions.has(await sessions.put({}))).toBe(true);
});

test('a range as JSON, and a misspelt option, are refused', async () => {
  const engine = openEngine();
  const users = await collection(engine, 'users', { indexes: { all: () => 1 } });
  for (const range of [users.values(), users.by.all.keys(), engine.entries(), encoded(engine, {}).keys()])
    expect(() => JSON.stringify({ range })).toThrow('toArray()');
  await expect(users.reencode({ applyschema: true } as never)).rejects.toThrow('applySchema');
  await expect(engine.runCompactionNow({ full: true } as never)).rejects.toThrow('whole');
});

test('an update that conflicts with its own write is not retried for ever', async () => {
  const users = await collection(openEngine(), 'users', { key: (user: { id: number }) => user.id });
  await users.put({ id: 1 });
  const done = users.update(1, (user) => {
    void users.put(user);
    return user;
  });
  await expect(done).rejects.toMatchObject({ code: 'ENGINE_CONFLICT' });
});

test('clear refuses an undefined bound, also in views and if it is inherited', async () => {
  const engine = openEngine();
  const view = prefixed(engine, 'view/');
  const typed = encoded(view, { key: 'text' });
  await view.put('a', '');
  for (const store of [engine, view, typed])
    for (const range of [
      { prefix: undefined },
      { lt: undefined },
      Object.create({ gt: undefined }) as object,
    ])
      await expect(async () => store.clear(range)).rejects.toThrow('omit the property');
  expect(() => engine.clearSync({ gte: undefined })).toThrow(TypeError);
  expect(await typed.clear({ gte: 'a', limit: undefined })).toBe(1);
});

test('the prefix of a view ends in a separator, or is bytes', async () => {
  const engine = openEngine();
  await engine.put('tenant1/a', '');
  for (const store of [engine, prefixed(engine, 'app/')])
    for (const prefix of ['tenant1', 'tenant', 'kunde-ä'])
      expect(() => prefixed(store, prefix)).toThrow('Uint8Array');
  expect(prefixed(engine, new TextEncoder().encode('tenant1')).has('/a')).toBe(true);
});
