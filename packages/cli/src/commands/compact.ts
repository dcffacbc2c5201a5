/** `compact`: runs a full compaction pass, and prints the result. */
import { type Command, Option } from 'commander';
import { CodedError, type SingleNodeEngine } from '@htkv/engine';
import type { LinkedStore } from '@htkv/shared-store/internal';
import { realTime } from '@htkv/store/internal';

import {
  addAnyStoreCommand,
  jsonOption,
  storeLocationOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { progressOf } from '../context/progress.ts';
import type { ServerLocation } from '../context/store-location.ts';
import { factsOf, grouped, readableBytes } from '../print/plain-table.ts';
import { maintainOrAsk } from '../store/maintain-store.ts';
import { askJson } from '../store/server-admin.ts';
import { damageFound, needsDirectory } from '../terminal/failure.ts';
import { withoutControls } from '../terminal/printable.ts';

interface CompactCommandOptions extends JsonOption {
  readonly plain?: boolean;
  readonly whole?: boolean;
  readonly reorder?: boolean;
}

type Report = Awaited<ReturnType<SingleNodeEngine['runCompactionNow']>>;

const PROGRESS_MS = 250;

const EXAMPLE = `htkvctl compact ./kv-data
htkvctl compact --reorder ./kv-data
htkvctl compact --json ./kv-data | jq .bytesReclaimed`;

export const addCompact: CommandDefinition = (program, context) => {
  addAnyStoreCommand(program, 'compact', EXAMPLE)
    .summary('reclaim space from overwritten and deleted entries')
    .description(
      'Reclaim disk space: copy live records out of segments that contain garbage, ' +
        'delete those segments, and take a checkpoint. A segment with unreadable live ' +
        'data is kept and reported, and the exit code is 5. If an application has opened the directory with open(), it does the work.',
    )
    .argument('[dir]', 'store directory (same as --data-dir)')
    .option('--whole', 'rewrite every segment; also removes damage that affects no live key')
    .option(
      '--reorder',
      'rewrite the store in key order, for faster ranges; needs as much free space as the data',
    )
    .addOption(new Option('--plain', 'print one status line instead of statistics').conflicts('json'))
    .addOption(jsonOption('the statistics as one line of JSON'))
    .action(async (directory: string | undefined, options: CompactCommandOptions, command: Command) => {
      const location = storeLocationOf(command, context, directory);
      if (options.whole === true && typeof location !== 'string') throw needsDirectory('--whole');
      if (options.reorder === true && typeof location !== 'string') throw needsDirectory('--reorder');
      const report =
        typeof location === 'string'
          ? await maintainOrAsk(
              context,
              location,
              (engine) => compactAndSave(context, engine, options),
              (store, signal) => compactShared(store, options, signal),
            )
          : await compactServer(location);
      await print(context, options, typeof location === 'string' ? location : location.url, report);
      if (report.damages.length > 0) throw damageFound(report.damages.length);
      if (report.isReordered === false) throw stoppedEarly();
    });
};

/**
 * Compacts, and takes a checkpoint if segments were removed: an older checkpoint may point into them, and
 * without a valid one the next opening would read the whole log, and fail at a damaged region that compaction
 * left in place.
 */
async function compactAndSave(
  context: CommandContext,
  engine: SingleNodeEngine,
  { whole, reorder }: CompactCommandOptions,
): Promise<Report> {
  const compacting = engine.runCompactionNow({ whole, reorder });
  const report = await (reorder === true ? withProgress(context, engine, compacting) : compacting);
  if (report.segmentsRemoved > 0) await engine.checkpoint();
  return report;
}

/** The same in the owner of a shared directory. One that takes no checkpoint on request takes it by itself. */
async function compactShared(
  store: LinkedStore,
  { whole, reorder }: CompactCommandOptions,
  signal: AbortSignal,
): Promise<Report> {
  const report = await store.compact({ whole, reorder }, signal);
  if (report.segmentsRemoved > 0) await store.checkpoint(signal);
  return report;
}

/** The total is an upper estimate: garbage, and what is in order already, is not copied. */
async function withProgress(
  context: CommandContext,
  engine: SingleNodeEngine,
  reordering: Promise<Report>,
): Promise<Report> {
  const progress = progressOf(context);
  const { logBytes, readCache } = engine.stats();
  // A log beyond memory is copied twice, since its segments are sorted first.
  const total = logBytes > readCache.budget ? 2 * logBytes : logBytes;
  const show = async (): Promise<void> => {
    const { bytesRelocated } = engine.stats().compaction;
    await progress.at(bytesRelocated, total, `${readableBytes(bytesRelocated)} copied`);
  };
  // After Ctrl-C, the engine is closed and has no statistics.
  const tick = (): void => void show().catch(() => undefined);
  const cancel = realTime.every(PROGRESS_MS, tick);
  tick();
  try {
    return await reordering;
  } finally {
    cancel();
    await progress.end();
  }
}

function stoppedEarly(): CodedError {
  return new CodedError(
    'STORAGE_NO_SPACE',
    'reordering stopped early for lack of space, and the store is intact; free disk space, and run the command again',
  );
}

/** A server takes checkpoints by itself. */
async function compactServer(location: ServerLocation): Promise<Report> {
  type Damage = Readonly<Record<'code' | 'error', string>>;
  const answer = askJson<Omit<Report, 'damages'> & { damages: readonly Damage[] }>(
    location,
    'POST',
    'compact',
  );
  const { damages, ...report } = await answer;
  return { ...report, damages: damages.map(({ code, error }) => new CodedError(code, error)) };
}

async function print(
  { stdout, style }: CommandContext,
  options: CompactCommandOptions,
  location: string,
  report: Report,
): Promise<void> {
  if (options.json === true) {
    await stdout.writeJson(shown(report));
    return;
  }
  for (const { message } of report.damages) {
    await stdout.write(`${style.bad('damage')} ${withoutControls(message)}\n`);
  }
  if (options.plain !== true) await stdout.write(factsOf(facts(report), style));
  else if (report.damages.length === 0 && report.isReordered !== false) {
    await stdout.write(`compaction complete for ${withoutControls(location)}\n`);
  }
}

function facts(report: Report): [name: string, value: string][] {
  const order: [string, string][] =
    report.isReordered === undefined ? [] : [['in key order', report.isReordered ? 'yes' : 'partly']];
  return [
    ['segments removed', grouped(report.segmentsRemoved)],
    ['segments kept for readers', grouped(report.segmentsRetained)],
    ['space freed', readableBytes(report.bytesReclaimed)],
    ['records copied', grouped(report.recordsRelocated)],
    ['copied', readableBytes(report.bytesRelocated)],
    ['deleted keys forgotten', grouped(report.keysDropped)],
    ['damaged places', grouped(report.damages.length)],
    ...order,
  ];
}

/** The stable JSON form: members may be added, but not changed or removed. */
function shown(report: Report): object {
  const { segmentsRemoved, segmentsRetained, bytesReclaimed } = report;
  const { recordsRelocated, bytesRelocated, keysDropped } = report;
  return {
    segmentsRemoved,
    segmentsRetained,
    bytesReclaimed,
    recordsRelocated,
    bytesRelocated,
    keysDropped,
    damages: report.damages.map(shownDamage),
    isReordered: report.isReordered,
  };
}

function shownDamage({ code, message, details }: CodedError): object {
  return { code, path: details['path'], offset: details['offset'], message };
}
