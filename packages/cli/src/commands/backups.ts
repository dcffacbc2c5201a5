/** `backups`: what a continuous backup can restore, whether it does, what it no longer needs, and whose it is. */
import { TIME_OR_NEVER } from '@htkv/tiering/internal';
import type { Command } from 'commander';
import type { BackupLine, PruneReport } from '@htkv/backup';
import { CodedError } from '@htkv/engine';

import { addAccessOptions, findTier } from '../arguments/bucket.ts';
import { findMasterKeys, masterKeyOption, oldMasterKeyOption } from '../arguments/master-key.ts';
import { fromOption, pointOf, pointOptions, sourceOf } from '../arguments/restore-point.ts';
import { REPORT_JSON, reportJson, tryState } from '../backup/restore-state.ts';
import {
  addCommand,
  jsonOption,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { changeStore } from '../context/open-store.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import { readableBytes, readableTime, tableOf, type TableColumn } from '../print/plain-table.ts';
import { counted } from '../terminal/counted.ts';
import { usage } from '../terminal/failure.ts';
import { pathOf } from '../terminal/file-argument.ts';

interface PruneFlags extends JsonOption {
  readonly keep?: string;
  readonly line?: string;
  readonly dryRun?: boolean;
  readonly yes?: boolean;
}

const COLUMNS: readonly TableColumn[] = [
  { title: 'from', align: 'left' },
  { title: 'to', align: 'left' },
  { title: 'line', align: 'left' },
];
const FROM = '--from s3://backups/shop';

export const addBackups: CommandDefinition = (program, context) => {
  const backups = addCommand(program, 'backups', `htkvctl backups list ${FROM}`)
    .summary('list, verify, prune and take over a continuous backup')
    .description('List, verify, prune and take over a continuous backup. To restore it, use restore --from.');
  const add = (name: string): Command =>
    addCommand(backups, name, `htkvctl backups ${name} ${FROM}`).addOption(
      fromOption(' (default: BACKUP_URL)'),
    );

  addAccessOptions(add('list'))
    .summary('list the times that can be restored')
    .description(
      'List the time ranges that can be restored, oldest first, with the timeline of each. A restored or copied ' +
        'store starts a new timeline. The last range ends at the latest change. Only object names are read. ' +
        'Exits with code 3 if there is no backup, or 5 if objects are missing.',
    )
    .addOption(
      jsonOption(
        '{"line":"...","begunAt":0,"ranges":[{"from":0,"to":9}],"missing":[],"snapshots":1,"objects":9,"bytes":900} for each timeline, with "status", "parent" and "dependsOn" where they apply',
      ),
    )
    .action(async (options: JsonOption, command: Command) => {
      const { listBackups } = await import('@htkv/backup');
      const source = sourceOf(command, context);
      const lines = await listBackups(source);
      if (lines.length === 0)
        throw new CodedError(
          'BACKUP_NOT_FOUND',
          `${source.from as string} has no backup; check --from or BACKUP_URL`,
        );
      if (options.json === true) for (const line of lines) await context.stdout.writeJson(lineJson(line));
      else await printLines(context, lines);
      requireNoneLost(
        lines.flatMap(({ missing }) => missing),
        'missing',
      );
    });

  const verify = add('verify');
  for (const option of pointOptions()) verify.addOption(option);
  addAccessOptions(verify)
    .summary('test a restore without keeping the result')
    .description(
      'Restore into a temporary directory, check the result, and delete it. If S3_BUCKET is ' +
        'set, also check that offloaded values exist. Exits with code 5 if an object is missing or damaged, even if ' +
        "the restore succeeds without it, or if the tier's bucket cannot be read.",
    )
    .addOption(jsonOption(`{${REPORT_JSON}}`))
    .action(async (options: JsonOption, command: Command) => {
      const tier = findTier(context.io.env, command);
      const restored = await tryState(context, pointOf(command, context), tier);
      const { entries, at, damaged, hasValuesOutside } = restored.report;
      const lacksTierCheck = hasValuesOutside && restored.damages === undefined;
      const outcome = lacksTierCheck
        ? 'restored and checked, except for the cold tier'
        : 'restored and checked';
      if (options.json === true) await context.stdout.writeJson(reportJson(restored));
      else await say(context, `${counted(entries, 'entries')} as of ${at.toISOString()}, ${outcome}`);
      requireNoneLost(damaged, 'missing or damaged');
      if ((restored.damages ?? 0) > 0)
        throw new CodedError(
          'CLI_DAMAGE_FOUND',
          'offloaded values are missing or damaged; check that S3_BUCKET and S3_PREFIX name the cold tier',
        );
      if (lacksTierCheck && tier !== undefined)
        throw new CodedError(
          'CLI_DAMAGE_FOUND',
          'cannot read the offloaded values; check the S3 settings and credentials of the cold tier',
        );
    });

  addAccessOptions(add('prune'))
    .summary('delete timelines that have expired')
    .description(
      'Delete the timelines that ended before the retention period, after confirmation, and print their names. ' +
        'A timeline is the history of one store; each restored store begins a new one. The current timeline and ' +
        'those that it depends on are kept.',
    )
    .option('--keep <time>', 'retention period, such as 30d (default: BACKUP_KEEP, or 7d)')
    .option(
      '--line <line>',
      'delete the timeline with this id (as printed by backups list) instead, for example to resolve a conflict',
    )
    .option('--dry-run', 'only print what would be deleted')
    .option('-y, --yes', 'do not ask for confirmation')
    .addOption(jsonOption('{"lines":["..."],"objects":9,"bytes":900,"warnings":[]}'))
    .action((_: unknown, command: Command) => prune(context, command));

  addAccessOptions(add('take-over').addOption(masterKeyOption()).addOption(oldMasterKeyOption()))
    .summary('take a location back from another store')
    .description(
      'Stop the backup of the store that is using the location, after confirmation. That store keeps running without a backup. ' +
        'With a directory, also upload its state as the latest one; the other timelines remain until they expire.',
    )
    .argument('[directory]', 'the closed store that the location belongs to')
    .option('-y, --yes', 'do not ask for confirmation')
    .addOption(jsonOption('{"stopped":1,"line":"..."}'))
    .action((directory: string | undefined, _: unknown, command: Command) =>
      takeOver(context, directory, command),
    );
};

async function takeOver(
  context: CommandContext,
  directory: string | undefined,
  command: Command,
): Promise<void> {
  const { yes = false, json } = command.opts<JsonOption & { readonly yes?: boolean }>();
  const source = { ...sourceOf(command, context), masterKey: findMasterKeys(command, context) };
  const { takeOverLocation } = await import('@htkv/backup/internal');
  const replacement = directory === undefined ? '' : `, and make ${directory} its latest state`;
  await confirmOrRefuse(context, `Stop other backups to ${source.from as string}${replacement}?`, yes);
  const report = await (directory === undefined
    ? takeOverLocation(source, undefined)
    : changeStore(pathOf(directory, context.io.env), false, (engine) => takeOverLocation(source, engine)));
  if (json === true) return context.stdout.writeJson(report);
  const latest =
    report.line === undefined
      ? ''
      : `; the latest state is that of ${directory}, in the timeline ${report.line}`;
  await say(context, `${counted(report.stopped, 'backups')} stopped${latest}`);
}

async function prune(context: CommandContext, command: Command): Promise<void> {
  const { keep, line, dryRun = false, yes = false, json } = command.opts<PruneFlags>();
  if (line !== undefined && keep !== undefined) throw usage('--line cannot be combined with --keep');
  const text = line === undefined ? (keep ?? (context.io.env['BACKUP_KEEP'] || undefined)) : undefined;
  const keepMs = TIME_OR_NEVER.parse(text ?? '') as number | undefined;
  if (text !== undefined && keepMs === undefined)
    throw usage(`--keep and BACKUP_KEEP require ${TIME_OR_NEVER.expected}`);
  const { pruneBackups } = await import('@htkv/backup');
  const options = { ...sourceOf(command, context), keepMs, line };
  const summaryOf = ({ lines, bytes }: PruneReport): string =>
    `${counted(lines.length, 'timelines')} (${readableBytes(bytes)})`;
  let report = await pruneBackups({ ...options, dryRun: true });
  for (const warning of report.warnings) await say(context, warning);
  if (!dryRun && report.lines.length > 0) {
    await confirmOrRefuse(context, `Delete ${summaryOf(report)}?`, yes);
    report = await pruneBackups(options);
  }
  if (json === true) return context.stdout.writeJson(report);
  await context.stdout.write(report.lines.map((each) => `${each}\n`).join(''));
  await context.stdout.flush();
  await say(context, `${summaryOf(report)} ${dryRun ? 'would be deleted' : 'deleted'}`);
}

function lineJson({ begunAt, ranges, ...others }: BackupLine): object {
  return { ...others, begunAt: +begunAt, ranges: ranges.map(({ from, to }) => ({ from: +from, to: +to })) };
}

/** Without a terminal, columns with tabs between them. */
async function printLines(context: CommandContext, lines: readonly BackupLine[]): Promise<void> {
  const { stdout, style } = context;
  const rows = lines.flatMap(({ line, ranges }) =>
    ranges.map(({ from, to }) => [readableTime(+from), readableTime(+to), line]),
  );
  await stdout.write(
    stdout.isTerminal
      ? await tableOf(COLUMNS, rows, style)
      : rows.map((row) => `${row.join('\t')}\n`).join(''),
  );
  await stdout.flush();
  const sum = (figure: (line: BackupLine) => number): number =>
    lines.reduce((all, line) => all + figure(line), 0);
  const gaps = sum(({ ranges }) => Math.max(0, ranges.length - 1));
  const size = `${counted(
    sum(({ objects }) => objects),
    'objects',
  )}, ${readableBytes(sum(({ bytes }) => bytes))}`;
  await say(context, `${counted(lines.length, 'timelines')}, ${counted(gaps, 'gaps')}, ${size}`);
  for (const { line, status = 'earlier', parent } of lines.length > 1 ? lines : [])
    await say(context, `${line}: ${status}${parent === undefined ? '' : `, forked from ${parent}`}`);
  if (lines.some(({ status }) => status === 'conflicting'))
    await say(
      context,
      'Timelines conflict: restoring the latest state fails until you choose one with restore --line.',
    );
  for (const { line, dependsOn } of lines)
    if (dependsOn !== undefined)
      await say(
        context,
        `timeline ${line} has no snapshot of its own, so restoring it depends on ${dependsOn}`,
      );
}

function requireNoneLost(names: readonly string[], state: string): void {
  if (names.length > 0)
    throw new CodedError(
      'BACKUP_DAMAGED',
      `backup objects are ${state}: ${names.join(', ')}; ` +
        'restores that need them will fail, so put them back from a copy, or take a new backup',
    );
}
