/** `rewrap`: re-encrypts users and API keys with another master key. */
import type { Command } from 'commander';
import { CodedError } from '@htkv/engine';

import { masterKeyOption, readKeyFile } from '../arguments/master-key.ts';
import {
  addStoreCommand,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import { authAccess, changeAuth } from '../store/auth-store.ts';
import { reportDamaged } from '../store/users.ts';

interface RewrapWords extends JsonOption {
  readonly oldMasterKeyFile?: readonly string[];
  readonly discardLost?: boolean;
  readonly yes?: boolean;
}

const EXAMPLE = `htkvctl rewrap --data-dir ./kv-data --master-key-file new.key --old-master-key-file old.key`;

export const addRewrap: CommandDefinition = (program, context) => {
  addStoreCommand(program, 'rewrap', EXAMPLE)
    .summary('bring users and API keys under another master key')
    .description(
      'Bring what is encrypted of users and API keys under the master key. After that the old one is not needed for this ' +
        'store any more. Records that cannot be decrypted are named; then the exit code is 1, and all others are done. Where a ' +
        'master key is lost for good, --discard-lost deletes what only that key opens: metadata, and all API keys. ' +
        'Passwords stay valid.',
    )
    .option('--old-master-key-file <file>', 'file with the key until now; may be repeated', gathered)
    .option('--discard-lost', 'delete what none of the keys opens')
    .option('-y, --yes', 'do not ask')
    .addOption(masterKeyOption())
    .addOption(jsonOption('{"examined":9,"rewrapped":4,"discarded":0,"failures":[]}'))
    .action(async (words: RewrapWords, command: Command) => {
      const { dataDir, masterKey } = authAccess(command, context);
      const reading = (words.oldMasterKeyFile ?? []).map((path) => readKeyFile(path, context.io));
      const discardLost = words.discardLost === true;
      const question = 'Delete the metadata and API keys that none of these keys opens?';
      if (discardLost) await confirmOrRefuse(context, question, words.yes === true);
      const access = { dataDir, masterKey: { writing: masterKey, reading } };
      const report = await changeAuth(access, false, (auth) => auth.rewrapMetadata({ discardLost }));
      const { examined, rewrapped, discarded, failures } = report;
      if (words.json === true) await context.stdout.writeJson({ examined, rewrapped, discarded, failures });
      else
        await say(context, `${examined} records, ${rewrapped} brought under the key, ${discarded} discarded`);
      const errors = failures.map(({ record, code }) => new CodedError(code, `${record} stays as it is`));
      await reportDamaged(context, errors);
    });
};

function gathered(file: string, before: string[] | undefined): string[] {
  return [...(before ?? []), file];
}
