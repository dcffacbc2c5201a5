/** `rewrap`: re-encrypts users and API keys with another master key. */
import type { Command } from 'commander';
import type { RewrapReport } from '@htkv/auth';
import { CodedError } from '@htkv/engine';

import { masterKeyOption, oldMasterKeyOption, readKeyFile } from '../arguments/master-key.ts';
import {
  addAnyStoreCommand,
  jsonOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import type { ServerLocation } from '../context/store-location.ts';
import { changeAuth, usersLocation, type AuthAccess } from '../store/auth-store.ts';
import { askJson } from '../store/server-admin.ts';
import { reportDamaged } from '../store/users.ts';
import { counted } from '../terminal/counted.ts';
import { usage } from '../terminal/failure.ts';

interface RewrapCommandOptions extends JsonOption {
  readonly masterKeyFile?: string;
  readonly oldMasterKeyFile?: readonly string[];
  readonly discardLost?: boolean;
  readonly yes?: boolean;
}

const EXAMPLE = `htkvctl rewrap --data-dir ./kv-data --master-key-file new.key --old-master-key-file old.key`;

export const addRewrap: CommandDefinition = (program, context) => {
  addAnyStoreCommand(program, 'rewrap', EXAMPLE)
    .summary('re-encrypt users and API keys with a new master key')
    .description(
      'Re-encrypt user metadata and API keys with the current master key, so that they no longer need ' +
        'the old one. Records that cannot be decrypted are skipped and listed, and the exit code is ' +
        '1.\n\nIf a master key is permanently lost, --discard-lost deletes the metadata and API keys ' +
        'that depend on it. Passwords stay valid. With --url, the server uses the keys that it was ' +
        'started with.',
    )
    .addOption(oldMasterKeyOption())
    .option('--discard-lost', 'delete data that none of the master keys can decrypt')
    .option('-y, --yes', 'do not ask for confirmation')
    .addOption(masterKeyOption())
    .addOption(jsonOption('{"examined":9,"rewrapped":4,"discarded":0,"failures":[]}'))
    .action(async (options: RewrapCommandOptions, command: Command) => {
      const location = usersLocation(command, context);
      const report = await ('url' in location
        ? atServer(location, options)
        : inDirectory(location, options, context));
      const { examined, rewrapped, discarded, failures } = report;
      if (options.json === true) await context.stdout.writeJson({ examined, rewrapped, discarded, failures });
      else
        await say(
          context,
          `${counted(examined, 'records')}, ${rewrapped} re-encrypted, ${discarded} discarded`,
        );
      const errors = failures.map(
        ({ record, code }) =>
          new CodedError(
            code,
            `${record} could not be re-encrypted: it is damaged, or its master key was not provided`,
          ),
      );
      await reportDamaged(context, errors);
    });
};

async function atServer(location: ServerLocation, options: RewrapCommandOptions): Promise<RewrapReport> {
  if ((options.masterKeyFile ?? options.oldMasterKeyFile ?? options.discardLost) !== undefined)
    throw usage(
      'key files and --discard-lost cannot be used with --url; start the server with both master keys instead',
    );
  return { ...(await askJson<Omit<RewrapReport, 'discarded'>>(location, 'POST', 'rewrap')), discarded: 0 };
}

async function inDirectory(
  { dataDir, masterKey }: AuthAccess,
  options: RewrapCommandOptions,
  context: CommandContext,
): Promise<RewrapReport> {
  const reading = (options.oldMasterKeyFile ?? []).map((path) => readKeyFile(path, context.io));
  const discardLost = options.discardLost === true;
  const question = 'Delete the metadata and API keys that none of these master keys can decrypt?';
  if (discardLost) await confirmOrRefuse(context, question, options.yes === true);
  const access = { dataDir, masterKey: { writing: masterKey, reading } };
  return changeAuth(access, false, (auth) => auth.rewrapMetadata({ discardLost }));
}
