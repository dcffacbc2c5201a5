/**
 * Proves that a value in a file of its own can be read at once, is synced by the commit of its write and before the record
 * is written, and that a failure so late is one of the commit: the value and its record stay or go together.
 */
import { errorCode, utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem, SeededRandom, TraceFileSystem } from '@htkv/storage/testing';
import { beforeEach, expect, test } from 'vitest';

import { SteppedCommitRunner } from '../commit/stepped-commit-runner.ts';
import { SharedStoreTemplate } from '../threads/shared-store.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';
import { commitInBackground } from '../commit-in-background.ts';

const VALUE_BYTES = 600_000;
const VALUE = '/data/value-0000000000000001';

let memory: MemoryFileSystem;
let faulty: FaultyFileSystem;
let trace: TraceFileSystem;
let runner: SteppedCommitRunner;
let store: LogStore;

beforeEach(() => {
  memory = new MemoryFileSystem();
  faulty = new FaultyFileSystem(memory);
  trace = new TraceFileSystem(faulty, { root: DIRECTORY });
  store = openTrialStore({
    fileSystem: trace,
    maxSegmentSize: 2 ** 20,
    startCommitRunner: (shared, onDone) => (runner = new SteppedCommitRunner(trace, shared, onDone)),
  });
  store.apply([{ type: 'set', key: utf8('small'), value: new Uint8Array(1), version: 1, timestamp: 0 }]);
  store.commit(true);
  trace.clear();
});

const large = new SeededRandom('large').bytes(VALUE_BYTES);

function put(name: string, on: LogStore = store): void {
  const version = on.progress.lastSequence + 1;
  on.apply([{ type: 'set', key: utf8(name), value: large, version, timestamp: 0 }]);
}

function commitSoon(): unknown[] {
  const settled: unknown[] = [];
  expect(commitInBackground(store, true, (failure) => settled.push(errorCode(failure)))).toBe(true);
  return settled;
}

/** The calls since the last time, without those that only open and read, and with short names. */
function calls(): string[] {
  const lines = trace.lines.map((line) => line.replace(/-0+(\d)/, '-$1').replace(/ \d+\+\d+$/, ''));
  trace.clear();
  return lines;
}

function survivor(): LogStore {
  const fileSystem = memory.crashed({ random: new SeededRandom('cut'), keep: 'none' });
  return openTrialStore({ fileSystem, maxSegmentSize: 2 ** 20 });
}

test('the call that writes a value does not sync it; the commit does, before it writes the record', () => {
  put('first');
  calls();
  put('second');
  expect(calls()).toEqual(['create value-2', 'write value-2', 'write value-2']);
  expect(store.read(utf8('second'))?.value).toEqual(large);
  expect(survivor().read(utf8('second'))).toBeUndefined();

  const settled = commitSoon();
  runner.land();
  expect(settled).toEqual([undefined]);
  expect(calls()).toEqual([
    'sync value-1',
    'sync value-2',
    'syncDirectory .',
    'write segment-1',
    'sync segment-1',
  ]);
  expect(survivor().read(utf8('second'))?.value).toEqual(large);
});

test('the files of values are closed when their group is written', () => {
  put('first');
  put('second');
  commitSoon();
  put('third');
  runner.write();
  const whileWriting = memory.openFileCount;
  runner.land();
  expect(whileWriting - memory.openFileCount).toBe(2);
  store.commit(true);
  const afterCommit = memory.openFileCount;
  store.withLock(() => undefined);
  expect(afterCommit - memory.openFileCount).toBe(1);
  store.close();
  // The segment, which the runner of this test leaves open.
  expect(memory.openFileCount).toBe(1);
});

test('a value whose sync fails late fails the commit, and ends writing', () => {
  put('kept');
  store.commit(true);
  put('lost');
  const settled = commitSoon();
  faulty.plan({ at: 1, kinds: ['sync'], code: 'EIO', path: (path) => path.includes('value-') });
  runner.land();
  expect(settled).toEqual(['STORAGE_IO']);
  expect(() => put('next')).toThrow(expect.objectContaining({ code: 'STORAGE_POISONED' }));
  const found = survivor();
  expect([found.read(utf8('kept'))?.value.length, found.read(utf8('lost'))]).toEqual([
    VALUE_BYTES,
    undefined,
  ]);
});

test('a synchronous commit syncs the value through the same file', () => {
  put('large');
  calls();
  store.commit(true);
  expect(calls()).toEqual(['sync value-1', 'syncDirectory .', 'write segment-1', 'sync segment-1']);
});

test('a commit that another thread did not finish writes the value again before it is synced', () => {
  put('large');
  commitSoon();
  faulty.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  runner.write();
  faulty.heal();
  calls();
  runner.lose();
  const again = ['write value-1', 'write value-1', 'write value-1', 'sync value-1'];
  expect(calls()).toEqual([...again, 'syncDirectory .', 'write segment-1', 'sync segment-1']);
  expect(survivor().read(utf8('large'))?.value).toEqual(large);
});

test('bytes that have changed in between are not made durable as the value', () => {
  put('large');
  commitSoon();
  faulty.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  runner.write();
  faulty.heal();
  memory.corrupt(VALUE, 300_000, 1);
  runner.lose();
  expect(store.poison?.message).toContain('value-0000000000000001: EIO');
  expect(survivor().read(utf8('large'))).toBeUndefined();
});

test('a value of a thread that is gone is made durable by the next commit', () => {
  const shared = new SharedStoreTemplate({ maxSegmentSize: 2 ** 20 }, (first) => put('first', first)).copy();
  const [gone, other] = [shared.join(), shared.join()];
  put('large', gone.store);
  shared.bury(gone.slot);
  other.store.commit(true);
  const fileSystem = shared.disk.crashed({ random: new SeededRandom('cut'), keep: 'none' });
  const found = openTrialStore({ fileSystem, maxSegmentSize: 2 ** 20 });
  expect(found.read(utf8('large'))?.value).toEqual(large);
});

test('only a limited number of values wait for a commit; the next one is synced by its own call', () => {
  for (let index = 0; index < 32; index += 1) put(`key ${index}`);
  calls();
  put('one more');
  expect(calls()).toEqual(['create value-33', 'write value-33', 'write value-33', 'sync value-33']);
  store.commit(true);
  expect(calls().filter((line) => line.startsWith('sync value-'))).toHaveLength(32);
  put('after it');
  expect(calls()).not.toContain('sync value-34');
});
