/** Proves that the package's own `openStore` works with its defaults, and refuses bad input. */
import { errorCode, utf8 } from '@htkv/base';
import { openStore, type RecordStoreOptions, type RecordWrite } from '@htkv/storage';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

const set = (key: string, version: number): RecordWrite => ({
  type: 'set',
  key: utf8(key),
  value: new Uint8Array(200).fill(version),
  version,
  timestamp: version,
});

test('keeps committed records through a crash, and stays small under overwrites', () => {
  const fileSystem = new MemoryFileSystem();
  const store = openStore({ directory: '/store', fileSystem, maxSegmentSize: 8192 });
  for (let version = 1; version <= 2000; version += 1) {
    store.apply([set(`k${version % 3}`, version)]);
    store.commit(true);
  }
  expect(fileSystem.list('/store').length).toBeLessThan(20);

  const crashed = fileSystem.crashed({ random: new SeededRandom('record store'), keep: 'none' });
  store.close();
  const again = openStore({ directory: '/store', fileSystem: crashed });
  expect(again.keys(10)).toEqual(['k0', 'k1', 'k2'].map((key) => utf8(key)));
  expect(again.read(utf8('k2'))?.version).toBe(2000);
  expect(again.keys(10, { gte: utf8('k1'), lt: utf8('k2') })).toEqual([utf8('k1')]);
  expect(codeOf(() => again.keys(10, { prefix: utf8('k1') } as never))).toBe('VALIDATION_TYPE');
  again.close();
  for (const call of [
    () => again.read(utf8('k2')),
    () => again.keys(1),
    () => again.apply([]),
    () => again.commit(true),
  ])
    expect(codeOf(call)).toBe('ENGINE_CLOSED');
});

test.for([{ directory: undefined }, { dataDir: '/store' }, { maxSegmentSize: 100 }, { readOnly: 'no' }])(
  'refuses the options %j',
  (wrong) => {
    const options = { directory: '/store', fileSystem: new MemoryFileSystem(), ...wrong };
    expect(codeOf(() => openStore(options as RecordStoreOptions))).toMatch(/^VALIDATION_/);
  },
);

test.for([
  { type: 'put' },
  { key: 'a' },
  { key: { length: 1 } },
  { value: 'a' },
  { version: 0 },
  { timestamp: 0.5 },
  { expiresAt: -1 },
  { ttl: 5 },
])('refuses a batch whose second write has %j', (wrong) => {
  const store = openStore({ directory: '/store', fileSystem: new MemoryFileSystem() });
  expect(codeOf(() => store.apply([set('a', 1), { ...set('b', 2), ...wrong } as RecordWrite]))).toMatch(
    /^VALIDATION_/,
  );
  expect(store.keys(10)).toEqual([]);
  store.close();
});

function codeOf(call: () => unknown): unknown {
  try {
    return call();
  } catch (error) {
    return errorCode(error);
  }
}
