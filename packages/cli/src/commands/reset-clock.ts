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
    .summary("reset the store's clock to the system time")
    .description(
      "Reset the store's clock to the system time. Make sure that the system time is correct " +
        "first.\n\nA store's clock never moves backwards on its own. If the system clock was once set " +
        'too far ahead, entries expire too early or not at all; stats shows the difference. After the ' +
        'reset, entries that expired too early reappear, unless they have already been removed. With the ' +
        "--url of a cluster node, the cluster's clock is reset to the time of its log servers.",
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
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
    throw usage(
      "this directory belongs to a cluster node, which uses the cluster's " +
        'clock; pass the --url of a running node',
    );
  }
}
