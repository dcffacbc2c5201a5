/**
 * Proves that the interfaces suffice to initialize a replica: code that knows only `CommandSubmitter` and
 * `SnapshotProvider` copies the state of one store to another, which then has the same outcomes.
 */

import { digestState, utf8, type SingleCommand } from '@htkv/state';
import { expect, test } from 'vitest';

import type { CommandSubmitter } from '../src/command-submitter.ts';
import type { SnapshotProvider } from '../src/snapshot-provider.ts';
import { KvStore } from './kv-store.ts';

type Store = CommandSubmitter & SnapshotProvider;

const digest = (store: SnapshotProvider): string => digestState(store.snapshotState(), { tombstones: true });

/** Everything a log does to add a replica: it installs a snapshot of `source` in `target`. */
async function fill(target: Store, source: Store): Promise<number> {
  const snapshot = await source.takeSnapshot();
  await target.installSnapshot(snapshot);
  snapshot[Symbol.dispose]();
  return snapshot.position.lastSequence;
}

test('a store that has installed a snapshot continues like its source', async () => {
  const [source, target]: Store[] = [new KvStore(), new KvStore()];
  await source!.submit({ type: 'set', key: utf8('a'), value: utf8('1') });
  await source!.submit({ type: 'set', key: utf8('b'), value: utf8('2'), expiresAt: 1 });
  await source!.submit({ type: 'delete', key: utf8('a'), version: 9 });
  expect(await fill(target!, source!)).toBe(3);
  expect([target!.latestSequence(), target!.latestVersion()]).toEqual([3, 9]);
  expect(digest(target!)).toBe(digest(source!));

  const later: SingleCommand[] = [
    { type: 'set', key: utf8('a'), value: utf8('late'), version: 8 },
    { type: 'set', key: utf8('c'), value: utf8('3') },
    { type: 'set', key: utf8('c'), value: utf8('4'), ifAbsent: true },
  ];
  for (const store of [source!, target!]) {
    const outcomes = await Promise.all(later.map((command) => store.submit(command)));
    expect(outcomes).toEqual(['ignoredStale', 'applied', 'conflict']);
  }
  expect(digest(target!)).toBe(digest(source!));
});

test('a snapshot shows the state at the moment it was taken', async () => {
  const [source, target] = [new KvStore(), new KvStore()];
  await source.submit({ type: 'set', key: utf8('a'), value: utf8('before') });
  const before = digest(source);
  const snapshot = await source.takeSnapshot();
  await source.submit({ type: 'set', key: utf8('a'), value: utf8('after') });
  await target.installSnapshot(snapshot);
  expect(digest(target)).toBe(before);
});
