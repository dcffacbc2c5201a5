/** `apikey update`: changes an API key's scopes, expiry and label. The token stays. */
import type { Command } from 'commander';
import { InvalidArgumentError } from 'commander';

import { masterKeyOption } from '../arguments/master-key.ts';
import { expiry } from '../arguments/time-argument.ts';
import { jsonOption, type CommandContext, type JsonOption } from '../context/command-context.ts';
import { confirmDone, say } from '../context/say.ts';
import { changeUsers, usersLocation } from '../store/auth-store.ts';
import { shownKey } from '../store/users.ts';
import { usage } from '../terminal/failure.ts';

interface UpdateCommandOptions extends JsonOption {
  readonly label?: string;
  readonly scope?: string[];
  readonly expires?: number | 'never';
}

const SERVER_SCOPE = /^(read|write|admin|metrics)($|[:@])/;

export const UPDATE_EXAMPLE = `htkvctl apikey update --data-dir ./kv-data --master-key-file master.key --scope read:orders/ key-0123456789abcdef`;
/** For the help of each command that takes scopes. */
export const SCOPE_HELP: string =
  'Scopes control access through a server: read, write, admin, or metrics (only /metrics). The first three can be limited ' +
  'to a key prefix (read:orders/) or a namespace (write@shop). A key without scopes grants no access.';

export function describeUpdate(command: Command, context: CommandContext): void {
  command
    .summary('change the scopes, expiry time or label of an API key')
    .description(
      'Change the scopes, expiry time or label of an API key. The change takes effect immediately, and ' +
        `the token stays the same. Exit code 3 if the key does not exist.\n\n${SCOPE_HELP}`,
    )
    .argument('<key-id>', 'key id, as shown by apikey list')
    .option('--label <label>', 'a name for the key')
    .option('--scope <scope>', 'replace the current scopes (repeatable)', gathered)
    .option('--expires <date>', 'expiry: a date (2027-01-01), a duration (90d) or never', expiryOrNever)
    .addOption(masterKeyOption())
    .addOption(jsonOption('the key as one line of JSON'))
    .action(async (keyId: string, options: UpdateCommandOptions, self: Command) => {
      const location = usersLocation(self, context);
      const { label, scope: scopes, expires: expiresAt } = options;
      if (label === undefined && scopes === undefined && expiresAt === undefined)
        throw usage('nothing to update; pass --label, --scope or --expires');
      const changed = await changeUsers(location, false, (auth) =>
        auth.updateApiKey(keyId, { label, scopes, expiresAt }),
      );
      await warnOfCustomScopes(context, scopes);
      if (options.json === true) await context.stdout.writeJson(shownKey(changed));
      else await confirmDone(context, 'changed, on disk');
    });
}

/** Applications may define scopes of their own, so a mistyped one cannot be refused. */
export async function warnOfCustomScopes(
  context: CommandContext,
  scopes: readonly string[] = [],
): Promise<void> {
  for (const scope of scopes.filter((each) => !SERVER_SCOPE.test(each)))
    await say(
      context,
      `warning: the scope ${JSON.stringify(scope)} grants no access to a server; the server's scopes are read, write, admin and metrics`,
    );
}

export function gathered(scope: string, before: string[] | undefined): string[] {
  return [...(before ?? []), scope];
}

function expiryOrNever(text: string): number | 'never' {
  try {
    return text === 'never' ? text : expiry(text);
  } catch (error) {
    throw error instanceof InvalidArgumentError
      ? new InvalidArgumentError(`${error.message} To remove the expiry, use never.`)
      : error;
  }
}
