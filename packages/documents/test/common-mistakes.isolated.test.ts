/** Proves that common mistakes get an error or a single warning that names the remedy. Warnings are remembered per module instance. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { collection } from '@htkv/documents';
import { encoded, prefixed, SingleNodeEngine } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

function openEngine(name = 'store'): SingleNodeEngine {
  const engine = SingleNodeEngine.openSync({ dataDir: `${freshDirectory()}/${name}` });
  onTestFinished(() => engine.close());
  return engine;
}

/** The options of the warnings that two calls emit. */
async function warningsOf(call: () => unknown): Promise<unknown[]> {
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  try {
    await call();
    await call();
    return spy.mock.calls.map(([, options]) => options);
  } finally {
    spy.mockRestore();
  }
}

test('errors name the remedy', async () => {
  await expect(openEngine().put(1 as never, 'a')).rejects.toThrow('convert it to a string');
  await expect(SingleNodeEngine.open('./data' as never)).rejects.toThrow('{ dataDir: path }');
  expect(() => void Reflect.construct(SingleNodeEngine, [{}])).toThrow('SingleNodeEngine.open(');
});

// Windows allows no colon in a name.
test.skipIf(process.platform === 'win32')('a dataDir that is not meant as a path warns', async () => {
  expect(await warningsOf(() => openEngine('memory'))).toEqual([]);
  expect(await warningsOf(() => openEngine(':memory:'))).toEqual([{ code: 'HTKV_DATA_DIR' }]);
});

test('expiresAt in seconds warns', async () => {
  const engine = openEngine();
  const put = (expiresAt: number) => () => engine.put('a', '', { expiresAt });
  expect(await warningsOf(put(1.8e12))).toEqual([]);
  expect(await warningsOf(put(1.8e9))).toEqual([{ code: 'HTKV_EXPIRY_IN_SECONDS' }]);
});

test('a string for a numeric key and a range as JSON warn, and keep their results', async () => {
  const users = await collection(openEngine(), 'users', { key: (user: { id: number }) => user.id });
  await users.put({ id: 1 });
  const miss = (key: unknown) => async () => expect(await users.get(key as never)).toBeUndefined();
  expect(await warningsOf(miss(2))).toEqual([]);
  expect(await warningsOf(miss('1'))).toEqual([{ code: 'HTKV_KEY_TYPE' }]);
  expect(await warningsOf(() => expect(JSON.stringify(users.values())).toBe('{}'))).toEqual([
    { code: 'HTKV_RANGE_AS_JSON' },
  ]);
});

test('an update that conflicts with its own write is not retried for ever', async () => {
  const users = await collection(openEngine(), 'users', { key: (user: { id: number }) => user.id });
  await users.put({ id: 1 });
  const done = users.update(1, (user) => {
    void users.put(user);
    return user;
  });
  await expect(done).rejects.toMatchObject({ details: { outsideWrite: true } });
});

test('clear warns about an undefined bound, also in views, and still ignores it', async () => {
  const engine = openEngine();
  const view = prefixed(engine, 'view/');
  const typed = encoded(view, { key: 'text' });
  const warning = [{ code: 'HTKV_UNDEFINED_BOUND' }];
  await engine.put('a', '');
  expect(
    await warningsOf(() => Promise.all([view.clear(), typed.clear({ gt: 'a', limit: undefined })])),
  ).toEqual([]);
  expect(await warningsOf(() => view.clear({ gt: undefined }))).toEqual(warning);
  expect(await warningsOf(() => typed.clear({ lt: undefined }))).toEqual(warning);
  expect(await warningsOf(() => engine.clear({ prefix: undefined }))).toEqual(warning);
  expect(engine.size).toBe(0);
});
