/** `stats`: prints the statistics of a store, once or repeatedly while a service writes. */
import { setTimeout as delay } from 'node:timers/promises';

import type { Command } from 'commander';
import type { EngineStats } from '@htkv/engine';
import type { ServerStats } from '@htkv/client';
import type { PostgresStore } from '@htkv/postgres';

import { positiveNumber } from '../arguments/range-options.ts';
import { intervalOption } from '../arguments/time-argument.ts';
import {
  addKeysCommand,
  jsonOption,
  postgresOf,
  storeOrFolderOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { readStore } from '../context/open-store.ts';
import { isPostgres, withPostgres } from '../context/postgres-location.ts';
import { folderAt, requireComplete } from '../context/store-folder.ts';
import { withServer, type KeysLocation } from '../context/store-location.ts';
import { factsOf, grouped, readableBytes } from '../print/plain-table.ts';
import { untilInterrupted } from '../terminal/interruption.ts';

interface StatsCommandOptions extends JsonOption {
  readonly watch?: boolean;
  readonly interval: number;
  readonly count?: number;
}

type Fact = [name: string, value: string];

interface Reading {
  readonly takenAtMs: number;
  /** Undefined for PostgreSQL. */
  readonly logBytes: number | undefined;
  /** Undefined unless the store is in a directory. */
  readonly lastSequence: number | undefined;
  /** What is printed as JSON. */
  readonly members: object;
  readonly facts: readonly Fact[];
}

/**
 * Moves the cursor to the first cell and clears everything after it, so that the output is redrawn instead of
 * scrolled.
 */
const REDRAW = '\u001b[H\u001b[J';
const EXAMPLE = `htkvctl stats ./kv-data
htkvctl stats --watch --interval 5s ./kv-data
htkvctl stats --json ./kv-data | jq .keys`;

export const addStats: CommandDefinition = (program, context) => {
  addKeysCommand(program, 'stats', EXAMPLE)
    .summary('show store statistics')
    .description(
      'Show store statistics. With --watch, refresh them until Ctrl-C and include write rates. Each ' +
        'refresh reopens the store, so use a longer --interval for a large one.',
    )
    .argument('[dir]', 'store directory, or folder of namespaces or shards (same as --data-dir)')
    .option('-w, --watch', 'refresh until interrupted')
    .addOption(intervalOption('time between refreshes'))
    .option('--count <count>', 'with --watch, stop after COUNT samples', positiveNumber)
    .addOption(jsonOption('one line of JSON for each sample'))
    .action(async (directory: string | undefined, options: StatsCommandOptions, command: Command) => {
      const location =
        postgresOf(command, context, directory) ?? storeOrFolderOf(command, context, directory);
      if (options.watch !== true) {
        await print(context, options, await take(location), undefined);
        return;
      }
      await untilInterrupted(context.io, (signal) => watch(context, location, options, signal));
    });
};

async function watch(
  context: CommandContext,
  location: KeysLocation,
  options: StatsCommandOptions,
  signal: AbortSignal,
): Promise<void> {
  const { count = Number.POSITIVE_INFINITY } = options;
  let before: Reading | undefined;
  for (let taken = 1; !signal.aborted; taken += 1) {
    const reading = await take(location);
    if (context.stdout.isTerminal && options.json !== true) await context.stdout.write(REDRAW);
    await print(context, options, reading, before);
    await context.stdout.flush();
    before = reading;
    if (taken >= count) return;
    // An interruption ends both the wait and the loop.
    await delay(options.interval, undefined, { signal }).catch(() => undefined);
  }
}

async function take(location: KeysLocation): Promise<Reading> {
  if (isPostgres(location)) return withPostgres(location, 'read', ofPostgres);
  if (typeof location !== 'string') return ofServer(await withServer(location, (store) => store.stats()));
  const folder = folderAt(location);
  if (folder !== undefined) requireComplete(folder);
  const all: EngineStats[] = [];
  for (const store of folder?.stores ?? [location])
    all.push(await readStore(store, (engine) => engine.stats()));
  const reading = ofStores(all);
  if (folder === undefined) return reading;
  const stores: Fact = ['stores in the folder', grouped(all.length)];
  return {
    ...reading,
    members: { ...reading.members, stores: all.length },
    facts: [stores, ...reading.facts],
  };
}

/** The figures of one store, or the totals of those of a folder. */
function ofStores(all: readonly EngineStats[]): Reading {
  const sum = (figure: (stats: EngineStats) => number): number =>
    all.reduce((total, stats) => total + figure(stats), 0);
  const size = sum((stats) => stats.size);
  const indexedKeys = sum((stats) => stats.indexedKeys);
  const logBytes = sum((stats) => stats.logBytes);
  const indexBytes = sum((stats) => stats.indexBytes);
  const lastSequence = sum((stats) => stats.lastSequence);
  const tornBytes = sum((stats) => stats.recovery.tornBytes);
  const latestVersion = Math.max(...all.map((stats) => stats.latestVersion));
  const clockAheadMs = Math.max(...all.map((stats) => stats.clockAheadMs ?? 0));
  // The store is opened with the default budget.
  const memoryBudgetWanted = Math.max(...all.map((stats) => stats.memoryBudgetWanted ?? 0)) || undefined;
  const isClean = all.every((stats) => stats.recovery.clean);
  const segments = all.flatMap((stats) => stats.segments);
  const records = segments.reduce((total, segment) => total + segment.records, 0);
  const members = {
    keys: size,
    deletedKeys: indexedKeys - size,
    records,
    segments: segments.length,
    logBytes,
    indexBytes,
    lastSequence,
    latestVersion,
    isClean,
    tornBytes,
    clockAheadMs,
    ...(memoryBudgetWanted !== undefined && { memoryBudgetWanted }),
  };
  const facts: Fact[] = [
    ['keys', grouped(size)],
    ['deleted or expired keys', grouped(indexedKeys - size)],
    ['records', grouped(records)],
    ['segments', grouped(segments.length)],
    ['log', readableBytes(logBytes)],
    ['index in memory', readableBytes(indexBytes)],
    ['last sequence', grouped(lastSequence)],
    ['highest version', grouped(latestVersion)],
    ['state', isClean ? 'closed in good order' : 'open, or not closed in good order'],
    ['dropped at the end', readableBytes(tornBytes)],
  ];
  if (memoryBudgetWanted !== undefined)
    facts.push(['faster with a memoryBudget of', readableBytes(memoryBudgetWanted)]);
  if (clockAheadMs > 0)
    facts.push(['time ahead of the clock', `${grouped(clockAheadMs)} ms; see reset-clock`]);
  return { takenAtMs: Date.now(), logBytes, lastSequence, members, facts };
}

function ofServer({ size, logBytes, residentBytes, hitRate }: ServerStats): Reading {
  const facts: Fact[] = [
    ['keys', grouped(size)],
    ['log', readableBytes(logBytes)],
    ['pages in memory', readableBytes(residentBytes)],
    ['reads without a file', `${Math.floor(hitRate * 100)}%`],
  ];
  const members = { keys: size, logBytes, residentBytes, hitRate };
  return { takenAtMs: Date.now(), logBytes, lastSequence: undefined, members, facts };
}

async function ofPostgres(store: PostgresStore): Promise<Reading> {
  const { tableBytes, latestVersion, isWritable } = await store.stats();
  // For a large store, the size in the statistics is an estimate.
  const keys = await store.count();
  const facts: Fact[] = [
    ['keys', grouped(keys)],
    ['tables and indexes', readableBytes(tableBytes)],
    ['highest version', grouped(latestVersion)],
    ['state', isWritable ? 'writable' : 'read-only'],
  ];
  const members = { keys, tableBytes, latestVersion, isWritable };
  return { takenAtMs: Date.now(), logBytes: undefined, lastSequence: undefined, members, facts };
}

async function print(
  { stdout, style }: CommandContext,
  options: StatsCommandOptions,
  reading: Reading,
  before: Reading | undefined,
): Promise<void> {
  if (options.json === true) {
    await stdout.writeJson({ time: reading.takenAtMs, ...reading.members });
    return;
  }
  const since = before === undefined ? [] : rates(reading, before);
  await stdout.write(factsOf([...reading.facts, ...since], style));
}

function rates({ takenAtMs, lastSequence, logBytes }: Reading, before: Reading): Fact[] {
  if (logBytes === undefined || before.logBytes === undefined) return [];
  const seconds = Math.max(1, takenAtMs - before.takenAtMs) / 1000;
  const bytes = Math.max(0, logBytes - before.logBytes) / seconds;
  const log: Fact = ['log a second', readableBytes(Math.round(bytes))];
  if (lastSequence === undefined || before.lastSequence === undefined) return [log];
  const writes = (lastSequence - before.lastSequence) / seconds;
  return [['writes a second', grouped(Math.round(writes))], log];
}
