/** Proves which commit threads count as many. The count is that of the process, so this file has one to itself. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { CommitThread, hasManyThreads, type CommitMemory, type LogStore } from '@htkv/storage/internal';
import { NodeFileSystem } from '@htkv/storage';
import { expect, onTestFinished, test } from 'vitest';

import { openTrialStore } from '../trial-store.ts';

function withThread(change = (memory: CommitMemory): CommitMemory => memory): LogStore {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-thread-count-'));
  const store = openTrialStore({
    fileSystem: new NodeFileSystem(),
    directory,
    allocate: (bytes) => new SharedArrayBuffer(bytes),
    startCommitRunner: (memory, onDone) => new CommitThread(change(memory), onDone),
  });
  onTestFinished(() => {
    store.close();
    rmSync(directory, { recursive: true });
  });
  store.expectCommits();
  return store;
}

test('four threads are many, unless one could not start or its store is closed', () => {
  const stores = [withThread(), withThread(), withThread()];
  withThread((memory) => ({
    ...memory,
    get store(): string {
      throw new Error('no more threads');
    },
  }));
  expect(hasManyThreads()).toBe(false);
  withThread();
  expect(hasManyThreads()).toBe(true);
  stores[0]!.close();
  expect(hasManyThreads()).toBe(false);
});
