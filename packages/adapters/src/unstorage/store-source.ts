/**
 * Where a driver gets its store. A directory is opened at the first call that needs its data: Nitro makes the driver while it
 * builds, too, and that process must not take the lock from the server.
 */
import { prefixed, type Awaitable, type KvStore } from '@htkv/store';

import { canonicalPath } from './canonical-path.ts';

export interface StoreSource {
  /** Calls reach the store in the order in which they are made. */
  use<Result>(call: (store: KvStore) => Awaitable<Result>): Promise<Result>;
  /** Calls `listener` before the store is first written to, without opening it. */
  whenOpen(listener: (store: KvStore) => void): void;
  /** Stops using the store. A later `use` opens a directory again. */
  release(): Promise<void>;
}

interface Directory {
  readonly users: Set<StoreSource>;
  readonly opened: PromiseWithResolvers<KvStore>;
  opening: Promise<KvStore> | undefined;
}

/**
 * The directories in use, by canonical path. Drivers of one directory share an engine, since only one can
 * hold the lock.
 */
const directories = new Map<string, Directory>();
/** Engines that still hold the lock of a directory that has no users any more. */
const closing = new Map<string, Promise<unknown>>();

export function givenStore(whole: KvStore, prefix: string): StoreSource {
  const store = viewOf(whole, prefix);
  return {
    use: async (call) => call(store),
    whenOpen: (listener) => listener(store),
    release: async () => {},
  };
}

export function storeInDirectory(path: string, prefix: string): StoreSource {
  const dataDir = canonicalPath(path);
  const join = (): Directory => {
    const directory = directories.get(dataDir) ?? {
      users: new Set(),
      opened: Promise.withResolvers(),
      opening: undefined,
    };
    directories.set(dataDir, directory);
    directory.users.add(source);
    return directory;
  };
  const source: StoreSource = {
    async use(call) {
      const directory = join();
      directory.opening ??= open(dataDir, directory);
      return call(viewOf(await directory.opening, prefix));
    },
    whenOpen: (listener) => void join().opened.promise.then((engine) => listener(viewOf(engine, prefix))),
    async release() {
      const directory = directories.get(dataDir);
      if (directory?.users.delete(source) !== true || directory.users.size > 0) return;
      directories.delete(dataDir);
      // If the engine failed to open, the calls that waited for it have reported the error.
      const closed = directory.opening?.then(
        (engine) => engine.close(),
        () => undefined,
      );
      if (closed !== undefined) closing.set(dataDir, Promise.allSettled([closed]));
      await closed;
    },
  };
  return source;
}

async function open(dataDir: string, directory: Directory): Promise<KvStore> {
  try {
    await closing.get(dataDir);
    // Bundlers follow `import()` too. For a target that is not Node, `imports` of the manifest leaves the engine out.
    const { openDirectory } = await import('#htkv-open-directory');
    const engine = await openDirectory(dataDir);
    directory.opened.resolve(engine);
    return engine;
  } catch (error) {
    // The next call tries again: after a reload, the server before this one may hold the lock a little longer.
    directory.opening = undefined;
    throw error;
  }
}

function viewOf(store: KvStore, prefix: string): KvStore {
  return prefix === '' ? store : prefixed(store, prefix);
}
