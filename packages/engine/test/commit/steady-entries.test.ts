/** What a local store remembers between calls holds whichever way the store changes. */
import { randomOf } from '@htkv/development/damage';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { forSeeds } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { localStoreOf } from '@htkv/engine/internal';
import { utf8 } from '@htkv/state';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const [key, other] = [utf8('key'), utf8('other')];

test('a steady entry is that of a read, after any write and expiry', () =>
  forSeeds('steady entries', 10, async (seed) => {
    const random = randomOf(seed);
    const machine = new SimulatedMachine();
    const engine = machine.open({ durability: 'memory' });
    const local = localStoreOf(engine)!;
    const keys = Array.from({ length: random.pick([2, 3, 12]) }, (_, index) => utf8(`key ${index}`));
    const anyKey = (): Uint8Array => random.pick([other, random.pick(keys)]).slice();
    for (let step = 0; step < 300; step += 1) {
      const set = { type: 'set', key: anyKey(), value: utf8(String(step)) } as const;
      const changes: (() => unknown)[] = [
        () => local.commit([set], undefined),
        () => local.commit([set, { type: 'delete', key: anyKey() }], undefined),
        () => local.commit([set, { ...set, key: anyKey(), ifAbsent: true }], undefined),
        () => engine.putSync(set.key, set.value),
        () => engine.putSync(set.key, set.value, { ttl: 1 }),
        () => machine.advance(1),
      ];
      await random.pick(changes)();
      for (const each of keys.filter(() => random.below(2) === 0)) {
        const entry = engine.getEntry(each);
        expect(local.steadyEntry(each)).toEqual(entry?.expiresAt === undefined ? entry : 'unknown');
      }
    }
    engine.closeSync();
  }));

test('a commit of other keys keeps it, unless that reveals a rollback', async () => {
  const machine = new SimulatedMachine({ isManual: true, hasLanded: () => false });
  const engine = machine.open();
  const local = localStoreOf(engine)!;
  engine.putSync(key, 'kept', { durability: 'disk' });
  const kept = local.steadyEntry(key);
  await local.commit([{ type: 'set', key: other, value: other }], 'memory');
  expect(local.steadyEntry(key)).toBe(kept);

  engine.putSync(other, '', { durability: 'disk' });
  const lost = engine.put(key, 'lost').catch(() => 'lost');
  await machine.turn();
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect: 'prefix' });
  machine.runner!.wait();
  const { stamp } = local;
  expect(local.steadyEntry(key)).toMatchObject({ value: utf8('lost') });
  const basis = { stamp, reads: { conditions: [] } };
  expect(await local.commit([{ type: 'delete', key: other }], 'memory', basis, 'done')).toBe('done');
  expect([await lost, local.steadyEntry(key)]).toEqual(['lost', kept]);
  engine.closeSync();
});

test('nothing is remembered once other threads may attach', async () => {
  await using engine = await SingleNodeEngine.open({ dataDir: freshDirectory(), ballastBytes: 0 });
  const local = localStoreOf(engine)!;
  engine.putSync(key, '');
  expect(local.steadyEntry(key)).toEqual(engine.getEntry(key));
  engine.share();
  expect(local.steadyEntry(key)).toBe('unknown');
});
