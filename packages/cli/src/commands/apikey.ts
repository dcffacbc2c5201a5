/** `apikey`: creates, lists, rotates and revokes API keys. A token is printed once, when it is created. */
import { Option, type Command } from 'commander';

import { masterKeyOption } from '../arguments/master-key.ts';
import { wholeNumber } from '../arguments/range-options.ts';
import { expiry, duration, millisecondsOf, type Duration } from '../arguments/time-argument.ts';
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
import { describeUpdate, gathered, SCOPE_HELP, UPDATE_EXAMPLE } from './apikey-update.ts';

interface CreateCommandOptions extends JsonOption {
  readonly label?: string;
  readonly scope?: string[];
  readonly expires?: number;
}

interface RotateCommandOptions extends JsonOption {
  readonly overlap?: Duration;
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
    .summary('make, list, change, rotate and revoke API keys')
    .description('Make, list, change, rotate and revoke API keys.');
  describeCreate(addAnyStoreCommand(apikey, 'create', CREATE_EXAMPLE), context);
  describeList(addAnyStoreCommand(apikey, 'list', LIST_EXAMPLE), context);
  describeUpdate(addAnyStoreCommand(apikey, 'update', UPDATE_EXAMPLE), context);
  describeRotate(addAnyStoreCommand(apikey, 'rotate', ROTATE_EXAMPLE), context);
  describeRevoke(addAnyStoreCommand(apikey, 'revoke', REVOKE_EXAMPLE), context);
};

function describeCreate(create: Command, context: CommandContext): void {
  create
    .summary('make an API key')
    .description(
      `Make an API key of a user and print its token, which is stored nowhere and never shown again. ${SCOPE_HELP}`,
    )
    .argument('<user>', 'name or id')
    .option('--label <label>', 'a name for the key')
    .option('--scope <scope>', 'what the key may do; may be repeated', gathered)
    .option('--expires <date>', 'until when it is valid, as 2027-01-01, 2027-01-01T12:00:00Z or 90d', expiry)
    .addOption(masterKeyOption())
    .addOption(jsonOption('key and token as one line of JSON'))
    .action(async (nameOrId: string, options: CreateCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      const { label, scope: scopes, expires: expiresAt } = options;
      const issued = await changeUsers(location, false, async (auth) => {
        const userId = await userIdOf(auth, nameOrId);
        return auth.createApiKey(userId, label, { scopes, expiresAt });
      });
      await printIssued(context, options, issued);
    });
}

function describeList(list: Command, context: CommandContext): void {
  list
    .summary('print the API keys of a user')
    .description(
      'Print the API keys of a user, expired ones too: a table on a terminal, plain lines elsewhere.',
    )
    .argument('<user>', 'name or id')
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
      'Give an API key a new token and print it. The old one stays valid for the overlap, an hour.',
    )
    .argument('<key-id>', 'as apikey list prints it')
    .option('--overlap <time>', 'how long the old token stays valid, as 10m; 0 ends it now', duration)
    .addOption(
      new Option('--overlap-ms <count>', 'the same in milliseconds')
        .argParser(wholeNumber)
        .conflicts('overlap'),
    )
    .addOption(masterKeyOption())
    .addOption(jsonOption('key and token as one line of JSON'))
    .action(async (keyId: string, options: RotateCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      const { overlap } = options;
      const overlapMs =
        overlap === undefined ? options.overlapMs : await millisecondsOf(context, '--overlap', overlap);
      const issued = await changeUsers(location, false, (auth) => auth.rotateApiKey(keyId, { overlapMs }));
      await printIssued(context, options, issued);
    });
}

function describeRevoke(revoke: Command, context: CommandContext): void {
  revoke
    .summary('end an API key now')
    .description(
      'End an API key now, or with --all every one of a user. Asks first, unless --yes is given. Exit code 3 if there is no ' +
        'such key or user.',
    )
    .argument('<key-id>', 'as apikey list prints it; with --all the name or id of a user')
    .option('--all', 'all API keys of the user')
    .option('-y, --yes', 'do not ask')
    .addOption(masterKeyOption())
    .addOption(jsonOption('{"revoked":"key-..."}, with --all how many'))
    .action(async (keyId: string, options: RevokeCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      if (options.all === true) {
        await confirmOrRefuse(context, 'End all API keys of this user now?', options.yes === true);
        const revoked = await changeUsers(location, false, async (auth) =>
          auth.revokeApiKeys(await userIdOf(auth, keyId)),
        );
        if (options.json === true) await context.stdout.writeJson({ revoked });
        else await confirmDone(context, `${revoked} revoked, on disk`);
        return;
      }
      await confirmOrRefuse(context, 'End this API key now?', options.yes === true);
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
  await say(context, `token of ${record.keyId}; it is not shown again`);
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
