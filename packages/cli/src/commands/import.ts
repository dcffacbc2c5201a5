/** `import`: puts the entries of a file, of any size and of many forms, into a store. */
import { Option, type Command } from 'commander';

import { ImportNotes, SOURCE_FORMS, type SourceForm } from '@htkv/transfer/internal';

import { wholeNumber } from '../arguments/range-options.ts';
import {
  addKeysCommand,
  jsonOption,
  keysLocationOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { say } from '../context/say.ts';
import { directoryOf, isServer } from '../context/store-location.ts';
import { RAW_KEYS_NOTE, rawOption, type RawOption } from '../store/raw-writes.ts';
import { counted } from '../terminal/counted.ts';
import { needsDirectory, usage } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible } from '../terminal/interruption.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';
import type { Existing } from '../transfer/import-entries.ts';
import { OPTION_NAMES } from '../transfer/option-names.ts';
import { dryRun, runImport, type ImportRequest, type ImportResult } from '../transfer/run-import.ts';

interface ImportCommandOptions extends JsonOption, RawOption {
  readonly allowLoss?: boolean;
  readonly from?: SourceForm;
  readonly format?: 'jsonl' | SourceForm;
  readonly charset?: string;
  readonly key?: string;
  readonly value?: string;
  readonly jsonValues?: boolean;
  readonly requireManifest?: boolean;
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
  addKeysCommand(program, 'import', EXAMPLE)
    .summary('import entries from a file or another database')
    .description(
      'Import entries from FILE or standard input. The format is detected automatically: JSON (lines, ' +
        'an array or an object), CSV with a header, CBOR, Redis commands or append-only files, and dumps ' +
        'from etcdctl, consul, Cloudflare KV, mdb_dump and ldb. Input can be gzipped.\n\nEntries are ' +
        'written in file order. An interrupted import prints the --skip value to continue with.\n\nEntries become raw keys, which db.store reads, but db.get() ' +
        'and collections do not see. To load records into a collection, see docs/recipes/import.md. An export ' +
        'of a database keeps its values and collections. Without --raw, a store with data of open() takes only exports, and only the collections and queues that it lacks.',
    )
    .argument(
      '[file]',
      "file, LevelDB or Redis directory, or redis://HOST:PORT (default: '-', standard input)",
    )
    .addOption(new Option('--from <form>', 'input format, overriding detection').choices(SOURCE_FORMS))
    .addOption(
      new Option('-f, --format <format>', 'same as --from, except that jsonl leaves the format to detection')
        .choices(['jsonl', ...SOURCE_FORMS])
        .conflicts('from'),
    )
    .option('--charset <name>', 'text encoding, such as windows-1252 (default: detect UTF-8 or UTF-16)')
    .option('--key <name>', 'field or column to use as the key (default: "key")')
    .option(
      '--value <name>',
      'field or column to use as the value (default: "value"; the whole record is stored as JSON if ' +
        'it has no "value", or if --key is given and it has further fields)',
    )
    .option('--json-values', 'store non-string values, such as numbers and objects, as JSON')
    .option('--require-manifest', 'refuse a Redis append-only file that no manifest lists')
    .addOption(
      new Option('--existing <choice>', 'what to do if a key already exists')
        .choices(['replace', 'keep', 'fail'])
        .default('replace'),
    )
    .option('--allow-loss', 'drop the keys and fields that cannot be imported, instead of failing')
    .addOption(rawOption())
    .option('--dry-run', 'validate and count the entries without importing them')
    .option('--skip <count>', 'skip the first COUNT entries', wholeNumber)
    .option('--resume <state>', 'save progress in the file STATE, and resume from it if it exists')
    .option(
      '--keep-versions',
      "keep the file's versions, timestamps and version counter, so that fencing tokens continue; newer entries in the store are not replaced",
    )
    .addOption(
      jsonOption(
        '{"entries":7,"skipped":0,"stale":0}, plus "existing" if existing keys were kept; ' +
          '"stale" counts the entries that were not applied because the store has a newer version',
      ),
    )
    .action(async (file: string | undefined, options: ImportCommandOptions, command: Command) => {
      const location = keysLocationOf(command, context);
      if (options.skip !== undefined && options.resume !== undefined) {
        throw usage('--skip cannot be used with --resume');
      }
      const { env, stdin } = context.io;
      const path = file === undefined || file === STANDARD_STREAM ? undefined : pathOf(file, env);
      if (path === undefined && 'isTTY' in stdin && stdin.isTTY === true) {
        await say(context, 'reading entries from the terminal; press Ctrl-D to finish');
        await context.stderr.flush();
      }
      const resume = options.resume === undefined ? undefined : pathOf(options.resume, env);
      if (resume !== undefined) {
        // The resume file has the id of the store, which a server does not report.
        if (isServer(location)) throw needsDirectory('--resume');
        requireOutsideStores(resume, directoryOf(location));
      }
      const request: ImportRequest = {
        location,
        path,
        form: options.from ?? (options.format === 'jsonl' ? undefined : options.format),
        charset: options.charset,
        key: options.key,
        value: options.value,
        keepsJson: options.jsonValues === true,
        requiresManifest: options.requireManifest === true,
        keepsVersions: options.keepVersions === true,
        existing: options.existing,
        isRaw: options.raw === true,
        newNotes: () =>
          new ImportNotes(OPTION_NAMES, options.allowLoss === true ? undefined : '--allow-loss'),
        skip: options.skip ?? 0,
        resume,
      };
      const notes = request.newNotes();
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
      // A script that loads a store of raw keys needs no advice.
      if (result.needsNote && options.json !== true && result.entries > result.expired)
        await say(context, RAW_KEYS_NOTE);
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
  const newer = stale === 0 ? '' : `; ${stale} of them not applied because the store has a newer version`;
  const there =
    options.dryRun === true ? 'of them already in the store' : 'already in the store and left unchanged';
  const known = existing === 0 ? '' : `; ${existing} ${there}`;
  await say(
    context,
    counted(
      entries - expired,
      `entries ${options.dryRun === true ? 'to import' : 'imported'}${newer}${known}`,
    ),
  );
}
