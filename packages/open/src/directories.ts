/**
 * The shared stores of this thread. Handles with the same directory and options use one, so a module that is reloaded without
 * closing its handle costs no engine and no socket.
 */
import { existsSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import type { KvStore } from '@htkv/engine';
import { backupPortOf } from '@htkv/engine/internal';
import { openShared, type SharedOptions, type SharedStore } from '@htkv/shared-store';

import type { Connection } from './handle-store.ts';
import { VERSION } from './version.ts';

interface Member {
  readonly store: SharedStore;
  handles: number;
}

/** Other bundles of this version use it too. Another version opens the directory itself, and becomes a guest. */
interface Registry {
  readonly members: Map<string, Member>;
  /** By absolute path. */
  readonly opening: Map<string, Promise<unknown>>;
}

const REGISTRY = Symbol.for(`htkv.open.directories@${VERSION}`);

export async function connectToDirectory(
  path: string,
  options: Omit<SharedOptions, 'dataDir'>,
  open: typeof openShared = openShared,
): Promise<Connection> {
  const { members, opening } = ((globalThis as { [REGISTRY]?: Registry })[REGISTRY] ??= {
    members: new Map<string, Member>(),
    opening: new Map<string, Promise<unknown>>(),
  });
  const dataDir = resolve(path);
  const settings = JSON.stringify(options, Object.keys(options).toSorted());
  while (opening.has(dataDir)) await opening.get(dataDir);
  let store = members.get(identityOf(dataDir) + settings)?.store;
  if (store === undefined) {
    const opened = openDirectory({ ...options, dataDir }, open);
    const done = Promise.withResolvers<void>();
    opening.set(dataDir, done.promise);
    try {
      store = await opened;
    } finally {
      opening.delete(dataDir);
      done.resolve();
    }
  }
  const identity = identityOf(dataDir);
  const key = identity + settings;
  const member = members.get(key)?.store === store ? members.get(key)! : { store, handles: 0 };
  members.set(key, member);
  member.handles += 1;
  const release = async (): Promise<void> => {
    member.handles -= 1;
    if (member.handles > 0) return;
    if (members.get(key) === member) members.delete(key);
    try {
      await backupPortOf(member.store)?.host?.close();
    } finally {
      await member.store.close();
    }
  };
  // A handle with a backup of its own starts that first.
  if (open === openShared) hostBackups(store);
  return { store, identity, release };
}

/** While this process owns the store, it runs the backup that a guest asks for, until the store is closed. */
export function hostBackups(store: KvStore): void {
  let joined: Promise<() => Promise<void>> | undefined;
  let isClosed = false;
  const begin = async (options: string): Promise<() => Promise<void>> => {
    try {
      return await (await import('./guest-backup.ts')).joinHandedBackup(store, options);
    } catch (error) {
      joined = undefined;
      throw error;
    }
  };
  backupPortOf(store)!.host ??= {
    async start(options) {
      if (!isClosed) await (joined ??= begin(options));
    },
    async close() {
      isClosed = true;
      // The guest has been told of a failure to start.
      await (
        await joined?.catch(() => undefined)
      )?.();
    },
  };
}

async function openDirectory(options: SharedOptions, open: typeof openShared): Promise<SharedStore> {
  const isNew = !existsSync(options.dataDir);
  const store = await open(options);
  try {
    // Build tools scan and watch whatever git does not ignore.
    if (isNew) writeFileSync(join(options.dataDir, '.gitignore'), '*\n', { flag: 'wx' });
  } catch {
    // Another process has written it, or the disk is full. The store works without it.
  }
  return store;
}

/** Equal for all paths of a directory, and different for one that has replaced it. */
function identityOf(dataDir: string): string {
  try {
    return `${statSync(dataDir, { bigint: true }).ino} ${realpathSync(dataDir)}`;
  } catch {
    return dataDir;
  }
}
