/**
 * `unlock`: prints which process holds the writer's lock of a store, and removes the lock only if that process cannot
 * be checked from this machine. The lock of a running process is never removed, and that of an ended one needs no
 * removal.
 */
import type { Command } from 'commander';
import { CodedError, type LockSurvey } from '@htkv/engine';

import {
  addStoreCommand,
  dataDirOf,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import { withoutControls } from '../terminal/printable.ts';

const EXAMPLE = `htkvctl unlock ./kv-data`;

export const addUnlock: CommandDefinition = (program, context) => {
  addStoreCommand(program, 'unlock', EXAMPLE)
    .summary('say which process has a store open for writing, and remove the lock of a dead one')
    .description(
      'Say which process holds the lock of the store. If it runs, nothing is done (exit code 4); if it is ' +
        'gone, nothing has to be done. If it ran on another machine that shares the directory over a ' +
        'network, or in a container where the store could lock no file, that cannot be checked from here: ' +
        'then the lock is removed after a question. --yes says that the process is known to be gone. Two ' +
        'writers would destroy the store.',
    )
    .argument('[dir]', 'directory of the store, instead of --data-dir')
    .option('-y, --yes', 'the holder is known to be gone: do not ask')
    .addOption(jsonOption('{"holder":"none"|"gone"|"removed","pid":7,"host":"...","since":"..."}'))
    .action(
      async (directory: string | undefined, options: JsonOption & { yes?: boolean }, command: Command) => {
        const dataDir = dataDirOf(command, context, directory);
        const { lockHolderOf, removeLockFile } = await import('@htkv/engine');
        const seen = lockHolderOf(dataDir);
        const print = async (holder: 'none' | 'gone' | 'removed', text: string): Promise<void> => {
          const { pid, host, since } = seen ?? {};
          if (options.json === true) {
            await context.stdout.writeJson({ holder, pid, host, since });
          } else await say(context, text);
        };
        if (seen === undefined) {
          await print('none', 'no process has the store open for writing');
          return;
        }
        const holder = describe(seen);
        if (seen.verdict === 'held') throw stillHeld(dataDir, holder, seen);
        if (seen.verdict === 'gone') {
          await print(
            'gone',
            `the lock of ${holder}, which is gone: the next one that opens the store takes it over`,
          );
          return;
        }
        await say(context, `the lock of ${holder}, which cannot be looked at from here`);
        await confirmOrRefuse(context, 'Is it certain that this process is gone?', options.yes === true);
        if (!removeLockFile(dataDir, seen))
          throw stillHeld(dataDir, 'another process, since a moment ago', seen);
        await print('removed', 'removed');
      },
    );
};

function describe({ pid, host, since }: LockSurvey): string {
  if (pid === undefined) return 'a process that has left no name';
  return withoutControls(`process ${pid} on host ${host ?? 'unknown'} since ${since ?? 'unknown'}`);
}

function stillHeld(dataDir: string, holder: string, { pid, host, since }: LockSurvey): CodedError {
  return new CodedError(
    'STORAGE_LOCKED',
    `directory ${dataDir} is in use by ${holder}; end that process first`,
    {
      details: { path: dataDir, pid, host, since },
    },
  );
}
