/** `apikey`: creates, lists, rotates and revokes API keys. A token is printed once, when it is created. */
import { Option, type Command } from 'commander';

import { masterKeyOption } from '../arguments/master-key.ts';
import { wholeNumber } from '../arguments/range-options.ts';
import { expiry, duration } from '../arguments/time-argument.ts';
import {
  addCommand,
  addAnyStoreCommand,
  jsonOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { confirmDone, say } from '../context/say.ts';
import { readableTime, tableOf } from '../print/plain-table.ts';
import { changeUsers, readUsersOf, usersLocation } from '../store/auth-store.ts';
import { reportDamaged, shownKey, userIdOf, type ShownKey } from '../store/users.ts';
import { apiKeyNotFound } from '../terminal/failure.ts';
import { withoutControls } from '../terminal/printable.ts';
import { describeUpdate, gathered, SCOPE_HELP, UPDATE_EXAMPLE, warnOfCustomScopes } from './apikey-update.ts';

interface CreateCommandOptions extends JsonOption {
  readonly label?: string;
  readonly scope?: string[];
  readonly expires?: number;
}

interface RotateCommandOptions extends JsonOption {
  readonly overlap?: number;
  readonly overlapMs?: number;
}

interface RevokeCommandOptions extends JsonOption {
  readonly yes?: boolean;
  readonly all?: boolean;
}

const COMMON = '--data-dir ./kv-data --master-key-file master.key';
const EXAMPLE = `htkvctl apikey create ${COMMON} --label deploy alice
htkvctl apikey list ${COMMON} alice`;
const CREATE_EXAMPLE = `htkvctl apikey create ${COMMON} --scope read --expires 2027-01-01 alice`;
const LIST_EXAMPLE = `htkvctl apikey list ${COMMON} alice`;
const ROTATE_EXAMPLE = `htkvctl apikey rotate ${COMMON} --overlap 10m key-0123456789abcdef`;
const REVOKE_EXAMPLE = `htkvctl apikey revoke ${COMMON} key-0123456789abcdef`;

export const addApiKey: CommandDefinition = (program, context) => {
  const apikey = addCommand(program, 'apikey', EXAMPLE)
    .summary('manage API keys')
    .description('Create, list, update, rotate and revoke API keys.');
  describeCreate(addAnyStoreCommand(apikey, 'create', CREATE_EXAMPLE), context);
  describeList(addAnyStoreCommand(apikey, 'list', LIST_EXAMPLE), context);
  describeUpdate(addAnyStoreCommand(apikey, 'update', UPDATE_EXAMPLE), context);
  describeRotate(addAnyStoreCommand(apikey, 'rotate', ROTATE_EXAMPLE), context);
  describeRevoke(addAnyStoreCommand(apikey, 'revoke', REVOKE_EXAMPLE), context);
};

function describeCreate(create: Command, context: CommandContext): void {
  create
    .summary('create an API key')
    .description(
      'Create an API key for a user and print its token. The token is not ' +
        `stored and cannot be shown again.\n\n${SCOPE_HELP}`,
    )
    .argument('<user>', 'user name or id')
    .option('--label <label>', 'a name for the key')
    .option('--scope <scope>', 'scope to grant (repeatable)', gathered)
    .option(
      '--expires <date>',
      'expiry: a date (2027-01-01), a time (2027-01-01T12:00:00Z) or a duration (90d)',
      expiry,
    )
    .addOption(masterKeyOption())
    .addOption(jsonOption('key and token as one line of JSON'))
    .action(async (nameOrId: string, options: CreateCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      const { label, scope: scopes, expires: expiresAt } = options;
      const issued = await changeUsers(location, false, async (auth) => {
        const userId = await userIdOf(auth, nameOrId);
        return auth.createApiKey(userId, label, { scopes, expiresAt });
      });
      await warnOfCustomScopes(context, scopes);
      await printIssued(context, options, issued);
    });
}

function describeList(list: Command, context: CommandContext): void {
  list
    .summary("list a user's API keys")
    .description(
      "List a user's API keys, including expired ones. Prints a table on a " +
        'terminal, and tab-separated lines otherwise.',
    )
    .argument('<user>', 'user name or id')
    .addOption(masterKeyOption())
    .addOption(jsonOption('one line of JSON for each key'))
    .action(async (nameOrId: string, options: JsonOption, command: Command) => {
      const location = usersLocation(command, context);
      const damaged: unknown[] = [];
      const keys = await readUsersOf(
        location,
        async (auth) => auth.listApiKeys(await userIdOf(auth, nameOrId)),
        (error) => damaged.push(error),
      );
      await printKeys(context, options, keys);
      await reportDamaged(context, damaged);
    });
}

function describeRotate(rotate: Command, context: CommandContext): void {
  rotate
    .summary('give an API key a new token')
    .description(
      'Issue and print a new token for an API key. The old token stays valid during the overlap period.',
    )
    .argument('<key-id>', 'key id, as shown by apikey list')
    .option(
      '--overlap <time>',
      'how long the old token stays valid, such as 10m or 0 (default: 1h)',
      duration,
    )
    .addOption(
      new Option('--overlap-ms <count>', 'same as --overlap, in milliseconds')
        .argParser(wholeNumber)
        .conflicts('overlap'),
    )
    .addOption(masterKeyOption())
    .addOption(jsonOption('key and token as one line of JSON'))
    .action(async (keyId: string, options: RotateCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      const overlapMs = options.overlap ?? options.overlapMs;
      const issued = await changeUsers(location, false, (auth) => auth.rotateApiKey(keyId, { overlapMs }));
      await printIssued(context, options, issued);
    });
}

function describeRevoke(revoke: Command, context: CommandContext): void {
  revoke
    .summary('revoke an API key')
    .description(
      'Revoke an API key immediately, after confirmation. Exit code 3 if the key or user does not exist.',
    )
    .argument('<key-id>', 'key id, as shown by apikey list; with --all, a user name or id')
    .option('--all', "revoke all of the user's API keys")
    .option('-y, --yes', 'do not ask for confirmation')
    .addOption(masterKeyOption())
    .addOption(jsonOption('{"revoked":"key-..."}; with --all, the value is a count'))
    .action(async (keyId: string, options: RevokeCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      if (options.all === true) {
        await confirmOrRefuse(context, "Revoke all of this user's API keys?", options.yes === true);
        const revoked = await changeUsers(location, false, async (auth) =>
          auth.revokeApiKeys(await userIdOf(auth, keyId)),
        );
        if (options.json === true) await context.stdout.writeJson({ revoked });
        else await confirmDone(context, `${revoked} revoked, on disk`);
        return;
      }
      await confirmOrRefuse(context, 'Revoke this API key?', options.yes === true);
      const isRevoked = await changeUsers(location, false, (auth) => auth.revokeApiKey(keyId));
      if (!isRevoked) throw apiKeyNotFound();
      if (options.json === true) await context.stdout.writeJson({ revoked: keyId });
      else await confirmDone(context, 'revoked, on disk');
    });
}

async function printIssued(
  context: CommandContext,
  options: JsonOption,
  issued: readonly [ShownKey, string],
): Promise<void> {
  const [record, token] = issued;
  if (options.json === true) {
    await context.stdout.writeJson({ ...shownKey(record), token });
    return;
  }
  await context.stdout.write(`${token}\n`);
  await context.stdout.flush();
  await say(context, `save this token for ${record.keyId}; it cannot be shown again`);
}

async function printKeys(
  { stdout, style }: CommandContext,
  options: JsonOption,
  keys: readonly ShownKey[],
): Promise<void> {
  if (options.json === true) {
    for (const key of keys) await stdout.writeJson(shownKey(key));
    return;
  }
  const rows = keys.map(({ keyId, label, scopes, expiresAt, lastUsed }) => [
    keyId,
    withoutControls(label ?? ''),
    withoutControls(scopes.join(' ')),
    expiresAt === undefined ? 'never' : readableTime(expiresAt),
    lastUsed === undefined ? 'never' : readableTime(lastUsed),
  ]);
  if (stdout.isTerminal) {
    const titles = ['key', 'label', 'scopes', 'expires', 'last used'];
    const columns = titles.map((title) => ({ title, align: 'left' as const }));
    await stdout.write(await tableOf(columns, rows, style));
  } else for (const row of rows) await stdout.write(`${row.join('\t')}\n`);
}
