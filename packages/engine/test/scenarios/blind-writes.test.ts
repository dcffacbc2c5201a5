/** Proves which writes replace a record on disk without reading it, and that the others still see its version. */
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

type Write = (engine: SingleNodeEngine, version: number) => unknown;

test.for<[name: string, reads: number, value: string | undefined, write: Write]>([
  ['a put', 0, 'new', (engine) => engine.putSync('k', 'new')],
  ['a delete', 0, undefined, (engine) => engine.deleteSync('k')],
  [
    'a batch',
    0,
    'new',
    (engine) =>
      engine.putManySync([
        ['k', 'new'],
        ['other', ''],
      ]),
  ],
  [
    'a put with the right ifVersion',
    1,
    'new',
    (engine, ifVersion) => engine.putSync('k', 'new', { ifVersion }),
  ],
  ['a put with ifAbsent', 1, 'old', (engine) => engine.putSync('k', 'new', { ifAbsent: true })],
  ['a commit', 1, 'new', (engine) => engine.commitSync([{ type: 'set', key: 'k', value: 'new' }])],
])('%s makes %i reads', ([, reads, value, write]) => {
  const engine = new SimulatedMachine().open({ memoryBudget: 2 ** 20 });
  const fill = (count: number): void => {
    for (let key = 0; key < count; key += 1) engine.putSync(`${key}`, new Uint8Array(5000));
  };
  engine.putSync('k', 'old');
  const { version } = engine.getEntry('k')!;
  fill(300);
  engine.commitSync([], { durability: 'os' });
  fill(10);
  const { readCache, latestVersion } = engine.stats();
  write(engine, version);
  expect([engine.stats().readCache.misses - readCache.misses, engine.getString('k')]).toEqual([reads, value]);
  if (value === 'new') expect(engine.getEntry('k')!.version).toBe(latestVersion + 1);
});
