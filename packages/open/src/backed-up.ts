/** A directory with the option `backup`. This module is loaded only for that option. */
import type { ContinuousBackupOptions } from '@htkv/backup';
import { joinBackup, openSharedDirectory } from '@htkv/backup/internal';
import { openShared, type SharedOptions } from '@htkv/shared-store';
import { ArgumentTypeError } from '@htkv/state/internal';
import { hasMembers } from '@htkv/store/internal';

import type { OpenOptions } from './database.ts';
import { connectToDirectory, hostBackups } from './directories.ts';
import type { Connection } from './handle-store.ts';

export async function connectWithBackup(
  path: string,
  options: Omit<SharedOptions, 'dataDir'>,
  given: OpenOptions['backup'],
): Promise<Connection> {
  const backup = optionsOf(given);
  const connection = await connectToDirectory(path, options, (config) =>
    openSharedDirectory(config, backup, (more) => openShared({ ...config, ...more })),
  );
  try {
    const leave = await joinBackup(connection.store, backup);
    hostBackups(connection.store);
    const release = async (): Promise<void> => {
      try {
        await leave();
      } finally {
        await connection.release();
      }
    };
    return { ...connection, release };
  } catch (error) {
    await connection.release();
    throw error;
  }
}

function optionsOf(given: unknown): ContinuousBackupOptions {
  if (hasMembers<ContinuousBackupOptions>(given, 'to')) return given;
  const to = hasMembers<URL>(given, 'href') ? given.href : given;
  if (typeof to === 'string' && to !== '') return { to };
  throw new ArgumentTypeError(
    "the option backup must be 's3://bucket/prefix', a directory, or an object such as { to: location }",
  );
}
