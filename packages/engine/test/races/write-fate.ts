/** Recovers the store that a race has left, to find out what became of its write. */
import type { MemoryFileSystem } from '@htkv/storage/testing';
import { hash } from 'node:crypto';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';
import { KEY, SOURCE, VALUE_BEFORE } from './write-calls.ts';

export interface WriteFate {
  readonly isMade: boolean;
  /** Whether the store has the key that a dependent call has read. */
  readonly hasSource: boolean;
}

/** By the names and contents of all files. Most races leave the same ones as an earlier race. */
const fates = new Map<string, WriteFate>();

export function fateOn(disk: MemoryFileSystem): WriteFate {
  const files = disk
    .list(DIRECTORY)
    .map((name) => `${name} ${hash('sha256', disk.bytesOf(disk.join(DIRECTORY, name)))}`)
    .join();
  const fate = fates.get(files) ?? recover(disk);
  fates.set(files, fate);
  return fate;
}

function recover(disk: MemoryFileSystem): WriteFate {
  const engine = new SimulatedMachine({ disk, isManual: true }).open({
    readOnly: true,
    memoryBudget: 2 ** 20,
  });
  try {
    return { isMade: engine.getString(KEY) !== VALUE_BEFORE, hasSource: engine.has(SOURCE) };
  } finally {
    engine.closeSync();
  }
}
