/** `user`: creates, lists and deletes users, and changes passwords, which are never arguments of a command line. */
import type { Command } from 'commander';

import { masterKeyOption } from '../arguments/master-key.ts';
import {
  addAnyStoreCommand,
  addCommand,
  addStoreCommand,
  jsonOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse, SecretReader } from '../context/prompts.ts';
import { confirmDone } from '../context/say.ts';
import { changeUsers, usersLocation } from '../store/auth-store.ts';
import { shownUser, userIdOf } from '../store/users.ts';
import { passwordWrong, usage, userNotFound } from '../terminal/failure.ts';
import { describeListUsers } from './list-users.ts';
import { describeUserImport, IMPORT_EXAMPLE } from './user-import.ts';

interface PasswdCommandOptions extends JsonOption {
  readonly reset?: boolean;
  readonly revokeKeys?: boolean;
}

const EXAMPLE = `htkvctl user add --data-dir ./kv-data --master-key-file master.key alice
htkvctl user list ./kv-data`;
const ADD_EXAMPLE = `htkvctl user add --data-dir ./kv-data --master-key-file master.key alice
pass show alice | htkvctl user add --data-dir ./kv-data --master-key-file master.key alice`;
const PASSWD_EXAMPLE = `htkvctl user passwd --data-dir ./kv-data --master-key-file master.key alice
printf '%s\\n' "$OLD" "$NEW" | htkvctl user passwd --data-dir ./kv-data --master-key-file master.key alice
printf '%s\\n' "$NEW" | htkvctl user passwd --reset --data-dir ./kv-data --master-key-file master.key alice`;
const DELETE_EXAMPLE = `htkvctl user delete --data-dir ./kv-data --master-key-file master.key alice`;
const LIST_EXAMPLE = `htkvctl user list ./kv-data`;

export const addUser: CommandDefinition = (program, context) => {
  const user = addCommand(program, 'user', EXAMPLE)
    .summary('manage users and passwords')
    .description('Create, import, list and delete users, and change passwords.');
  describeListUsers(addAnyStoreCommand(user, 'list', LIST_EXAMPLE), context);
  describeAdd(addAnyStoreCommand(user, 'add', ADD_EXAMPLE), context);
  describeUserImport(addStoreCommand(user, 'import', IMPORT_EXAMPLE), context);
  describePasswd(addAnyStoreCommand(user, 'passwd', PASSWD_EXAMPLE), context);
  describeDelete(addAnyStoreCommand(user, 'delete', DELETE_EXAMPLE), context);
};

function describeAdd(add: Command, context: CommandContext): void {
  add
    .summary('create a user')
    .description(
      'Create a user. Prompts for the password, or reads it from the first line of standard input.',
    )
    .argument('<name>', 'name of the new user')
    .addOption(masterKeyOption())
    .addOption(jsonOption('the user as one line of JSON'))
    .action(async (name: string, options: JsonOption, command: Command) => {
      const location = usersLocation(command, context);
      const password = await new SecretReader(context).read('password', true);
      const user = await changeUsers(location, true, (auth) => auth.createUser(name, password));
      await context.stdout.write(
        options.json === true ? `${JSON.stringify(shownUser(user))}\n` : `${user.userId}\n`,
      );
    });
}

function describePasswd(passwd: Command, context: CommandContext): void {
  passwd
    .summary('change a password')
    .description(
      "Change a user's password. Prompts for the old and new passwords, or reads them as two " +
        'lines of standard input. API keys stay valid by default. Exit code 1 if the old password ' +
        'is wrong, 3 if the user to --reset does not exist.',
    )
    .argument('<user>', 'user name; with --reset, a name or id')
    .option('--reset', 'do not require the old password, and clear failed login attempts')
    .option('--revoke-keys', "also revoke all of the user's API keys")
    .addOption(masterKeyOption())
    .addOption(jsonOption('{"changed":true}'))
    .action(async (user: string, options: PasswdCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      if ('url' in location && options.reset !== true)
        throw usage('--url requires --reset; a server can only reset passwords');
      const reader = new SecretReader(context);
      const revokeApiKeys = options.revokeKeys === true;
      const old = options.reset === true ? undefined : await reader.read('old password', false);
      const next = await reader.read('new password', true);
      const changed = await changeUsers(location, false, async (auth) => {
        if (old !== undefined) return auth.changePassword(user, old, next, { revokeApiKeys });
        return auth.resetPassword(await userIdOf(auth, user), next, { revokeApiKeys });
      });
      if (!changed) throw old === undefined ? userNotFound() : passwordWrong();
      if (options.json === true) await context.stdout.writeJson({ changed });
      else await confirmDone(context, 'changed, on disk');
    });
}

function describeDelete(remove: Command, context: CommandContext): void {
  remove
    .summary('delete a user')
    .description('Delete a user and their API keys, after confirmation.')
    .argument('<user>', 'user name or id')
    .option('-y, --yes', 'do not ask for confirmation')
    .addOption(masterKeyOption())
    .addOption(jsonOption('{"deleted":"usr-..."}'))
    .action(async (nameOrId: string, options: JsonOption & { yes?: boolean }, command: Command) => {
      const location = usersLocation(command, context);
      const question = 'Delete this user and their API keys?';
      await confirmOrRefuse(context, question, options.yes === true);
      const deleted = await changeUsers(location, false, async (auth) => {
        // By the id first, which also deletes a user whose record is damaged.
        if (await auth.deleteUser(nameOrId)) return nameOrId;
        const userId = await userIdOf(auth, nameOrId);
        await auth.deleteUser(userId);
        return userId;
      });
      if (options.json === true) await context.stdout.writeJson({ deleted });
      else await confirmDone(context, `${deleted} deleted, on disk`);
    });
}
