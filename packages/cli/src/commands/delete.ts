/** `delete`: removes a key. Returns when the removal is on disk and the store is closed. */
import type { Command } from 'commander';
import type { KvStore, RangeOptions } from '@htkv/engine';
import { catchDamage } from '@htkv/engine/internal';
import { definedBounds } from '@htkv/store/internal';

import { keyArgument } from '../arguments/key-argument.ts';
import { addBoundOptions, rangeOf, wholeNumber, type BoundOptions } from '../arguments/range-options.ts';
import {
  addEncodingOptions,
  addAnyStoreCommand,
  encodingOf,
  jsonOption,
  storeLocationOf,
  type CommandContext,
  type CommandDefinition,
  type EncodingOptions,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { confirmDone, say } from '../context/say.ts';
import { changeStoreAt, directoryOf, readStoreAt, type StoreLocation } from '../context/store-location.ts';
import { grouped } from '../print/plain-table.ts';
import { foldersCutBy, managedFolderOf, warnOfRawWrites } from '../store/raw-writes.ts';
import { allOption, hiddenIn, partsOf, showsAll, type AllOption } from '../store/visible-keys.ts';
import { counted } from '../terminal/counted.ts';
import { conditionFailed, keyNotFound, usage } from '../terminal/failure.ts';

const BOUNDS = ['prefix', 'gt', 'gte', 'lt', 'lte'] as const;

interface DeleteOptions extends AllOption, EncodingOptions, JsonOption, BoundOptions {
  readonly yes?: boolean;
  readonly ignoreMissing?: boolean;
  readonly ifVersion?: number;
}

const EXAMPLE = `htkvctl delete --data-dir ./kv-data greeting
htkvctl delete --data-dir ./kv-data --if-version 7 greeting
htkvctl delete --data-dir ./kv-data --prefix session:`;

export const addDelete: CommandDefinition = (program, context) => {
  addEncodingOptions(
    addBoundOptions(addAnyStoreCommand(program, 'delete', EXAMPLE)),
    'KEY, bounds and PREFIX',
  )
    .summary('remove a key, or a range of keys')
    .usage('[options] <key> | --prefix <prefix>')
    .description(
      'Remove KEY, or all keys with a prefix or within bounds, when you have confirmed their number. Done when that is ' +
        'on disk. Exit code 3 if there is no such key, 6 if it has another version than it must have; nothing is changed then. ' +
        'Records of users and API keys stay if the range has other keys, unless --all is given.',
    )
    .argument('[key]', 'text, or encoded with --hex or --base64')
    .option('-y, --yes', 'remove a range without asking')
    .addOption(allOption())
    .option('--ignore-missing', 'succeed if there is no such key')
    .option(
      '--if-version <version>',
      'only if the key has this version, as get --json prints it',
      wholeNumber,
    )
    .addOption(jsonOption('{"outcome":"removed"}, or "conflict" if the key has another version'))
    .action(async (keyText: string | undefined, options: DeleteOptions, command: Command) => {
      const { stdout } = context;
      const hasBounds = BOUNDS.some((bound) => options[bound] !== undefined);
      if (keyText !== undefined && hasBounds) throw usage('expected KEY or a range of keys, got both');
      if (keyText === undefined && !hasBounds) {
        throw usage("missing required argument 'key', or --prefix for all keys that begin with it");
      }
      if (keyText !== undefined && options.all === true)
        throw usage('expected a range of keys with --all, got KEY');
      const location = storeLocationOf(command, context);
      if (keyText === undefined) return deleteRange(context, location, options);
      const key = keyArgument(keyText, encodingOf(options));
      const { ifVersion, ignoreMissing, json } = options;
      const outcome = await changeStoreAt(location, false, async (store) => {
        if (
          await catchDamage(
            () => store.has(key),
            () => true,
          )
        )
          return store.delete(key, { ifVersion, durability: 'disk' });
        if (ignoreMissing !== true) throw keyNotFound();
        return undefined;
      });
      if (json === true) await stdout.writeJson({ outcome: outcome ?? 'removed' });
      if (outcome === 'conflict') throw conditionFailed();
      if (outcome !== undefined) await warnOfRawWrites(context, [managedFolderOf(key)]);
      if (json !== true) await confirmDone(context, 'removed, on disk');
    });
};

async function deleteRange(
  context: CommandContext,
  location: StoreLocation,
  options: DeleteOptions,
): Promise<void> {
  if (options.ifVersion !== undefined) throw usage('expected KEY with --if-version, got a range of keys');
  const range = rangeOf(options, encodingOf(options));
  const isAll = showsAll(location, options);
  const found = await readStoreAt(location, async (store) => {
    const count = await store.count(range);
    const cut = await foldersCutBy(store, range);
    return { count, cut, hidden: directoryOf(location) === undefined ? 0 : await hiddenIn(store, range) };
  });
  if (found.count === 0 && options.ignoreMissing !== true) throw keyNotFound();
  // A range that holds nothing but records of users and API keys can only mean these.
  const spared = !isAll && found.hidden < found.count ? found.hidden : 0;
  const records = found.hidden - spared;
  if (found.count > 0) {
    const hidden = records === 0 ? '' : `, ${grouped(records)} of them of users and API keys`;
    const question = `Delete ${counted(grouped(found.count - spared), 'keys')}${hidden}? There is no way back.`;
    await warnOfRawWrites(context, found.cut);
    await confirmOrRefuse(context, question, options.yes === true);
  }
  const parts = spared > 0 ? partsOf(range) : [range];
  const removed =
    found.count === 0 ? 0 : await changeStoreAt(location, false, (store) => clearAll(store, parts));
  if (options.json === true) await context.stdout.writeJson({ outcome: 'removed', count: removed });
  else await say(context, counted(removed, 'keys removed, on disk'));
  if (spared > 0)
    await say(context, `records of users and API keys that stay: ${spared}; --all removes them too`);
  if (records > 0) await say(context, `records of users and API keys among the removed keys: ${records}`);
}

async function clearAll(store: KvStore, ranges: readonly RangeOptions[]): Promise<number> {
  let removed = 0;
  for (const range of ranges) removed += await store.clear(definedBounds(range));
  return removed;
}
