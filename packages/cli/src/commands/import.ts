/** `import`: puts the entries of a file, of any size and of many forms, into a store. */
import { Option, type Command } from 'commander';

import { ImportNotes, SOURCE_FORMS, type SourceForm } from '@htkv/transfer/internal';

import { wholeNumber } from '../arguments/range-options.ts';
import {
  addAnyStoreCommand,
  jsonOption,
  storeLocationOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { directoryOf } from '../context/store-location.ts';
import { counted } from '../terminal/counted.ts';
import { needsDirectory, usage } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible } from '../terminal/interruption.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';
import type { Existing } from '../transfer/import-entries.ts';
import { OPTION_NAMES } from '../transfer/option-names.ts';
import { dryRun, runImport, type ImportRequest, type ImportResult } from '../transfer/run-import.ts';

interface ImportCommandOptions extends JsonOption {
  readonly from?: SourceForm;
  readonly format?: 'jsonl' | 'cbor';
  readonly charset?: string;
  readonly key?: string;
  readonly value?: string;
  readonly jsonValues?: boolean;
  readonly existing: Existing;
  readonly dryRun?: boolean;
  readonly skip?: number;
  readonly resume?: string;
  readonly keepVersions?: boolean;
}

const EXAMPLE = `htkvctl import --data-dir ./kv-data entries.jsonl
htkvctl import --data-dir ./kv-data --dry-run table.csv
htkvctl import --data-dir ./kv-data --key id customers.json
etcdctl get --prefix '' -w json | htkvctl import --data-dir ./kv-data
htkvctl import --data-dir ./kv-data --resume import.state entries.jsonl.gz`;

export const addImport: CommandDefinition = (program, context) => {
  addAnyStoreCommand(program, 'import', EXAMPLE)
    .summary('put the entries of a file')
    .description(
      'Put the entries of FILE, or of standard input. Its format is detected: JSON in lines, an array or an object, CSV ' +
        'with a header, CBOR, commands or the append-only file of Redis, what etcdctl, consul, Cloudflare KV, mdb_dump and ' +
        'ldb print, a LevelDB directory, or a running Redis as redis://HOST:PORT; compressed with gzip, too. Entries are on disk in the order of the file; after ' +
        'Ctrl-C their number is printed, to continue with --skip.',
    )
    .argument('[file]', "standard input, also as '-', unless given")
    .addOption(
      new Option('--from <form>', 'the format of the file, instead of the one that is detected').choices(
        SOURCE_FORMS,
      ),
    )
    .addOption(
      new Option('-f, --format <format>', 'as --from, for what export writes')
        .choices(['jsonl', 'cbor'])
        .conflicts('from'),
    )
    .option('--charset <name>', 'encoding of the text, as windows-1252; UTF-8 and UTF-16 are recognised')
    .option('--key <name>', 'the member or column that is the key; the whole record is its value')
    .option('--value <name>', 'the member or column that is the value')
    .option('--json-values', 'take values that are not text, such as numbers and objects, as JSON')
    .addOption(
      new Option('--existing <choice>', 'what to do where a key is there already')
        .choices(['replace', 'keep', 'fail'])
        .default('replace'),
    )
    .option('--dry-run', 'only count, and change nothing')
    .option('--skip <count>', 'leave out so many entries at the beginning', wholeNumber)
    .option('--resume <state>', 'record the progress in the file STATE, and continue from there')
    .option('--keep-versions', 'with the versions and times of the file; newer entries stay')
    .addOption(jsonOption('{"entries":7,"skipped":0,"stale":0}, and "existing" if keys were there'))
    .action(async (file: string | undefined, options: ImportCommandOptions, command: Command) => {
      const location = storeLocationOf(command, context);
      if (options.skip !== undefined && options.resume !== undefined) {
        throw usage('expected --skip or --resume, got both');
      }
      const { env, stdin } = context.io;
      const path = file === undefined || file === STANDARD_STREAM ? undefined : pathOf(file, env);
      if (path === undefined && 'isTTY' in stdin && stdin.isTTY === true) {
        await say(context, 'reading entries from this terminal; Ctrl-D ends them');
        await context.stderr.flush();
      }
      const resume = options.resume === undefined ? undefined : pathOf(options.resume, env);
      if (resume !== undefined) {
        const directory = directoryOf(location);
        // The resume file identifies the store by the contents of its directory.
        if (directory === undefined) throw needsDirectory('--resume');
        requireOutsideStores(resume, directory);
      }
      const request: ImportRequest = {
        location,
        path,
        form: options.from ?? (options.format === 'jsonl' ? undefined : options.format),
        charset: options.charset,
        key: options.key,
        value: options.value,
        keepsJson: options.jsonValues === true,
        keepsVersions: options.keepVersions === true,
        existing: options.existing,
        skip: options.skip ?? 0,
        resume,
      };
      const notes = new ImportNotes(OPTION_NAMES);
      const run = options.dryRun === true ? dryRun : runImport;
      let result: ImportResult;
      try {
        result = await interruptible(context.io, (signal) => run(context, request, notes, signal));
      } finally {
        // Printed before an error too, because a wrongly detected format may have caused it.
        if (notes.reading !== undefined) await say(context, notes.reading);
      }
      await print(context, options, result);
      for (const [what, count] of notes.counts) await say(context, counted(count, what));
    });
};

async function print(
  context: CommandContext,
  options: ImportCommandOptions,
  result: ImportResult,
): Promise<void> {
  const { entries, expired, skipped, stale, existing } = result;
  if (options.json === true) {
    await context.stdout.writeJson({ entries, skipped, stale, ...(existing === 0 ? {} : { existing }) });
    return;
  }
  const newer = stale === 0 ? '' : `; ${stale} of them stay as the store has them, which is newer`;
  const there =
    options.dryRun === true ? 'of them have keys that are in the store' : 'stay as they are in the store';
  const known = existing === 0 ? '' : `; ${existing} ${there}`;
  await say(
    context,
    counted(
      entries - expired,
      `entries ${options.dryRun === true ? 'to import' : 'imported'}${newer}${known}`,
    ),
  );
}
