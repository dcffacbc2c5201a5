/** `commit`: one atomic unit, and everything that it reports. */
import { deepEqual, equal, ok } from 'node:assert/strict';

import { failsWith, text, type StoreCheck } from './store-check.ts';

const set = (key: string, value = 'v') => ({ type: 'set', key, value }) as const;
const remove = (key: string) => ({ type: 'delete', key }) as const;

export const commitChecks: Record<string, StoreCheck> = {
  async 'a commit returns which keys were there, command by command'(store) {
    await store.put('a', '1');
    const commit = await store.commit([set('a'), set('b'), remove('b'), remove('b'), remove('never')]);
    equal(commit.applied, true);
    deepEqual(commit.outcomes, ['applied', 'applied', 'removed', 'removed', 'removed']);
    deepEqual(commit.existed, [true, false, true, false, false]);
    equal(commit.versions[4], undefined);
  },

  async 'a commit returns the versions that later writes can name'(store) {
    const { versions } = await store.commit([set('a'), set('b')]);
    deepEqual(versions, [(await store.getEntry('a'))!.version, (await store.getEntry('b'))!.version]);
    const next = await store.commit([{ ...set('a', '2'), ifVersion: versions[0] }]);
    equal(next.applied, true);
    ok(next.versions[0]! > versions[0]!);
    const late = await store.commit([{ ...set('a', '3'), ifVersion: versions[0] }]);
    deepEqual(
      [late.applied, late.outcomes, late.existed, late.versions],
      [false, ['conflict'], [true], [undefined]],
    );
    equal(text(await store.get('a')), '2');
  },

  async 'an all-or-nothing commit with a refused command applies nothing'(store) {
    await store.put('a', '1');
    const commit = await store.commit([set('b'), { ...set('a'), ifAbsent: true }], {
      atomic: 'allOrNothing',
    });
    equal(commit.applied, false);
    equal(commit.outcomes[1], 'conflict');
    deepEqual(commit.versions, [undefined, undefined]);
    equal(await store.has('b'), false);
  },

  async 'by default, any failed condition cancels the commit'(store) {
    await store.put('a', '1');
    for (const failing of [
      { ...set('a'), ifAbsent: true },
      { ...set('a'), ifVersion: Number.MAX_SAFE_INTEGER },
      { ...remove('absent'), ifPresent: true },
    ]) {
      const commit = await store.commit([set('b'), failing, set('c')]);
      deepEqual([commit.applied, commit.outcomes[1]], [false, 'conflict']);
      deepEqual(commit.versions, [undefined, undefined, undefined]);
      equal((await store.submitBatch([set('b'), failing]))[1], 'conflict');
      deepEqual(await store.hasMany(['b', 'c']), [false, false]);
    }
  },

  async 'by default, a command with an outdated version is skipped alone'(store) {
    await store.put('a', '1');
    const stale = { ...set('a'), version: (await store.getEntry('a'))!.version };
    const free = { ...set('b'), ifAbsent: true };
    const commit = await store.commit([stale, free, set('c')]);
    deepEqual([commit.applied, commit.outcomes], [true, ['ignoredStale', 'applied', 'applied']]);
    deepEqual(commit.versions.slice(0, 2), [undefined, (await store.getEntry('b'))!.version]);
    equal((await store.commit([stale, free, set('d')])).applied, false);
    deepEqual(await store.submitBatch([stale, set('e')]), ['ignoredStale', 'applied']);
    deepEqual(await store.hasMany(['c', 'd', 'e']), [true, false, true]);
    equal(text(await store.get('a')), '1');
  },

  async 'a time in seconds is refused'(store) {
    const expiresAt = 1_800_000_000;
    await failsWith('VALIDATION_RANGE', () => store.put('a', '1', { expiresAt }));
    await failsWith('VALIDATION_RANGE', () => store.putMany([['a', '1', { expiresAt }]]));
    await failsWith('VALIDATION_RANGE', () => store.commit([set('b'), { ...set('a'), expiresAt }]));
    await failsWith('VALIDATION_RANGE', () => store.submitBatch([set('b'), { ...set('a'), expiresAt }]));
    await failsWith('VALIDATION_RANGE', () => store.transaction((tx) => tx.put('a', '1', { expiresAt })));
    deepEqual(await store.hasMany(['a', 'b']), [false, false]);
  },

  async 'a commit per item skips what is refused'(store) {
    await store.put('a', '1');
    const commit = await store.commit([{ ...set('a'), ifAbsent: true }, set('b')], { atomic: 'perItem' });
    deepEqual([commit.applied, commit.outcomes], [true, ['conflict', 'applied']]);
    deepEqual(await store.hasMany(['a', 'b']), [true, true]);
    equal(text(await store.get('a')), '1');
  },

  async 'conditions on other keys hold, or nothing is applied'(store) {
    const { versions } = await store.commit([set('a')]);
    const holds = { conditions: [{ key: 'a', version: versions[0] }, { key: 'absent' }] };
    equal((await store.commit([set('b')], holds)).applied, true);
    equal((await store.commit([], holds)).applied, true);
    await store.put('a', '2');
    const refused = await store.commit([set('c'), remove('b')], holds);
    deepEqual([refused.applied, refused.outcomes], [false, ['conflict', 'conflict']]);
    equal((await store.commit([], holds)).applied, false);
    deepEqual(await store.hasMany(['b', 'c']), [true, false]);
  },

  async 'a version decides which write wins'(store) {
    const old = { ...set('k', 'old'), version: 1_000, timestamp: 5 };
    const young = { ...set('k', 'young'), version: 2_000, timestamp: 4 };
    deepEqual((await store.commit([young])).outcomes, ['applied']);
    const late = await store.commit([old]);
    deepEqual([late.applied, late.outcomes], [false, ['ignoredStale']]);
    const entry = (await store.getEntry('k'))!;
    deepEqual([text(entry.value), entry.version, entry.timestamp], ['young', 2_000, 4]);
  },

  async 'what is no command is refused, with nothing written'(store) {
    await failsWith('VALIDATION_TYPE', () => store.commit([set('a'), { type: 'put' }] as never));
    await failsWith('VALIDATION_TYPE', () => store.commit([set('a')], { ifAbsent: true } as never));
    await failsWith('VALIDATION_TYPE', () => store.commit([set('a')], { conditions: [{ key: 1 }] } as never));
    await failsWith('VALIDATION_RANGE', () => store.commit([set('a'), { ...set('b'), version: 0 }]));
    deepEqual(await store.hasMany(['a', 'b']), [false, false]);
  },
};
