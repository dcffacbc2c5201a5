/** `reset-clock`: sets the time of a store back to that of the machine, after a clock that was ahead has moved it. */
import type { Command } from 'commander';

import {
  addStoreCommand,
  dataDirOf,
  jsonOption,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { grouped } from '../print/plain-table.ts';
import { maintainStore } from '../store/maintain-store.ts';

const EXAMPLE = 'htkvctl reset-clock ./kv-data';

export const addResetClock: CommandDefinition = (program, context) => {
  addStoreCommand(program, 'reset-clock', EXAMPLE)
    .summary("set the store's time back to this machine's, after a clock was ahead")
    .description(
      'The time of a store never goes back by itself, so after a clock was ahead, entries expire too early or not at all; ' +
        "`stats` says by how much. This sets it to this machine's time, which has to be right. Entries that only the wrong " +
        'time had expired are there again, unless they were removed meanwhile.',
    )
    .argument('[dir]', 'directory of the store, in place of --data-dir')
    .addOption(jsonOption('{"setBackMs":31536000000}'))
    .action(async (directory: string | undefined, words: JsonOption, command: Command) => {
      const dataDir = dataDirOf(command, context, directory);
      const setBackMs = await maintainStore(context, dataDir, (engine) => engine.resetClock());
      if (words.json === true) await context.stdout.writeJson({ setBackMs });
      else if (setBackMs === 0) await context.stdout.write("the store's time was not ahead\n");
      else await context.stdout.write(`the store's time is set back by ${grouped(setBackMs)} ms\n`);
    });
};
