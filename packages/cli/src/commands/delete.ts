/** `delete`: removes a key. Returns when the removal is on disk and the store is closed. */
import { Buffer } from 'node:buffer';

import type { Command } from 'commander';
import type { KvStore, RangeOptions } from '@htkv/engine';
import { catchDamage } from '@htkv/engine/internal';
import { AUTH_KEYS, definedBounds } from '@htkv/store/internal';

import { keyArgument } from '../arguments/key-argument.ts';
import { addBoundOptions, rangeOf, wholeNumber, type BoundOptions } from '../arguments/range-options.ts';
import {
  addEncodingOptions,
  addKeysCommand,
  encodingOf,
  jsonOption,
  keysLocationOf,
  type CommandContext,
  type CommandDefinition,
  type EncodingOptions,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { confirmDone, say } from '../context/say.ts';
import { changeStoreAt, isServer, readStoreAt, type KeysLocation } from '../context/store-location.ts';
import { grouped } from '../print/plain-table.ts';
import {
  foldersCutBy,
  partChanged,
  rawOption,
  requireRawStore,
  type RawOption,
} from '../store/raw-writes.ts';
import { allOption, hiddenIn, partsOf, showsAll, type AllOption } from '../store/visible-keys.ts';
import { counted } from '../terminal/counted.ts';
import { conditionFailed, keyNotFound, usage } from '../terminal/failure.ts';

const BOUNDS = ['prefix', 'gt', 'gte', 'lt', 'lte'] as const;
/** Begins the keys of collections and queues. */
const MANAGED = /^(?:collections|queues)\//;
/** The prefix of one of them, or of all. They exist without keys, so an empty one is not missing. */
const WHOLE_FOLDERS = /^(?:collections|queues)\/(?:[^/]*\/)?$/;

interface DeleteOptions extends AllOption, EncodingOptions, JsonOption, BoundOptions, RawOption {
  readonly yes?: boolean;
  readonly ignoreMissing?: boolean;
  readonly ifVersion?: number;
}

const EXAMPLE = `htkvctl delete --data-dir ./kv-data greeting
htkvctl delete --data-dir ./kv-data --if-version 7 greeting
htkvctl delete --data-dir ./kv-data --prefix session:`;

export const addDelete: CommandDefinition = (program, context) => {
  addEncodingOptions(
    addBoundOptions(addKeysCommand(program, 'delete', EXAMPLE)),
    'KEY, range bounds and PREFIX',
  )
    .summary('delete a key or a range of keys')
    .usage('[options] <key> | --prefix <prefix>')
    .description(
      'Delete KEY, or all keys in a range. Deleting a range asks for confirmation. A server keeps its ' +
        'users and API keys in the store, under auth/. A range deletes them only with --all, or if it lies ' +
        'within auth/ and matches nothing else.\n\nExit code 3 if ' +
        'the key does not exist, 6 if --if-version does not match.',
    )
    .argument('[key]', 'the key, as text or encoded with --hex or --base64')
    .option('-y, --yes', 'delete a range without asking for confirmation')
    .addOption(allOption())
    .option('--ignore-missing', 'succeed even if the key does not exist')
    .option('--if-version <version>', 'delete only if the key has this version (see get --json)', wholeNumber)
    .addOption(rawOption())
    .addOption(jsonOption('{"outcome":"removed"}, or "conflict" if the version does not match'))
    .action(async (keyText: string | undefined, options: DeleteOptions, command: Command) => {
      const { stdout } = context;
      const hasBounds = BOUNDS.some((bound) => options[bound] !== undefined);
      if (keyText !== undefined && hasBounds) throw usage('KEY cannot be used with --prefix or range bounds');
      if (keyText === undefined && !hasBounds) {
        throw usage("missing required argument 'key'; to delete a range, pass --prefix or range bounds");
      }
      if (keyText !== undefined && options.all === true)
        throw usage('--all applies to a range and cannot be used with KEY');
      const location = keysLocationOf(command, context);
      if (keyText === undefined) return deleteRange(context, location, options);
      const key = keyArgument(keyText, encodingOf(options));
      const { ifVersion, ignoreMissing, json } = options;
      const outcome = await changeStoreAt(location, false, async (store) => {
        if (options.raw !== true) await requireRawStore(store, key);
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
      if (json !== true) await confirmDone(context, 'removed, on disk');
    });
};

async function deleteRange(
  context: CommandContext,
  location: KeysLocation,
  options: DeleteOptions,
): Promise<void> {
  if (options.ifVersion !== undefined)
    throw usage('--if-version applies to one KEY and cannot be used with a range');
  const range = rangeOf(options, encodingOf(options));
  const prefix = Buffer.from(range.prefix ?? '').toString();
  const isAll = showsAll(location, options);
  const found = await readStoreAt(location, async (store) => {
    const count = await store.count(range);
    if (options.raw !== true) {
      // An empty range outside collections and queues was probably meant for plain values.
      if (count === 0 && !MANAGED.test(prefix)) await requireRawStore(store);
      const [cut] = await foldersCutBy(store, range);
      if (cut !== undefined) throw partChanged(cut);
    }
    return { count, hidden: isServer(location) ? 0 : await hiddenIn(store, range) };
  });
  if (found.count === 0 && options.ignoreMissing !== true && !WHOLE_FOLDERS.test(prefix)) throw keyNotFound();
  // A wider range, such as --prefix a, may hold only these records because the user's own keys are gone.
  const meansRecords = found.hidden === found.count && isWithinAuth(range);
  const spared = isAll || meansRecords ? 0 : found.hidden;
  const records = found.hidden - spared;
  if (found.count > spared) {
    const hidden = records === 0 ? '' : ` (user and API key records: ${grouped(records)})`;
    const question = `Delete ${counted(grouped(found.count - spared), 'keys')}${hidden}? This cannot be undone.`;
    await confirmOrRefuse(context, question, options.yes === true);
  }
  const parts = spared > 0 ? partsOf(range) : [range];
  const removed =
    found.count === spared ? 0 : await changeStoreAt(location, false, (store) => clearAll(store, parts));
  if (options.json === true) await context.stdout.writeJson({ outcome: 'removed', count: removed });
  else await say(context, counted(removed, 'keys removed, on disk'));
  if (spared > 0)
    await say(context, `user and API key records kept: ${spared}; use --all to delete them too`);
  if (records > 0) await say(context, `user and API key records deleted: ${records}`);
}

function isWithinAuth({ prefix, gt, gte, lt, lte }: RangeOptions): boolean {
  const textOf = (bound: RangeOptions['prefix']): string => Buffer.from(bound ?? '').toString();
  const isInside = (bound: RangeOptions['prefix']): boolean => textOf(bound).startsWith(AUTH_KEYS.prefix);
  const endsInside = isInside(lt) || isInside(lte) || textOf(lt) === 'auth0';
  return isInside(prefix) || ((isInside(gt) || isInside(gte)) && endsInside);
}

async function clearAll(store: KvStore, ranges: readonly RangeOptions[]): Promise<number> {
  let removed = 0;
  for (const range of ranges) removed += await store.clear(definedBounds(range));
  return removed;
}
