/** `bench`: a benchmark of a few seconds on this machine and directory, with the limit of the disk for comparison. */
import { mkdtempSync, statSync } from 'node:fs';
import { arch, cpus, platform } from 'node:os';
import { join } from 'node:path';

import type { Command } from 'commander';
import { SingleNodeEngine } from '@htkv/engine';
import { remove } from '@htkv/engine/internal';

import { positiveNumber } from '../arguments/range-options.ts';
import type { LatencySummary } from '../bench/latencies.ts';
import {
  addCommand,
  directoryOrFolderOf,
  dataDirOption,
  jsonOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { progressOf } from '../context/progress.ts';
import { say } from '../context/say.ts';
import { grouped, tableOf } from '../print/plain-table.ts';
import { counted } from '../terminal/counted.ts';
import { inputFailure, interrupted } from '../terminal/failure.ts';
import { interruptible } from '../terminal/interruption.ts';

interface BenchCommandOptions extends JsonOption {
  readonly milliseconds: number;
  readonly keys: number;
  readonly valueBytes: number;
}

interface Measurement extends LatencySummary {
  readonly question: string;
}

const EXAMPLE = `htkvctl bench ./kv-data
htkvctl bench --milliseconds 5000 --value-bytes 1000 --json ./kv-data`;

export const addBench: CommandDefinition = (program, context) => {
  addCommand(program, 'bench', EXAMPLE)
    .addOption(dataDirOption())
    .summary('run a quick benchmark')
    .description(
      'Benchmark a temporary store in a subdirectory of DIR. An existing store in DIR is not affected. ' +
        'The first row measures the disk alone, which is the upper limit for puts that are awaited one ' +
        'at a time. Latencies are in microseconds per call. Other load on the machine affects the ' +
        'results.',
    )
    .argument('[dir]', 'existing directory on the disk to measure (same as --data-dir)')
    .option('--milliseconds <count>', 'duration of each measurement', positiveNumber, 1000)
    .option('--keys <count>', 'number of distinct keys', positiveNumber, 100_000)
    .option('--value-bytes <count>', 'value size in bytes', positiveNumber, 100)
    .addOption(jsonOption('one line of JSON for each measurement'))
    .action(async (directory: string | undefined, options: BenchCommandOptions, command: Command) => {
      const parent = directoryOrFolderOf(command, context, directory);
      requireDirectory(parent);
      const results = await interruptible(context.io, (signal) => runBench(context, parent, options, signal));
      await print(context, options, results);
    });
};

/** Throws `CLI_INPUT`. */
function requireDirectory(path: string): void {
  let isDirectory = false;
  try {
    isDirectory = statSync(path).isDirectory();
  } catch (error) {
    throw inputFailure(`cannot access ${path}`, error);
  }
  if (!isDirectory) throw inputFailure(`${path} is not a directory`, { code: 'ENOTDIR' });
}

async function runBench(
  context: CommandContext,
  parent: string,
  options: BenchCommandOptions,
  signal: AbortSignal,
): Promise<readonly Measurement[]> {
  const { measure } = await import('../bench/measure.ts');
  const { rawDisk, storeQuestions } = await import('../bench/questions.ts');
  const progress = progressOf(context);
  const results: Measurement[] = [];
  // Stores ignore names that begin with a dot.
  const directory = mkdtempSync(join(parent, '.htkv-bench-'));
  try {
    const raw = rawDisk(directory);
    try {
      await progress.at(0, 6, raw.name);
      results.push({ question: raw.name, ...(await measure(raw, options.milliseconds, signal)) });
    } finally {
      raw.close();
    }
    const engine = await SingleNodeEngine.open({ dataDir: join(directory, 'store') });
    try {
      const questions = storeQuestions(engine, options);
      for (const question of questions) {
        if (signal.aborted) throw interrupted();
        await progress.at(results.length, questions.length + 1, question.name);
        const summary = await measure(question, options.milliseconds, signal);
        results.push({ question: question.name, ...summary });
        // Keeps the pending writes of one measurement out of the next one.
        await engine.flush();
      }
    } finally {
      await engine.close();
    }
  } finally {
    await progress.end();
    remove(directory);
  }
  return results;
}

async function print(
  context: CommandContext,
  options: BenchCommandOptions,
  results: readonly Measurement[],
): Promise<void> {
  const { stdout, style } = context;
  if (options.json === true) {
    for (const result of results) await stdout.writeJson(result);
    return;
  }
  const processors = cpus();
  await say(
    context,
    `${platform()} ${arch()}, ${processors.length} processors (${processors[0]?.model ?? 'unknown'}), ` +
      `Node ${process.version}; ${counted(options.keys, 'keys')}, values of ${counted(options.valueBytes, 'bytes')}`,
  );
  const columns = [
    { title: 'measured', align: 'left' },
    { title: 'operations/s', align: 'right' },
    { title: '50% µs', align: 'right' },
    { title: '99% µs', align: 'right' },
    { title: '99.9% µs', align: 'right' },
    { title: 'longest µs', align: 'right' },
  ] as const;
  const rows = results.map(({ question, perSecond, p50, p99, p999, max }) => [
    question,
    grouped(Math.round(perSecond)),
    ...[p50, p99, p999, max].map((time) => (time < 100 ? time.toFixed(1) : grouped(Math.round(time)))),
  ]);
  await stdout.write(await tableOf(columns, rows, style));
}
