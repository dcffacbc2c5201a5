/** `export`: writes any number of entries as JSON, CSV or CBOR, for `import` or other programs. */
import { createReadStream } from 'node:fs';

import type { Command } from 'commander';
import { CodedError, SingleNodeEngine, type Entry, type KvStore, type RangeOptions } from '@htkv/engine';
import { catchDamage, keysOutOfOrder } from '@htkv/engine/internal';
import { isStateLost, loopInOneState } from '@htkv/store/internal';
import { NO_BUCKET } from '@htkv/tiering/internal';
import {
  COUNTER_KEY,
  entriesPastLoss,
  withCounter,
  withEnd,
  type EntrySource,
} from '@htkv/transfer/internal';

import { findBucket, withBucket } from '../arguments/bucket.ts';
import { addBoundOptions, isWithin, rangeOf, type BoundOptions } from '../arguments/range-options.ts';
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
import { isPostgres } from '../context/postgres-location.ts';
import { progressOf } from '../context/progress.ts';
import { say } from '../context/say.ts';
import { partNote } from '../context/store-folder.ts';
import { directoryOf, holdStoreAt, knownSize, type KeysLocation } from '../context/store-location.ts';
import { countNamespaces } from '../store/namespace-count.ts';
import { isNodeDirectory, valuesAtOtherNodes } from '../store/node-directory.ts';
import { foldersCutBy } from '../store/raw-writes.ts';
import { counted } from '../terminal/counted.ts';
import { targetTaken, usage } from '../terminal/failure.ts';
import { pathOf, STANDARD_STREAM } from '../terminal/file-argument.ts';
import { interruptible } from '../terminal/interruption.ts';
import { printSkipped, skippedCounts } from '../terminal/lost-keys.ts';
import { requireOutsideStores } from '../terminal/output-path.ts';
import { readBegunFile, type BegunFile } from '../transfer/begun-file.ts';
import { ExportLosses } from '../transfer/export-losses.ts';
import { withOrdinals } from '../transfer/ordinals.ts';
import { findSkippedKeys } from '../transfer/skipped-keys.ts';
import { TargetFile } from '../transfer/target-file.ts';
import {
  encoderOf,
  exportFormatOption,
  formatFor,
  type EntryEncoder,
  type ExportFormat,
} from '../transfer/transfer-format.ts';
import { counterAt } from '../transfer/version-counter.ts';

interface ExportCommandOptions extends EncodingOptions, JsonOption, BoundOptions {
  readonly output?: string;
  readonly format?: ExportFormat;
  readonly resume?: boolean;
  readonly places?: boolean;
  readonly skipDamaged?: boolean;
}

/** The destination of an export. */
interface Target {
  readonly write: (piece: Uint8Array | string) => Promise<void> | void;
}

/** What the steps of one export share. */
interface ExportRun extends ExportCommandOptions {
  readonly lost: ExportLosses;
  /** Including the part that an earlier run has written. */
  readonly range: RangeOptions;
  /** Whether it has no bounds and no prefix. */
  readonly isWhole: boolean;
  /** What an earlier run has written. */
  readonly begun?: BegunFile | undefined;
}

const COUNTER_UNKNOWN =
  'the server does not report its version counter, so fencing tokens may repeat after an import; ' +
  'upgrade it, or export its directory';

const EXAMPLE = `htkvctl export --data-dir ./kv-data --output entries.jsonl.gz
htkvctl export --data-dir ./kv-data --prefix user: --output users.csv
htkvctl export --data-dir ./kv-data --resume --output entries.cbor`;

export const addExport: CommandDefinition = (program, context) => {
  addEncodingOptions(addBoundOptions(addKeysCommand(program, 'export', EXAMPLE)), 'range bounds and PREFIX')
    .summary('export entries as JSON, CSV or CBOR')
    .description(
      'Export entries in key order, in a format that import can read. All formats except CSV include ' +
        'versions and timestamps. Namespaces are not exported; use backup or copy for those.\n\nThe store can be ' +
        'in use: an export is a point-in-time snapshot. It fails if that is lost, as when a server restarts. ' +
        'Offloaded values are read from the bucket in S3_BUCKET (see htkvctl help tier status). ' +
        'Unreadable keys are skipped and listed, and the command fails after exporting the rest.',
    )
    .addOption(exportFormatOption())
    .option(
      '-o, --output <file>',
      'file to create, gzipped if its name ends in .gz (default: standard output)',
    )
    .option('--resume', 'continue an interrupted export to the same file, from a new snapshot')
    .option('--places', 'write where each offloaded value is stored, instead of the value (JSON only)')
    .option('--skip-damaged', 'succeed even if some keys are unreadable; they are still listed')
    .addOption(jsonOption('{"entries":7} after writing the --output file'))
    .action(async (options: ExportCommandOptions, command: Command) => {
      const location = keysLocationOf(command, context);
      const output =
        options.output === undefined || options.output === STANDARD_STREAM
          ? undefined
          : pathOf(options.output, context.io.env);
      const format = formatFor(options.format, output);
      if (options.resume === true && output === undefined) throw usage('--resume requires --output');
      if (options.json === true && output === undefined && format !== 'jsonl') {
        throw usage(`--json requires --output when the export format is ${format.toUpperCase()}`);
      }
      if (options.places === true && (options.resume === true || !format.startsWith('json'))) {
        throw usage('--places requires a JSON format and cannot be used with --resume');
      }
      const range = rangeOf(options, encodingOf(options));
      const encoder = await encoderOf(format);
      const isWhole = [range.prefix, range.gt, range.gte, range.lt, range.lte].every(
        (bound) => bound === undefined,
      );
      const run = { ...options, range, isWhole, lost: new ExportLosses() };
      await interruptible(context.io, async (signal) => {
        if (output === undefined) {
          const { stdout } = context;
          await stdout.write(encoder.start ?? '');
          await writeAll(context, location, range, encoder, () => stdout, run, signal);
          await stdout.write(encoder.end ?? '');
        } else await exportToFile(context, location, range, encoder, output, run, signal);
        await reportLosses(context, run);
      });
    });
};

async function reportLosses({ stderr }: CommandContext, { lost, skipDamaged }: ExportRun): Promise<void> {
  if (lost.apiKeysEnded > 0) {
    await stderr.write(
      `API keys disabled in the export, because a lost write may have revoked them: ${lost.apiKeysEnded}\n`,
    );
  }
  if (skipDamaged !== true) lost.requireNone();
  if (lost.skipped === undefined) return;
  await printSkipped(stderr, lost.skipped);
  await stderr.write(
    'import does not repair document indexes; rebuild them afterwards, or ' +
      'use backup --skip-damaged and restore instead\n',
  );
}

async function exportToFile(
  context: CommandContext,
  location: KeysLocation,
  range: RangeOptions,
  encoder: EntryEncoder,
  path: string,
  options: ExportRun,
  signal: AbortSignal,
): Promise<void> {
  requireOutsideStores(path, directoryOf(location));
  const begun =
    options.resume === true ? await begunExport(context, location, range, encoder, path, options) : undefined;
  let file: TargetFile | undefined;
  // Opened late: no file is created if there is no store.
  const openFile = (): TargetFile => {
    if (file === undefined) {
      file = begun === undefined ? TargetFile.create(path) : TargetFile.resume(path, begun.bytes);
      file.write(encoder.start ?? '');
    }
    return file;
  };
  try {
    // The last key is within the bounds, so it replaces the lower one.
    const rest = begun?.lastKey === undefined ? range : { ...range, gte: undefined, gt: begun.lastKey };
    const written = await writeAll(context, location, rest, encoder, openFile, { ...options, begun }, signal);
    openFile().write(encoder.end ?? '');
    openFile().sync();
    if (options.format === undefined && /\.json(?:\.gz)?$/i.test(path)) {
      await say(
        context,
        'the file contains one line of JSON per entry; use --format json for a single array',
      );
    }
    const total = written + (begun?.entries ?? 0);
    if (options.json === true && !signal.aborted) {
      await context.stdout.writeJson({
        entries: total,
        ...(options.skipDamaged === true && skippedCounts(options.lost.skipped)),
      });
      return;
    }
    const resumeHint = encoder.readWritten === undefined ? '' : ': continue with --resume';
    await say(
      context,
      signal.aborted
        ? `${path} contains ${counted(total, 'entries')} so far${resumeHint}`
        : counted(total, `entries in ${path}, on disk`),
    );
  } finally {
    file?.close();
  }
}

/**
 * The progress of an earlier export of the same store and range, whose lost keys go to `options.lost`. Throws `CLI_USAGE` or `CLI_TARGET_TAKEN`.
 */
async function begunExport(
  context: CommandContext,
  location: KeysLocation,
  range: RangeOptions,
  { readWritten }: EntryEncoder,
  path: string,
  options: ExportRun,
): Promise<BegunFile> {
  if (readWritten === undefined || path.endsWith('.gz')) {
    throw usage('--resume only supports uncompressed JSON lines and CBOR');
  }
  const begun = await readBegunFile(path, readWritten, range);
  if (begun.entries > 0) {
    // Entries may have been changed and deleted since, but hardly all of them.
    const isSame = await holdStoreAt(
      location,
      async (store) => {
        for (const { key, version, timestamp } of begun.last) {
          // The value may be in object storage, and is not needed.
          const entry = store instanceof SingleNodeEngine ? store.getHeld(key) : await store.getEntry(key);
          if (entry?.version === version && entry?.timestamp === timestamp) return true;
        }
        return false;
      },
      options.skipDamaged,
    );
    if (!isSame)
      throw targetTaken(
        path,
        '--resume cannot continue it because it was not exported from this store; choose a new file name',
      );
    const done = { ...range, lte: begun.lastKey };
    await holdStoreAt(
      location,
      (store) =>
        withValues(context, store, options, (source) =>
          findSkippedKeys(source, done, readWritten(createReadStream(path)), options.lost),
        ),
      options.skipDamaged,
    );
  }
  return begun;
}

/**
 * Runs `use` with a store's entries, offloaded values included; with `places`, tier pointers stand in for
 * those.
 */
async function withValues(
  { io }: CommandContext,
  store: KvStore,
  { places }: ExportCommandOptions,
  use: (entries: EntrySource) => Promise<void>,
): Promise<void> {
  if (!(store instanceof SingleNodeEngine) || !store.stats().hasValuesOutside) return use(store);
  if (isNodeDirectory(store)) throw valuesAtOtherNodes();
  if (places === true) {
    return use({
      fullEntries: (range) => store.heldEntries(range),
      keys: (range) => store.keys(range),
      getEntry: (key) => store.getHeld(key),
    });
  }
  const bucket = findBucket(io.env);
  if (bucket !== undefined) return withBucket(store, bucket, use);
  throw usage(
    `some values are offloaded to object storage; set ${NO_BUCKET} (and ` +
      'S3_ENDPOINT if not on AWS), or pass --places to export only their locations',
  );
}

/** The entries that can be read, without API keys that may have been revoked. */
async function* exportedEntries(
  store: EntrySource,
  range: RangeOptions,
  lost: ExportLosses,
): ReturnType<typeof entriesPastLoss<Entry>> {
  for await (const pair of entriesPastLoss(store, range, lost)) if (!lost.endsApiKey(pair[0])) yield pair;
}

/** The same from one state of a server or of PostgreSQL. */
async function* entriesOfOneState(
  store: KvStore,
  range: RangeOptions,
  lost: ExportLosses,
): ReturnType<typeof exportedEntries> {
  try {
    yield* loopInOneState(store, (state) => exportedEntries(state, range, lost));
  } catch (error) {
    if (!isStateLost(error)) throw error;
    throw new CodedError(
      'ENGINE_SNAPSHOT_LOST',
      'the export is incomplete, because its snapshot is no longer available; ' +
        'export again, or continue from the present state with --resume',
      { cause: error },
    );
  }
}

/** Returns how many entries were written. */
async function writeAll(
  context: CommandContext,
  location: KeysLocation,
  range: RangeOptions,
  encoder: EntryEncoder,
  openTarget: () => Target,
  options: ExportRun,
  signal: AbortSignal,
): Promise<number> {
  const progress = progressOf(context);
  let written = 0;
  let namespaces: number;
  let isCounterUnknown = false;
  try {
    const write = async (
      found: ReturnType<typeof exportedEntries>,
      total: number | undefined,
      counter: number,
      cut: readonly string[] | undefined,
    ): Promise<void> => {
      const target = openTarget();
      const mayAdd = isWithin(range, COUNTER_KEY) || options.begun?.lastKey !== undefined;
      const entries = cut === undefined ? found : withOrdinals(found, cut, options.begun?.lastMember);
      const unended = options.begun?.unended;
      for await (const entry of withEnd(withCounter(entries, counter, mayAdd), { unended })) {
        if (signal.aborted) break;
        if (written > 0 && encoder.between !== undefined) await target.write(encoder.between);
        await target.write(encoder.encode(entry));
        if (entry.key !== COUNTER_KEY) written += 1;
        await progress.at(written, total, counted(written, 'entries'));
      }
    };
    const writeStore = async (store: KvStore): Promise<number> => {
      const { lost, isWhole, begun, places = false, skipDamaged = false } = options;
      lost.uncertainUpToVersion = store.supports.uncertainUpToVersion;
      const engine = store instanceof SingleNodeEngine && (isWhole || skipDamaged) ? store : undefined;
      // Before the first entry: it decides whether API keys stay valid.
      if (engine !== undefined) lost.missing = await keysOutOfOrder(engine);
      const total = range.prefix === undefined ? knownSize(store) : undefined;
      const counter = encoder.lacksVersions === true || places ? 0 : await counterAt(location, store, range);
      isCounterUnknown = counter === undefined;
      // An import refuses an empty file, so a format without an end of its own always has the counter.
      const carried = Math.max(counter ?? 0, encoder.end === undefined && !places ? 1 : 0);
      const missing = carried > (begun?.counter ?? 0) ? carried : 0;
      // Without ordinals, an import rebuilds the indexes, which may have lost entries.
      const cut = skipDamaged
        ? undefined
        : isWhole
          ? []
          : await catchDamage(
              () => foldersCutBy(store, options.range),
              () => undefined,
            );
      // A directory is opened as of one moment.
      const entriesOf = (all: EntrySource) =>
        store instanceof SingleNodeEngine
          ? exportedEntries(all, range, lost)
          : entriesOfOneState(store, range, lost);
      await withValues(context, store, options, (all) => write(entriesOf(all), total, missing, cut));
      // A server says it with its responses.
      lost.uncertainUpToVersion ??= store.supports.uncertainUpToVersion;
      if (engine !== undefined && isWhole && range.gt === undefined && !signal.aborted) {
        lost.missing = Math.max(lost.missing, engine.size - written - lost.count - lost.apiKeysEnded);
      }
      return countNamespaces(location, store).catch((error: unknown) => {
        if (skipDamaged && lost.isLoss(error)) return 0;
        throw error;
      });
    };
    namespaces = await holdStoreAt(location, writeStore, options.skipDamaged);
  } finally {
    await progress.end();
  }
  const note = typeof location === 'string' ? partNote(location) : undefined;
  if (note !== undefined) await say(context, note);
  if (isCounterUnknown) await say(context, COUNTER_UNKNOWN);
  const instead = isPostgres(location) ? 'copy' : 'backup';
  if (namespaces > 0)
    await say(context, counted(namespaces, `namespaces not exported; use ${instead} to include namespaces`));
  return written;
}
