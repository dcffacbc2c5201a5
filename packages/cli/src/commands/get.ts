/** `get`: prints the value of a key, byte for byte. */
import type { Command } from 'commander';
import { PLAIN_VALUES_FOLDER } from '@htkv/store/internal';

import { keyArgument } from '../arguments/key-argument.ts';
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
import { jsonEntry } from '../print/json-entry.ts';
import { hasDataOfOpen } from '../store/raw-writes.ts';
import { readValues } from '../store/read-values.ts';
import { encodeBytes } from '../terminal/byte-encoding.ts';
import { keyNotFound } from '../terminal/failure.ts';
import { shownPieces } from '../terminal/printable.ts';

const EXAMPLE = `htkvctl get --data-dir ./kv-data greeting
htkvctl get --data-dir ./kv-data photo > photo.jpg`;
const LINE_FEED = 0x0a;
const PLAIN_VALUES_HINT =
  'get reads raw keys, so for a value written with db.put(), use htkvctl collection get htkv.values KEY';

export const addGet: CommandDefinition = (program, context) => {
  addEncodingOptions(addKeysCommand(program, 'get', EXAMPLE), 'KEY and the printed value')
    .summary('print the value of a key')
    .description(
      'Print the value of KEY exactly as stored. On a terminal, control characters are escaped ' +
        'and a newline is added. Exit code 3 if the key does not exist.',
    )
    .argument('<key>', 'the key, as text or encoded with --hex or --base64')
    .addOption(jsonOption('the whole entry as one line of JSON'))
    .action(async (keyText: string, options: EncodingOptions & JsonOption, command: Command) => {
      const { stdout } = context;
      const encoding = encodingOf(options);
      const key = keyArgument(keyText, encoding);
      const location = keysLocationOf(command, context);
      const entry = await readValues(context.io, location, async (store) => {
        const found = await store.getEntry(key);
        if (found !== undefined) return found;
        throw keyNotFound(
          (await hasDataOfOpen(store, [PLAIN_VALUES_FOLDER])) ? PLAIN_VALUES_HINT : undefined,
        );
      });
      const { value, version, timestamp, expiresAt } = entry;
      if (options.json === true) {
        const shown = { ...jsonEntry(key, value, encoding), version, timestamp, expiresAt };
        await stdout.writeJson(shown);
        return;
      }
      const isShown = stdout.isTerminal && encoding === 'utf8';
      for (const piece of isShown ? shownPieces(value) : encodeBytes(value, encoding))
        await stdout.write(piece);
      const endsLine = encoding === 'utf8' && value.at(-1) === LINE_FEED;
      if (stdout.isTerminal && !endsLine) await stdout.write('\n');
    });
};
