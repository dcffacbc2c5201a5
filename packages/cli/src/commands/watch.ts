/**
 * `watch`: prints the changes of a store in commit order, and continues as a service writes more. It polls: it only
 * reads, so it works beside the service, and each time it opens the store again and reads the log.
 */
import { setTimeout as delay } from 'node:timers/promises';

import { InvalidArgumentError, type Command } from 'commander';
import { expirySnapshotOf } from '@htkv/engine/internal';
import {
  clockOf,
  Expiries,
  expiryStartOf,
  positionOf,
  sequenceOf,
  snapshotHeads,
} from '@htkv/store/internal';
import type { Change, ChangeFilter, ExpireChange, Position, SingleNodeEngine } from '@htkv/engine';

import { keyArgument } from '../arguments/key-argument.ts';
import { addBoundOptions, rangeOf, wholeNumber, type BoundOptions } from '../arguments/range-options.ts';
import { intervalOption } from '../arguments/time-argument.ts';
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
import { readStore } from '../context/open-store.ts';
import { say } from '../context/say.ts';
import { holdStoreAt, type KeysLocation } from '../context/store-location.ts';
import { jsonEntry } from '../print/json-entry.ts';
import { printLine } from '../print/print-entry.ts';
import type { ByteEncoding } from '../terminal/byte-encoding.ts';
import { needsDirectory, usage } from '../terminal/failure.ts';
import { interruptible, untilInterrupted } from '../terminal/interruption.ts';

interface WatchCommandOptions extends EncodingOptions, JsonOption, BoundOptions {
  readonly key?: string;
  readonly since?: Position;
  readonly once?: boolean;
  readonly expiry?: boolean;
  readonly limit?: number;
  readonly interval: number;
}

/** The progress of a watch. */
interface Progress {
  /** The last sequence that was handled; undefined before the first poll. */
  since: number | undefined;
  /** Where to continue, once anything was handled. */
  position: Position | undefined;
  left: number;
  /** With `--expiry`, from the first poll on. */
  expiries?: Expiries;
}

/** Stands for the oldest sequence that compaction has left. */
const OLDEST = 'oldest';
/** How long a service's write may take to reach the files. Until then an entry is not known to have expired. */
const WRITE_DELAY_MS = 500;
const EXAMPLE = `htkvctl watch --data-dir ./kv-data --prefix user:
htkvctl watch --data-dir ./kv-data --since oldest --once
htkvctl watch --data-dir ./kv-data --since 42 --json | jq -r .key`;

export const addWatch: CommandDefinition = (program, context) => {
  addEncodingOptions(
    addBoundOptions(addKeysCommand(program, 'watch', EXAMPLE)),
    'printed entries, KEY, range bounds and PREFIX',
  )
    .summary('print changes as they happen')
    .description(
      'Print changes in commit order until Ctrl-C. Each line has the sequence number, "set" or ' +
        '"delete", the key and the value, separated by tabs. By default, only new changes are printed. ' +
        'Each poll of a directory reopens the store, so use a longer --interval for a large one.',
    )
    .option('--key <key>', 'only changes to KEY')
    .option(
      '--since <sequence>',
      `start after this sequence number; "${OLDEST}" starts at the oldest available change`,
      sinceWord,
    )
    .option('--expiry', 'also print an "expire" event when an entry expires')
    .option('--once', 'exit at the end of the log instead of waiting')
    .option('-n, --limit <count>', 'exit after COUNT changes', wholeNumber)
    .addOption(intervalOption('time between polls'))
    .addOption(jsonOption('one line of JSON for each change'))
    .action(async (options: WatchCommandOptions, command: Command) => {
      const location = keysLocationOf(command, context);
      if (typeof location !== 'string') {
        if (options.once === true) throw needsDirectory('--once');
        if (options.since === OLDEST) throw needsDirectory(`--since ${OLDEST}`);
        if (command.getOptionValueSource('interval') === 'cli') throw needsDirectory('--interval');
        await untilInterrupted(context.io, (signal) => watchRemote(context, location, options, signal));
        return;
      }
      const run = options.once === true ? interruptible : untilInterrupted;
      await run(context.io, (signal) => watch(context, location, options, signal));
    });
};

async function watch(
  context: CommandContext,
  dataDir: string,
  options: WatchCommandOptions,
  signal: AbortSignal,
): Promise<void> {
  const encoding = encodingOf(options);
  const filter = filterOf(options, encoding);
  const given = options.since === OLDEST ? undefined : options.since;
  const progress: Progress = {
    since: given === undefined ? undefined : Number(sequenceOf(given)),
    position: given,
    left: options.limit ?? Number.POSITIVE_INFINITY,
  };
  while (!signal.aborted) {
    const settledTime = Date.now() - WRITE_DELAY_MS;
    await readStore(dataDir, async (engine) => {
      progress.since ??=
        options.since === OLDEST ? engine.commitLog.oldestSequence - 1 : engine.latestSequence();
      if (options.expiry === true)
        progress.expiries ??= await expiriesOf(engine, filter, options.since, progress.since);
      progress.position ??= progress.expiries?.positionAt(progress.since) ?? progress.since;
      await printChanges(
        context,
        engine,
        { filter, encoding, isJson: options.json === true, signal, settledTime },
        progress,
      );
    });
    await context.stdout.flush();
    if (options.once === true || progress.left === 0) break;
    // An interruption ends both the wait and the loop.
    await delay(options.interval, undefined, { signal }).catch(() => undefined);
  }
  await say(context, `continue with: --since ${progress.position ?? 0}`);
}

/** Prints changes as the server or PostgreSQL reports them, which is once they are on disk. */
async function watchRemote(
  context: CommandContext,
  location: KeysLocation,
  options: WatchCommandOptions,
  signal: AbortSignal,
): Promise<void> {
  const encoding = encodingOf(options);
  const filter = filterOf(options, encoding);
  let left = options.limit ?? Number.POSITIVE_INFINITY;
  if (left === 0) return;
  await holdStoreAt(location, async (store) => {
    const changes = store.watch({
      ...filter,
      expiry: options.expiry,
      since: options.since,
    });
    const stop = (): void => void changes.return();
    signal.addEventListener('abort', stop);
    if (signal.aborted) stop();
    for await (const change of changes) {
      await printChange(context, change, encoding, options.json === true);
      await context.stdout.flush();
      left -= 1;
      if (left === 0) break;
    }
    signal.removeEventListener('abort', stop);
    if (changes.position !== '') await say(context, `continue with: --since ${changes.position}`);
  });
}

interface Printing {
  readonly filter: ChangeFilter;
  readonly encoding: ByteEncoding;
  readonly isJson: boolean;
  readonly signal: AbortSignal;
  /** Every write up to this time is in the files that the engine has read. */
  readonly settledTime: number;
}

/** Prints the changes after `progress`, and updates it. */
async function printChanges(
  context: CommandContext,
  engine: SingleNodeEngine,
  { filter, encoding, isJson, signal, settledTime }: Printing,
  progress: Progress,
): Promise<void> {
  const { since = 0, left, expiries } = progress;
  const last = engine.latestSequence();
  if (since > last)
    throw usage(`--since must be at most ${last}, the latest sequence number, received ${since}`);
  const changes = engine.commitLog.read({ ...filter, from: since + 1, limit: left });
  const print = async (items: readonly (Change<Position> | ExpireChange<Position>)[]): Promise<void> => {
    for (const item of items.slice(0, progress.left)) {
      await printChange(context, item, encoding, isJson);
      progress.position = item.sequence;
      progress.since = Number(sequenceOf(item.sequence));
      progress.left -= 1;
    }
  };
  for await (const change of changes) {
    await print(expiries?.follow([change], progress.since ?? 0, Date.now()) ?? [change]);
    if (signal.aborted || progress.left === 0) return;
  }
  progress.since = Math.max(since, changes.position);
  progress.position = expiries?.positionAt(progress.since) ?? progress.since;
  await print(expiries?.takeExpired(settledTime, progress.since) ?? []);
}

async function expiriesOf(
  engine: SingleNodeEngine,
  { key, ...range }: ChangeFilter,
  since: Position | undefined,
  sequence: number,
): Promise<Expiries> {
  const start = expiryStartOf(since);
  const expiries = new Expiries(since, clockOf(engine)());
  const parts = [{ snapshot: expirySnapshotOf(engine, start, sequence) }];
  for await (const head of snapshotHeads(parts, key === undefined ? range : { gte: key, lte: key }))
    expiries.add(head);
  expiries.endScan();
  return expiries;
}

async function printChange(
  { stdout }: CommandContext,
  change: Change<Position> | ExpireChange<Position>,
  encoding: ByteEncoding,
  isJson: boolean,
): Promise<void> {
  const { sequence, type, key, version, timestamp } = change;
  const value = change.type === 'set' ? change.value : undefined;
  if (!isJson) {
    await stdout.write(`${sequence}\t${type}\t`);
    await printLine(stdout, encoding, key, value);
    return;
  }
  const expiresAt = change.type === 'set' ? change.expiresAt : undefined;
  const shown = { sequence, type, ...jsonEntry(key, value, encoding), version, timestamp, expiresAt };
  await stdout.writeJson(shown);
}

/** Throws `CLI_USAGE`. */
function filterOf(options: WatchCommandOptions, encoding: ByteEncoding): ChangeFilter {
  const { prefix, gt, gte, lt, lte } = rangeOf(options, encoding);
  if (options.key === undefined) return { prefix, gt, gte, lt, lte };
  if ([prefix, gt, gte, lt, lte].some((bound) => bound !== undefined)) {
    throw usage('--key cannot be used with --prefix or range bounds');
  }
  return { key: keyArgument(options.key, encoding, 'KEY') };
}

function sinceWord(text: string): Position {
  if (text === OLDEST) return OLDEST;
  if (Number.isSafeInteger(sequenceOf(text))) return positionOf(text);
  throw new InvalidArgumentError(`It must be a sequence number or ${OLDEST}.`);
}
