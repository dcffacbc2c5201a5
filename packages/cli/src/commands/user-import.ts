/** `user import`: makes users from the names and password hashes of another system. */
import { Buffer, constants } from 'node:buffer';
import { createReadStream } from 'node:fs';

import type { Command } from 'commander';
import { CodedError, errorCode } from '@htkv/engine';
import { HeapLimits, tooLarge } from '@htkv/transfer/internal';

import { hashedUsers, type HashedUser } from '../arguments/hashed-users.ts';
import { masterKeyOption } from '../arguments/master-key.ts';
import { jsonOption, type CommandContext, type JsonOption } from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { authAccess, changeAuth } from '../store/auth-store.ts';
import { inputFailure, malformedInput } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import type { InputStream } from '../terminal/io.ts';
import { withoutControls } from '../terminal/printable.ts';

export const IMPORT_EXAMPLE = `htkvctl user import --data-dir ./kv-data --master-key-file master.key .htpasswd
mysql -N -e 'select email, password from users' app | htkvctl user import -d ./kv-data --master-key-file master.key`;

/** The number of users written concurrently, so that they share disk syncs. */
const AT_ONCE = 200;
const [LINE_FEED, RETURN] = [0x0a, 0x0d];

interface ImportCount {
  readonly imported: number;
  /** The number of names that were already taken. Those users stay unchanged. */
  readonly existing: number;
  readonly refused: number;
}

export function describeUserImport(command: Command, context: CommandContext): void {
  command
    .summary('import users and their password hashes')
    .description(
      'Create a user for each name:hash line, as found in htpasswd -B files, /etc/shadow and database ' +
        'exports. The separator can also be a tab or comma. Argon2id, bcrypt, scrypt and PBKDF2 hashes ' +
        'are accepted in the formats of PHP, Django, Flask and others, and are rehashed at the next ' +
        'login.\n\nExisting users are not changed. Invalid lines are skipped and listed, and the exit ' +
        'code is 1.',
    )
    .argument('[file]', 'file to read (default: standard input)')
    .addOption(masterKeyOption())
    .addOption(jsonOption('{"imported":7,"existing":0,"refused":1}'))
    .action(async (path: string | undefined, options: JsonOption, self: Command) => {
      const access = authAccess(self, context);
      const users = hashedUsers(await contentOf(path, context));
      const count = await changeAuth(access, true, (auth) =>
        importAll(users, context, (name, hash) => auth.importUser(name, hash)),
      );
      if (options.json === true) await context.stdout.writeJson(count);
      const { imported, existing, refused } = count;
      await say(context, `${imported} imported, ${existing} already existed, ${refused} rejected`);
      if (refused > 0)
        throw new CodedError(
          'CLI_INPUT',
          `${refused} of ${users.length} lines were rejected; the rest were imported`,
        );
    });
}

async function importAll(
  users: readonly HashedUser[],
  context: CommandContext,
  importUser: (name: string, hash: string) => Promise<unknown>,
): Promise<ImportCount> {
  const count = { imported: 0, existing: 0, refused: 0 };
  for (let start = 0; start < users.length; start += AT_ONCE) {
    const some = users.slice(start, start + AT_ONCE);
    const results = await Promise.allSettled(some.map(({ name, hash }) => importUser(name, hash)));
    for (const [index, result] of results.entries()) {
      const outcome = outcomeOf(result);
      count[outcome] += 1;
      if (outcome === 'refused' && result.status === 'rejected')
        await context.stderr.write(refusal(some[index]!.line, result.reason));
    }
  }
  return count;
}

/** Classifies the import of one line. Rethrows errors that the line did not cause. */
function outcomeOf(result: PromiseSettledResult<unknown>): keyof ImportCount {
  if (result.status === 'fulfilled') return 'imported';
  const code = errorCode(result.reason) ?? '';
  if (code === 'AUTH_USERNAME_TAKEN') return 'existing';
  if (/^(VALIDATION_|CRYPTO_HASH_)/.test(code)) return 'refused';
  throw result.reason;
}

function refusal(line: number, reason: unknown): string {
  const { message, code } = reason as CodedError;
  return `line ${line}: ${withoutControls(message)} (${code})\n`;
}

/** Throws `CLI_INPUT` as soon as the text and its users would not fit into the heap. */
async function contentOf(path: string | undefined, { io }: CommandContext): Promise<Uint8Array> {
  const isStandard = path === undefined || path === STANDARD_STREAM;
  const stream: InputStream = isStandard ? io.stdin : createReadStream(pathOf(path, io.env));
  const chunks: Uint8Array[] = [];
  const limits = new HeapLimits();
  let [bytes, lineFeeds, returns, fits] = [0, 0, 0, true];
  try {
    for await (const chunk of stream) {
      bytes += chunk.length;
      lineFeeds += countOf(LINE_FEED, chunk);
      returns += countOf(RETURN, chunk);
      fits = bytes <= constants.MAX_STRING_LENGTH && limits.fits(bytes, Math.max(lineFeeds, returns));
      if (!fits) break;
      chunks.push(chunk);
    }
  } catch (error) {
    throw inputFailure('cannot read the user file', error);
  }
  if (!fits) throw malformedInput('the user file', tooLarge('the input', 'split it').message);
  return Buffer.concat(chunks);
}

function countOf(byte: number, chunk: Uint8Array): number {
  let count = 0;
  for (let at = chunk.indexOf(byte); at !== -1; at = chunk.indexOf(byte, at + 1)) count += 1;
  return count;
}
