/** The convenient writes: each does one thing, atomically, and reports how it ended. */
import { deepEqual, equal, rejects } from 'node:assert/strict';

import { failsWith, text, type StoreCheck } from './store-check.ts';

export const writeChecks: Record<string, StoreCheck> = {
  async 'a put replaces, and a delete removes, whether or not the key is there'(store) {
    equal(await store.put('k', '1'), 'applied');
    equal(await store.put('k', '2'), 'applied');
    equal(text(await store.get('k')), '2');
    equal(await store.delete('k'), 'removed');
    equal(await store.delete('k'), 'removed');
    equal(await store.has('k'), false);
  },

  async 'a condition that does not hold is a conflict'(store) {
    equal(await store.put('k', '1', { ifPresent: true }), 'conflict');
    equal(await store.delete('k', { ifPresent: true }), 'conflict');
    equal(await store.put('k', '1', { ifAbsent: true }), 'applied');
    equal(await store.put('k', '2', { ifAbsent: true }), 'conflict');
    const { version } = (await store.getEntry('k'))!;
    equal(await store.put('k', '2', { ifVersion: version + 1 }), 'conflict');
    equal(await store.put('k', '2', { ifVersion: version }), 'applied');
    equal(await store.delete('k', { ifVersion: version }), 'conflict');
    equal(text(await store.get('k')), '2');
  },

  async 'many entries are put as one'(store) {
    const entries = new Map([
      ['a', '1'],
      ['b', '2'],
    ]);
    deepEqual(await store.putMany(entries), ['applied', 'applied']);
    deepEqual(await store.putMany([['c', '3']], { expiresAt: 1 }), ['applied']);
    deepEqual((await store.getMany(['a', 'b', 'c'])).map(text), ['1', '2', undefined]);
    await store.putMany(
      [
        ['c', '3'],
        ['own', '3', { expiresAt: 9_000_000_000_000 }],
        ['past', '3', { ttl: 0 }],
      ],
      {
        expiresAt: 8_000_000_000_000,
      },
    );
    const expiryTimes = ['c', 'own', 'past'].map(async (key) => (await store.getEntry(key))?.expiresAt);
    deepEqual(await Promise.all(expiryTimes), [8_000_000_000_000, 9_000_000_000_000, undefined]);
    await failsWith('VALIDATION_TYPE', () => store.putMany([['d', '4'], ['e']] as never));
    await failsWith('VALIDATION_TYPE', () => store.putMany([['d', '4', { ifAbsent: true } as never]]));
    equal(await store.has('d'), false);
  },

  async 'commands are submitted alone and in batches'(store) {
    const command = { type: 'set', key: 'a', value: '1', ifAbsent: true } as const;
    equal(await store.submit(command), 'applied');
    equal(await store.submit(command), 'conflict');
    const commands = [command, { type: 'set', key: 'b', value: '2' }] as const;
    deepEqual(await store.submit({ type: 'batch', commands }), ['conflict', 'applied']);
    deepEqual(await store.submitBatch([{ type: 'delete', key: 'b' }]), ['removed']);
    deepEqual(await store.submitBatch(commands, { atomic: 'allOrNothing' }), ['conflict', 'applied']);
    deepEqual(await store.hasMany(['a', 'b']), [true, false]);
  },

  async 'a counter counts every call'(store) {
    const sums = await Promise.all(Array.from({ length: 20 }, () => store.increment('n')));
    deepEqual(
      sums.toSorted((left, right) => left - right),
      Array.from({ length: 20 }, (_, each) => each + 1),
    );
    equal(await store.increment('n', -25), -5);
    equal(text(await store.get('n')), '-5');
    await store.put('word', 'x');
    await failsWith('ENGINE_NOT_A_COUNTER', () => store.increment('word'));
    await failsWith('VALIDATION_RANGE', () => store.increment('n', 0.5));
  },

  async 'an update changes what is there, and keeps its expiry time'(store) {
    await store.put('k', 'a', { expiresAt: 9_000_000_000_000 });
    equal(text(await store.update('k', ({ value }) => `${text(value)}b`)), 'ab');
    equal((await store.getEntry('k'))!.expiresAt, 9_000_000_000_000);
    equal(text(await store.update('k', 'c', { expiresAt: 8_000_000_000_000 })), 'c');
    equal((await store.getEntry('k'))!.expiresAt, 8_000_000_000_000);
    await failsWith('ENGINE_KEY_ABSENT', () => store.update('absent', 'x'));
    await rejects(
      store.update('k', () => {
        throw new Error('of the caller');
      }),
      /of the caller/,
    );
    equal(text(await store.get('k')), 'c');
  },

  async 'of several that consume a key, one gets it'(store) {
    await store.put('k', 'v');
    const got = await Promise.all([store.consume('k'), store.consume('k'), store.consume('k')]);
    deepEqual(
      got.filter((entry) => entry !== undefined).map(({ value }) => text(value)),
      ['v'],
    );
    equal(await store.has('k'), false);
  },

  async 'what is no option is refused, with nothing written'(store) {
    await failsWith('VALIDATION_TYPE', () => store.put('k', 'v', { ifabsent: true } as never));
    await failsWith('VALIDATION_TYPE', () => store.put('k', 'v', { ttl: 5, expiresAt: 5 }));
    await failsWith('VALIDATION_TYPE', () => store.put('k', { value: 1 } as never));
    await failsWith('VALIDATION_TYPE', () => store.delete('k', { durability: 'always' } as never));
    equal(await store.has('k'), false);
  },
};
