/** `reset-clock`: sets the time of a store back to that of the machine, after a clock that was ahead has moved it. */
import { errorCode } from '@htkv/engine';
import type { Command } from 'commander';

import {
  addServerOptions,
  addStoreCommand,
  jsonOption,
  storeLocationOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import type { StoreLocation } from '../context/store-location.ts';
import { grouped } from '../print/plain-table.ts';
import { maintainStore } from '../store/maintain-store.ts';
import { askCluster } from '../store/server-admin.ts';
import { usage } from '../terminal/failure.ts';

const EXAMPLE = 'htkvctl reset-clock ./kv-data';

export const addResetClock: CommandDefinition = (program, context) => {
  addServerOptions(addStoreCommand(program, 'reset-clock', EXAMPLE))
    .summary("set the store's time back to this machine's, after a clock was ahead")
    .description(
      'The time of a store never goes back by itself, so after a clock was ahead, entries expire too early or not at all; ' +
        "`stats` says by how much. This sets it to this machine's time, which has to be right. Entries that only the wrong " +
        'time had expired are there again, unless they were removed meanwhile. With --url of a node, it sets the time of a cluster ' +
        'to that of its log servers.',
    )
    .argument('[dir]', 'directory of the store, instead of --data-dir')
    .addOption(jsonOption('{"setBackMs":31536000000}'))
    .action(async (directory: string | undefined, options: JsonOption, command: Command) => {
      const setBackMs = await reset(storeLocationOf(command, context, directory), context);
      if (options.json === true) await context.stdout.writeJson({ setBackMs });
      else if (setBackMs === 0) await context.stdout.write("the store's time was not ahead\n");
      else await context.stdout.write(`the store's time is set back by ${grouped(setBackMs)} ms\n`);
    });
};

async function reset(location: StoreLocation, context: CommandContext): Promise<number> {
  if (typeof location !== 'string') {
    const response = await askCluster(location, 'POST', '/reset-clock');
    return ((await response.json()) as { readonly setBackMs: number }).setBackMs;
  }
  try {
    return await maintainStore(context, location, (engine) => engine.resetClock());
  } catch (error) {
    if (errorCode(error) !== 'ENGINE_FOLLOWER') throw error;
    throw usage("the time of a node is its cluster's: expected --url with the address of a running node");
  }
}
