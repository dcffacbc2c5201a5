/** `copy`: copies a whole store between directories and PostgreSQL, also while its application runs. */
import { Option, type Command } from 'commander';
import { errorCode } from '@htkv/engine';

import {
  addCommand,
  jsonOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { nameOf } from '../context/store-location.ts';
import { copyLocationOf, requireNoStoreOptions } from '../copy/copy-location.ts';
import type { CopyRequest, CopyResult } from '../copy/copy-store.ts';
import { grouped } from '../print/plain-table.ts';
import { logSizeOf, logSizeOption, type LogSizeOption } from '../store/log-size.ts';
import { counted } from '../terminal/counted.ts';
import { ExitCode } from '../terminal/exit-codes.ts';
import { usage } from '../terminal/failure.ts';
import { interruptible } from '../terminal/interruption.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';
import { AlreadyReported } from '../terminal/output.ts';

interface CopyOptions extends JsonOption, LogSizeOption {
  readonly follow?: boolean;
  readonly once?: boolean;
  readonly finish?: boolean;
}

const EXAMPLE = `htkvctl copy ./data postgres://app@localhost/app
htkvctl copy --follow --once ./data postgres://app@localhost/app
htkvctl copy --finish ./data postgres://app@localhost/app`;

export const addCopy: CommandDefinition = (program, context) => {
  addCommand(program, 'copy', EXAMPLE)
    .summary('copy a store into or out of PostgreSQL')
    .description(
      'Copy a whole store into a new one, with versions, expiry times, jobs, namespaces and the version counter, and compare ' +
        'both. The target does not open until they are equal. If the source changes meanwhile, the command fails. Run it again to continue after any failure.\n\n' +
        'To move a running application: run with --follow until the copy has caught up, stop the application and then the copy, ' +
        'run with --finish, and if that succeeds, start the application on TO.\n\nPGPASSWORD keeps a password out of the process list.',
    )
    .argument('<from>', 'store directory, or postgres:// URL')
    .argument('<to>', 'new directory, or postgres:// URL of a new schema')
    .option('--follow', 'keep copying changes until Ctrl-C')
    .option('--once', 'with --follow, exit as soon as the copy has caught up')
    .addOption(
      new Option(
        '--finish',
        'first seal the source against writes; a failure or htkvctl unseal undoes that',
      ).conflicts('follow'),
    )
    .addOption(logSizeOption('64'))
    .addOption(
      jsonOption(
        '{"state":"equal","keys":7,"systemKeys":0,"writes":7}, or with --follow {"state":"caught-up"}',
      ),
    )
    .action(async (fromText: string, toText: string, options: CopyOptions, command: Command) => {
      requireNoStoreOptions(command, 'its stores as FROM and TO');
      if (options.once === true && options.follow !== true) throw usage('--once requires --follow');
      const [from, to] = [copyLocationOf(context, fromText, 'FROM'), copyLocationOf(context, toText, 'TO')];
      if (typeof to === 'string') requireOutsideStores(to);
      else if (options.maxLogGb !== undefined) throw usage('--max-log-gb requires a directory as TO');
      const request: CopyRequest = {
        from,
        to,
        maxLogSize: logSizeOf(options),
        isFinal: options.finish === true,
        onCaughtUp: options.follow === true ? () => printCaughtUp(context, options) : undefined,
      };
      // Loaded on demand, because the help and the shell load every command.
      const { copyStore } = await import('../copy/copy-store.ts');
      const result = await interruptible(context.io, (signal) => copyStore(context, request, signal)).catch(
        async (error: unknown) => {
          if (errorCode(error) !== 'CLI_INTERRUPTED') throw error;
          await say(
            context,
            'the copy is not finished; run the command again to continue, or with --finish to complete it',
          );
          await context.stderr.flush();
          // Ctrl-C is the normal way to stop following, so it gets no error line.
          throw options.follow === true ? new AlreadyReported(ExitCode.interrupted) : error;
        },
      );
      if (result !== undefined) await printResult(context, options, request, result);
    });
};

/** Resolves with whether the copy goes on following. */
async function printCaughtUp(context: CommandContext, { json, once }: CopyOptions): Promise<boolean> {
  await say(
    context,
    `caught up. To switch: stop the application, ${once === true ? '' : 'press Ctrl-C here, '}and run copy with --finish`,
  );
  await context.stderr.flush();
  if (json === true) await context.stdout.writeJson({ state: 'caught-up' });
  await context.stdout.flush();
  return once !== true;
}

async function printResult(
  context: CommandContext,
  { json }: CopyOptions,
  { from, to, isFinal }: CopyRequest,
  { isSourceOpen, ...counts }: CopyResult,
): Promise<void> {
  if (json === true) await context.stdout.writeJson({ state: 'equal', ...counts });
  const compared = `${counted(grouped(counts.keys), 'keys')} and ${counted(grouped(counts.systemKeys), 'system keys')}`;
  await say(context, `compared ${compared}: both stores are equal`);
  if (isFinal)
    await say(context, `${nameOf(from)} is sealed, and it is safe to start the application on ${nameOf(to)}`);
  else if (isSourceOpen !== false) {
    const risk = isSourceOpen === true ? 'a process still has' : 'a process may still have';
    await say(
      context,
      `warning: ${risk} ${nameOf(from)} open; before you switch, stop the application and run copy with --finish`,
    );
  }
}
