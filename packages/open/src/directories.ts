/**
 * The shared stores of this thread. Handles with the same directory and options use one, so a module that is reloaded without
 * closing its handle costs no engine and no socket.
 */
import { existsSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { openShared, type SharedOptions, type SharedStore } from '@htkv/shared-store';

import type { Connection } from './handle-store.ts';

interface Member {
  readonly store: SharedStore;
  handles: number;
}

/** Other bundles and versions of this package use it too. If its shape changes, change the name of the symbol. */
interface Registry {
  readonly members: Map<string, Member>;
  /** By absolute path. */
  readonly opening: Map<string, Promise<unknown>>;
}

const REGISTRY = Symbol.for('htkv.open.directories.1');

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
    await member.store.close();
  };
  return { store, identity, release };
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
