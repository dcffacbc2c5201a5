/** `list-users` and its alias `user list`: print the users of a store. They need no master key. */
import { Option, type Command } from 'commander';

import {
  addAnyStoreCommand,
  jsonOption,
  storeLocationOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { readStore } from '../context/open-store.ts';
import { say } from '../context/say.ts';
import type { StoreLocation } from '../context/store-location.ts';
import { readableTime, tableOf } from '../print/plain-table.ts';
import { ServerUsers } from '../store/server-admin.ts';
import { reportDamaged, shownUser, type ShownUser } from '../store/users.ts';
import { withoutControls } from '../terminal/printable.ts';

interface ListUsersCommandOptions extends JsonOption {
  readonly plain?: boolean;
  readonly table?: boolean;
}

const EXAMPLE = `htkvctl list-users ./kv-data
htkvctl list-users --json ./kv-data | jq -r .username`;

export const addListUsers: CommandDefinition = (program, context) => {
  describeListUsers(addAnyStoreCommand(program, 'list-users', EXAMPLE), context);
};

/** Defines `command` as one that lists users. */
export function describeListUsers(command: Command, context: CommandContext): void {
  const alias = command.name() === 'list-users' ? ' (same as user list)' : '';
  command
    .summary(`list users${alias}`)
    .description(`List users by name${alias}. Prints a table on a terminal, and plain lines otherwise.`)
    .argument('[dir]', 'store directory (same as --data-dir)')
    .addOption(new Option('--table', 'always print a table').conflicts(['plain', 'json']))
    .addOption(new Option('--plain', 'always print plain lines').conflicts('json'))
    .addOption(jsonOption('one line of JSON for each user'))
    .action(async (directory: string | undefined, options: ListUsersCommandOptions, self: Command) => {
      const damaged: unknown[] = [];
      const users = await usersIn(storeLocationOf(self, context, directory), damaged);
      await print(context, options, users.toSorted(byName));
      await reportDamaged(context, damaged);
    });
}

async function usersIn(location: StoreLocation, damaged: unknown[]): Promise<readonly ShownUser[]> {
  if (typeof location !== 'string') return new ServerUsers(location).listUsers();
  const auth = await import('@htkv/auth/internal');
  return readStore(location, (engine) => auth.readUsers(engine, (error) => damaged.push(error)));
}

async function print(
  context: CommandContext,
  options: ListUsersCommandOptions,
  users: readonly ShownUser[],
): Promise<void> {
  const { stdout, style } = context;
  if (options.json === true) {
    for (const user of users) await stdout.writeJson(shownUser(user));
  } else if (users.length === 0) {
    await say(context, 'no users found');
  } else if (options.table === true || (stdout.isTerminal && options.plain !== true)) {
    const columns = ['user', 'id', 'made', 'last login'].map((title) => ({ title, align: 'left' as const }));
    const rows = users.map(({ username, userId, createdAt, lastLogin }) => [
      withoutControls(username),
      userId,
      readableTime(createdAt),
      lastLogin === undefined ? 'never' : readableTime(lastLogin),
    ]);
    await stdout.write(await tableOf(columns, rows, style));
  } else {
    for (const { username, userId } of users)
      await stdout.write(`${withoutControls(username)} (${userId})\n`);
  }
}

function byName(left: ShownUser, right: ShownUser): number {
  return left.username < right.username ? -1 : Number(left.username > right.username);
}
