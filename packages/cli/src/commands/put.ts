/** `put`: sets a key. Returns when the write is on disk and the store is closed. */
import { Option, type Command } from 'commander';

import { keyArgument } from '../arguments/key-argument.ts';
import { wholeNumber } from '../arguments/range-options.ts';
import { duration, moment } from '../arguments/time-argument.ts';
import { readValue } from '../arguments/value-source.ts';
import {
  addEncodingOptions,
  addKeysCommand,
  encodingOf,
  jsonOption,
  keysLocationOf,
  type CommandDefinition,
  type EncodingOptions,
  type JsonOption,
} from '../context/command-context.ts';
import { confirmDone, say } from '../context/say.ts';
import { changeStoreAt } from '../context/store-location.ts';
import { rawOption, requireRawStore, type RawOption } from '../store/raw-writes.ts';
import { conditionFailed } from '../terminal/failure.ts';

interface PutOptions extends EncodingOptions, JsonOption, RawOption {
  readonly literal?: boolean;
  readonly ttl?: number;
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
  addEncodingOptions(addKeysCommand(program, 'put', EXAMPLE), 'KEY and VALUE')
    .summary('set the value of a key')
    .description(
      'Set KEY to VALUE and sync it to disk. Creates the store if necessary, except with --if-present ' +
        'or --if-version. If a condition is not met, nothing changes and the exit code is 6.',
    )
    .argument('<key>', 'the key, as text or encoded with --hex or --base64')
    .argument('<value>', "the value; '-' reads all of standard input, and '@FILE' reads a file")
    .option('--literal', "store VALUE literally, even if it is '-' or begins with '@'")
    .addOption(
      new Option('--ttl <time>', 'expire after this duration, such as 90s, 15m, 12h or 7d')
        .argParser(duration)
        .conflicts('expiresAt'),
    )
    .option('--expires-at <date>', 'expire at this time, such as 2027-01-01 or 2027-01-01T12:00:00Z', moment)
    .addOption(
      new Option('--if-absent', 'write only if the key does not exist').conflicts(['ifPresent', 'ifVersion']),
    )
    .option('--if-present', 'write only if the key exists')
    .option('--if-version <version>', 'write only if the key has this version (see get --json)', wholeNumber)
    .addOption(rawOption())
    .addOption(jsonOption('{"outcome":"applied"}, or "conflict" if a condition is not met'))
    .action(async (keyText: string, valueText: string, options: PutOptions, command: Command) => {
      const { io, stdout } = context;
      const dataDir = keysLocationOf(command, context);
      const encoding = encodingOf(options);
      const key = keyArgument(keyText, encoding);
      const value = await readValue(valueText, { encoding, isLiteral: options.literal === true }, io);
      const { ttl, expiresAt, ifAbsent, ifPresent, ifVersion } = options;
      if (ttl === 0 || (expiresAt !== undefined && expiresAt <= Date.now())) {
        await say(context, 'the expiry time has already passed, so the key expires immediately');
      }
      const conditions = { ifAbsent, ifPresent, ifVersion };
      // A write that requires an existing key would fail in a new store.
      const createIfMissing = ifPresent !== true && ifVersion === undefined;
      const outcome = await changeStoreAt(dataDir, createIfMissing, async (store) => {
        if (options.raw !== true) await requireRawStore(store, key);
        return store.put(key, value, { durability: 'disk', ttl, expiresAt, ...conditions });
      });
      if (options.json === true) await stdout.writeJson({ outcome });
      if (outcome === 'conflict') throw conditionFailed();
      if (options.json === true) return;
      await confirmDone(context, 'on disk');
    });
};
