/** `checkpoint`: saves the index of a store beside its log, so that the next opening reads only what comes after. */
import type { Command } from 'commander';
import type { SingleNodeEngine } from '@htkv/engine';
import { repairOrder } from '@htkv/engine/internal';

import {
  addAnyStoreCommand,
  jsonOption,
  storeLocationOf,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { grouped, readableBytes } from '../print/plain-table.ts';
import { maintainOrAsk } from '../store/maintain-store.ts';
import { askJson } from '../store/server-admin.ts';

type Checkpoint = Awaited<ReturnType<SingleNodeEngine['checkpoint']>>;

const EXAMPLE = 'htkvctl checkpoint ./kv-data';

export const addCheckpoint: CommandDefinition = (program, context) => {
  addAnyStoreCommand(program, 'checkpoint', EXAMPLE)
    .summary('save the index, so that the store opens quickly')
    .description(
      'Save the index to disk, so that the next open only replays the log written ' +
        'since. An open store also takes checkpoints automatically.',
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .addOption(jsonOption('{"checkpointId":3,"keys":1240,"bytes":14336}'))
    .action(async (directory: string | undefined, options: JsonOption, command: Command) => {
      const { stdout } = context;
      const location = storeLocationOf(command, context, directory);
      const { checkpointId, keys, bytes } =
        typeof location === 'string'
          ? await maintainOrAsk(context, location, save, (store, signal) => store.checkpoint(signal))
          : await askJson<Checkpoint>(location, 'POST', 'checkpoint');
      if (options.json === true) {
        await stdout.writeJson({ checkpointId, keys, bytes });
      } else {
        await stdout.write(
          `checkpoint ${checkpointId}: ${grouped(keys)} ${keys === 1 ? 'key' : 'keys'}, ${readableBytes(bytes)}, on disk\n`,
        );
      }
    });
};

async function save(engine: SingleNodeEngine): Promise<Checkpoint> {
  await repairOrder(engine);
  return engine.checkpoint();
}
