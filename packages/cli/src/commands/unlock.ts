/**
 * `unlock`: prints which process holds the writer's lock of a store, and removes the lock only if that process cannot
 * be checked from this machine. The lock of a running process is never removed, and that of an ended one needs no
 * removal.
 */
import type { Command } from 'commander';
import { CodedError } from '@htkv/engine';
import type { LockInspection } from '@htkv/engine/internal';

import {
  addCommand,
  dataDirOf,
  dataDirOption,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import { withoutControls } from '../terminal/printable.ts';

const EXAMPLE = `htkvctl unlock ./kv-data`;

export const addUnlock: CommandDefinition = (program, context) => {
  addCommand(program, 'unlock', EXAMPLE)
    .addOption(dataDirOption())
    .summary('show the lock holder, or remove a stale lock')
    .description(
      "Show which process holds the store's write lock. The lock of a running process is never " +
        'removed (exit code 4). The lock of a process that has exited is taken over ' +
        'automatically.\n\nIf the process cannot be checked, because it ran on another machine or in a ' +
        'container without file locks, the lock is removed after confirmation. Make sure that the ' +
        'process has stopped: two writers would corrupt the store.',
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .option('-y, --yes', 'confirm that the lock holder has stopped')
    .addOption(jsonOption('{"holder":"none"|"gone"|"removed","pid":7,"host":"...","since":"..."}'))
    .action(
      async (directory: string | undefined, options: JsonOption & { yes?: boolean }, command: Command) => {
        const dataDir = dataDirOf(command, context, directory);
        const { lockHolderOf, removeLockFile } = await import('@htkv/engine/internal');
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
            `locked by ${holder}, which has exited; the next process to open the store takes over the lock`,
          );
          return;
        }
        await say(context, `locked by ${holder}, which cannot be checked from here`);
        await confirmOrRefuse(context, 'Are you sure that this process has stopped?', options.yes === true);
        if (!removeLockFile(dataDir, seen))
          throw stillHeld(dataDir, 'another process that has just locked it', seen);
        await print('removed', 'removed');
      },
    );
};

function describe({ pid, host, since }: LockInspection): string {
  if (pid === undefined) return 'an unidentified process';
  return withoutControls(`process ${pid} on host ${host ?? 'unknown'} since ${since ?? 'unknown'}`);
}

function stillHeld(dataDir: string, holder: string, { pid, host, since }: LockInspection): CodedError {
  return new CodedError(
    'STORAGE_LOCKED',
    `directory ${dataDir} is in use by ${holder}; stop that process first`,
    {
      details: { path: dataDir, pid, host, since },
    },
  );
}
