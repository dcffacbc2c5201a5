/** Opens the users and API keys of a store, in a directory or behind a server, for the duration of a command. */
import type { Command } from 'commander';
import type { AuthService, MasterKeys } from '@htkv/auth';

import { readMasterKey } from '../arguments/master-key.ts';
import { dataDirOf, serverOption, storeLocationOf, type CommandContext } from '../context/command-context.ts';
import { changeStore, readStore } from '../context/open-store.ts';
import type { ServerLocation } from '../context/store-location.ts';
import { ServerUsers } from './server-admin.ts';
import type { Users } from './users.ts';

/** What a command needs to open the users of a store: its directory and the master key. */
export interface AuthAccess {
  readonly dataDir: string;
  readonly masterKey: Uint8Array;
}

/** Where users are, with what it takes to use them. */
export type UsersLocation = AuthAccess | ServerLocation;

/** The directory and master key, optionally with earlier master keys. */
interface ChangeAccess {
  readonly dataDir: string;
  readonly masterKey: Uint8Array | MasterKeys;
}

/**
 * Finds directory and master key before any password prompt, so that a mistake is reported first. Throws `CLI_USAGE`
 * or `CLI_INPUT`.
 */
export function authAccess(command: Command, context: CommandContext): AuthAccess {
  return { dataDir: dataDirOf(command, context), masterKey: readMasterKey(command, context) };
}

/** Runs `use` on the service, with the store opened for writing. */
export async function changeAuth<Result>(
  { dataDir, masterKey }: ChangeAccess,
  createIfMissing: boolean,
  use: (auth: AuthService) => Promise<Result>,
): Promise<Result> {
  const { createArgon2AesGcmAuth } = await import('@htkv/auth');
  return changeStore(dataDir, createIfMissing, (engine) => use(createArgon2AesGcmAuth(engine, masterKey)));
}

/** The server of `--url`, else what {@link authAccess} finds. A server has the master key itself. */
export function usersLocation(command: Command, context: CommandContext): UsersLocation {
  const location = serverOption(command, 'url') === undefined ? undefined : storeLocationOf(command, context);
  return typeof location === 'object' ? location : authAccess(command, context);
}

/** Runs `use` on the users of a server, or of a directory opened for writing. */
export async function changeUsers<Result>(
  location: UsersLocation,
  createIfMissing: boolean,
  use: (users: Users) => Promise<Result>,
): Promise<Result> {
  return 'url' in location ? use(new ServerUsers(location)) : changeAuth(location, createIfMissing, use);
}

/**
 * Runs `use` on the users of a server, or of a directory opened read-only. See {@link readAuth} for
 * `onDamaged`.
 */
export async function readUsersOf<Result>(
  location: UsersLocation,
  use: (users: Users) => Promise<Result>,
  onDamaged: (error: unknown) => void,
): Promise<Result> {
  return 'url' in location ? use(new ServerUsers(location)) : readAuth(location, use, onDamaged);
}

/**
 * Runs `use` on the service, with the store opened read-only: nothing is created, changed or locked. `onDamaged` gets an
 * error for each record that a list leaves out.
 */
export async function readAuth<Result>(
  { dataDir, masterKey }: AuthAccess,
  use: (auth: AuthService) => Promise<Result>,
  onDamaged?: (error: unknown) => void,
): Promise<Result> {
  const { createArgon2AesGcmAuth } = await import('@htkv/auth');
  return readStore(dataDir, (engine) =>
    use(createArgon2AesGcmAuth(engine, masterKey, { onNoteFailure: onDamaged })),
  );
}
