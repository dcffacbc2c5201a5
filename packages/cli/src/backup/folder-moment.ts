/**
 * Opens all stores of a folder as they were at one moment, without locking them. They are opened one after another, and then
 * read a second time (a double collect): if none has changed, all had that state at once, as a crash would have left them.
 */
import { CodedError, type SingleNodeEngine } from '@htkv/engine';

import { readStore } from '../context/open-store.ts';
import { folderAt, requireComplete, type StoreFolder } from '../context/store-folder.ts';

const ATTEMPTS_MAX = 3;
/** Each of up to 256 stores has a cache of its own. */
const MEMORY_BUDGET = 32 * 1024 * 1024;

/** Runs `use` as {@link readStore} does. Rejects with `STORAGE_LOCKED` if the stores are written all the time. */
export async function readFolder<Result>(
  folder: StoreFolder,
  use: (engines: readonly SingleNodeEngine[]) => Promise<Result>,
  read: typeof readStore = readStore,
): Promise<Result> {
  const withRest = async (
    stores: readonly string[],
    engines: readonly SingleNodeEngine[],
  ): Promise<{ readonly result: Result } | undefined> => {
    const next = stores[engines.length];
    if (next !== undefined) {
      return read(next, (engine) => withRest(stores, [...engines, engine]), MEMORY_BUDGET);
    }
    for (const [index, path] of stores.entries()) {
      if ((await read(path, sequenceOf, MEMORY_BUDGET)) !== sequenceOf(engines[index]!)) return undefined;
    }
    // A resize may have added a store.
    return folderAt(folder.path)?.stores.length === stores.length
      ? { result: await use(engines) }
      : undefined;
  };
  for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt += 1) {
    const current = folderAt(folder.path) ?? folder;
    requireComplete(current);
    const done = await withRest(current.stores, []);
    if (done !== undefined) return done.result;
  }
  throw new CodedError(
    'STORAGE_LOCKED',
    `the stores in ${folder.path} are being written, and cannot be saved as of one moment: pause or stop the program that has them open`,
    { details: { path: folder.path } },
  );
}

function sequenceOf(engine: SingleNodeEngine): number {
  return engine.stats().lastSequence;
}
