/** `put`: sets a key. Returns when the write is on disk and the store is closed. */
import { Option, type Command } from 'commander';

import { keyArgument } from '../arguments/key-argument.ts';
import { wholeNumber } from '../arguments/range-options.ts';
import { duration, millisecondsOf, moment, type Duration } from '../arguments/time-argument.ts';
import { readValue } from '../arguments/value-source.ts';
import {
  addEncodingOptions,
  addAnyStoreCommand,
  encodingOf,
  jsonOption,
  storeLocationOf,
  type CommandDefinition,
  type EncodingOptions,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmDone, say } from '../context/say.ts';
import { changeStoreAt } from '../context/store-location.ts';
import { managedFolderOf, warnOfRawWrites } from '../store/raw-writes.ts';
import { conditionFailed } from '../terminal/failure.ts';

interface PutOptions extends EncodingOptions, JsonOption {
  readonly literal?: boolean;
  readonly ttl?: Duration;
  readonly expiresAt?: number;
  readonly ifAbsent?: boolean;
  readonly ifPresent?: boolean;
  readonly ifVersion?: number;
}

const EXAMPLE = `htkvctl put --data-dir ./kv-data greeting hello
date | htkvctl put --data-dir ./kv-data last-visit -
htkvctl put --data-dir ./kv-data photo @photo.jpg
htkvctl put --data-dir ./kv-data --if-absent --ttl 15m leader node-7`;

export const addPut: CommandDefinition = (program, context) => {
  addEncodingOptions(addAnyStoreCommand(program, 'put', EXAMPLE), 'KEY and VALUE')
    .summary('set a key')
    .description(
      'Set KEY to VALUE. Done when it is on disk. A store that is not there is created, unless a condition ' +
        'needs the key. Exit code 6, and nothing changed, if a condition does not hold.',
    )
    .argument('<key>', 'text, or encoded with --hex or --base64')
    .argument('<value>', "as KEY; '-' reads standard input, '@FILE' a file, to the last byte")
    .option('--literal', "take VALUE as it stands, even '-' or '@name': for scripts")
    .addOption(
      new Option('--ttl <time>', 'expires after that time, as 90s, 15m, 12h or 7d')
        .argParser(duration)
        .conflicts('expiresAt'),
    )
    .option('--expires-at <date>', 'expires then, as 2027-01-01 or 2027-01-01T12:00:00Z', moment)
    .addOption(
      new Option('--if-absent', 'only if there is no such key').conflicts(['ifPresent', 'ifVersion']),
    )
    .option('--if-present', 'only if the key is there')
    .option(
      '--if-version <version>',
      'only if the key has this version, as get --json prints it',
      wholeNumber,
    )
    .addOption(jsonOption('{"outcome":"applied"}, or "conflict" if a condition does not hold'))
    .action(async (keyText: string, valueText: string, options: PutOptions, command: Command) => {
      const { io, stdout } = context;
      const dataDir = storeLocationOf(command, context);
      const encoding = encodingOf(options);
      const key = keyArgument(keyText, encoding);
      const value = await readValue(valueText, { encoding, isLiteral: options.literal === true }, io);
      const { expiresAt, ifAbsent, ifPresent, ifVersion } = options;
      const ttl = options.ttl === undefined ? undefined : await millisecondsOf(context, '--ttl', options.ttl);
      if (ttl === 0 || (expiresAt !== undefined && expiresAt <= Date.now())) {
        await say(context, 'the expiry time has passed already: there is no such key from now on');
      }
      const conditions = { ifAbsent, ifPresent, ifVersion };
      // A write that requires an existing key would fail in a new store.
      const createIfMissing = ifPresent !== true && ifVersion === undefined;
      const outcome = await changeStoreAt(dataDir, createIfMissing, (store) =>
        store.put(key, value, { durability: 'disk', ttl, expiresAt, ...conditions }),
      );
      if (options.json === true) await stdout.writeJson({ outcome });
      if (outcome === 'conflict') throw conditionFailed();
      await warnOfRawWrites(context, [managedFolderOf(key)]);
      if (options.json === true) return;
      await confirmDone(context, 'on disk');
    });
};
