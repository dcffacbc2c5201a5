/** `tier`: moves values of a store to object storage and back, and checks what is there. */
import { Buffer } from 'node:buffer';

import { type Command, InvalidArgumentError, Option } from 'commander';
import { errorCode, type SingleNodeEngine } from '@htkv/engine';
import { SHARD_KEYS } from '@htkv/store/internal';
import type { GarbageReport, MoveReport, TieredStore, TierStats } from '@htkv/tiering';
import { parseBytes } from '@htkv/tiering/internal';

import {
  addBucketOptions,
  BUCKET_HELP,
  findBucket,
  hasBucketFlags,
  noBucket,
  withBucket,
  type BucketUse,
} from '../arguments/bucket.ts';
import { duration } from '../arguments/time-argument.ts';
import {
  addAnyStoreCommand,
  addCommand,
  addStoreCommand,
  dataDirOf,
  jsonOption,
  storeLocationOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../context/command-context.ts';
import { readStore } from '../context/open-store.ts';
import { confirmOrRefuse } from '../context/prompts.ts';
import { say } from '../context/say.ts';
import type { ServerLocation, StoreLocation } from '../context/store-location.ts';
import { factsOf, grouped, readableBytes, readableTime } from '../print/plain-table.ts';
import { maintainStore } from '../store/maintain-store.ts';
import { isNodeDirectory } from '../store/node-directory.ts';
import { askTier, keysOf } from '../store/server-tier.ts';
import { counted } from '../terminal/counted.ts';
import { damageFound, usage } from '../terminal/failure.ts';
import { printDamages, type Damage } from '../terminal/lost-keys.ts';
import { withoutControls } from '../terminal/printable.ts';

interface TierCommandOptions extends JsonOption {
  readonly olderThan?: number;
  readonly diskMax?: number;
  readonly quick?: boolean;
  readonly yes?: boolean;
}

/** One run of a subcommand. */
interface Run {
  readonly context: CommandContext;
  readonly command: Command;
  readonly location: StoreLocation;
  readonly options: TierCommandOptions;
}

interface Check {
  readonly objects: number;
  readonly values: number;
  readonly damages: readonly Damage[];
}

/** Only a server has a history of jobs. */
type Status = Pick<TierStats, 'objects' | 'objectBytes' | 'values' | 'valueBytes'> &
  Partial<Pick<TierStats, 'garbageBytes' | 'lastSuccessAt' | 'failures' | 'failure'>>;

const BUCKET = '--region eu-central-1 --bucket cold';
const EXAMPLE = `htkvctl tier migrate ${BUCKET} --older-than 7d ./kv-data
htkvctl tier status --url http://127.0.0.1:8080`;
const GARBAGE_JSON = '{"objectsRemoved":2,"bytesRemoved":48530,"objectsEmptied":1}';
const BACKUPS_LOSE_VALUES = 'earlier backups made with --pointers may no longer be complete';

export const addTier: CommandDefinition = (program, context) => {
  const tier = addCommand(program, 'tier', EXAMPLE)
    .summary('manage values offloaded to object storage')
    .description(`Manage the cold tier, which offloads values to an S3 bucket.\n\n${BUCKET_HELP}`);
  const add = (name: string, use: BucketUse, action: (run: Run) => Promise<void>): Command => {
    // `fetch` needs the directory: a server would offload the values again.
    const isLocal = name === 'fetch';
    const example = `htkvctl tier ${name} ${isLocal ? '--all ' : ''}${BUCKET} ./kv-data`;
    return addBucketOptions((isLocal ? addStoreCommand : addAnyStoreCommand)(tier, name, example), use)
      .argument('[dir]', 'store directory (same as --data-dir)')
      .action(async (directory: string | undefined, options: TierCommandOptions, command: Command) => {
        const location = (isLocal ? dataDirOf : storeLocationOf)(command, context, directory);
        if (typeof location !== 'string') requireNoSettings(command);
        await action({ context, command, location, options });
      });
  };
  add('migrate', 'write', migrate)
    .summary('move old values to the bucket')
    .description('Offload values that have not been written recently to the bucket.')
    .addOption(
      new Option('--older-than <time>', 'minimum time since the last write')
        .default(duration('1d'), '1d')
        .argParser(duration),
    )
    .option(
      '--disk-max <size>',
      'also offload newer values if the store exceeds this size, such as 50GiB',
      size,
    )
    .addOption(jsonOption('{"values":12,"bytes":48211,"objects":1}'));
  add('fetch', 'write', fetchAll)
    .summary('move all values back to local disk')
    .description('Download all offloaded values, and convert the store to one without a cold tier.')
    .addOption(new Option('--all', 'fetch all values (required)').makeOptionMandatory())
    .addOption(jsonOption('{"values":12}'));
  add('take-over', 'write', takeOver)
    .summary('make this store the owner of its bucket prefix')
    .description(
      'Make a restored or copied store the owner of its prefix in the bucket. Do ' +
        'this only if the original store is no longer used: objects that the new owner ' +
        'does not reference are eventually deleted.',
    )
    .addOption(jsonOption('{"orphans":3}'));
  add('collect', 'write', collect)
    .summary('remove unused objects')
    .description(
      'Delete objects that have been unused for longer than --keep-garbage, and rewrite ' +
        'objects that are mostly garbage. A server does this automatically.',
    )
    .addOption(jsonOption(GARBAGE_JSON));
  add('erase', 'write', erase)
    .summary('remove deleted values from the bucket now')
    .description(
      'Remove every deleted, expired or overwritten value from the bucket now, ' +
        `ignoring --keep-garbage. Afterwards, ${BACKUPS_LOSE_VALUES}.`,
    )
    .option('-y, --yes', 'do not ask for confirmation')
    .addOption(jsonOption(GARBAGE_JSON));
  add('verify', 'read', verify)
    .summary('check every value in the bucket')
    .description("Download and verify all of the store's objects. Exit code 5 if damage is found.")
    .option('--quick', 'only check that each object exists and has the right size')
    .addOption(jsonOption('{"objects":1,"values":12,"damages":[]}'));
  add('status', 'read', status)
    .summary('show cold tier statistics')
    .description(
      'Show the number and size of offloaded values. The bucket is not contacted, but a store with a cold tier ' +
        'still requires its settings. With ' +
        "--url, also show the results of the server's tier jobs.",
    )
    .addOption(jsonOption('{"objects":1,"objectBytes":48530,"values":12,"valueBytes":48211}'));
};

async function migrate(run: Run): Promise<void> {
  const { location, options } = run;
  const moved: Partial<MoveReport> & Pick<MoveReport, 'values'> =
    typeof location === 'string'
      ? await change(run, location, (store) => store.tier.migrate(options.olderThan))
      : await migrateOnServer(location);
  const bytes = moved.bytes === undefined ? '' : `, ${readableBytes(moved.bytes)}`;
  await print(run, moved, counted(grouped(moved.values), `values moved${bytes}\n`));
}

async function migrateOnServer(location: ServerLocation): Promise<Pick<MoveReport, 'values'>> {
  try {
    return await askTier<MoveReport>(location, 'POST', '/migrate');
  } catch (error) {
    // A server without a cold tier has nothing to move.
    if (errorCode(error) !== 'SERVER_NOT_SUPPORTED') throw error;
    return { values: 0 };
  }
}

async function fetchAll(run: Run): Promise<void> {
  const values = await change(run, run.location as string, async (store, engine) => {
    const count = await store.tier.retire();
    await engine.runCompactionNow({ whole: true });
    return count;
  });
  await print(run, { values }, `${counted(grouped(values), 'values')} brought back\n`);
}

async function takeOver(run: Run): Promise<void> {
  const result = await asOwner(run, async ({ tier }) => ({ orphans: await tier.takeOver() }));
  await print(run, result, `taken over; objects that this store does not know: ${grouped(result.orphans)}\n`);
}

async function collect(run: Run): Promise<void> {
  await printGarbage(run, await asOwner(run, ({ tier }) => tier.collectGarbage()));
}

async function erase(run: Run): Promise<void> {
  const { context, options } = run;
  await confirmOrRefuse(
    context,
    `Erase deleted values now? Afterwards, ${BACKUPS_LOSE_VALUES}.`,
    options.yes === true,
  );
  await printGarbage(run, await asOwner(run, ({ tier }) => tier.erase()));
  await say(context, `${BACKUPS_LOSE_VALUES}; take a new backup`);
}

async function verify(run: Run): Promise<void> {
  const { context, location, options } = run;
  const quick = options.quick === true;
  const { objects, values, damages }: Check =
    typeof location === 'string'
      ? await read(run, location, ({ tier }) => tier.verify({ quick }))
      : await verifyOnServer(location, quick);
  if (options.json !== true) await printDamages(context.stdout, damages);
  const keys = damages
    .flatMap((damage) => damage.keys ?? [])
    .map((key) => Buffer.from(key).toString('base64'));
  await print(
    run,
    { objects, values, damages: damages.map(({ message }) => message), ...(keys.length > 0 && { keys }) },
    `${counted(grouped(objects), 'objects')}, ${counted(grouped(values), 'values')}\n`,
  );
  if (damages.length > 0) throw damageFound(damages.length);
}

async function verifyOnServer(location: ServerLocation, quick: boolean): Promise<Check> {
  type Sent = Omit<Check, 'damages'> & { readonly damages: readonly { message: string; keys: string[] }[] };
  const check = await askTier<Sent>(location, 'POST', `/verify?quick=${quick}`);
  return { ...check, damages: check.damages.map((each) => ({ message: each.message, keys: keysOf(each) })) };
}

async function status(run: Run): Promise<void> {
  const { context, location } = run;
  const found: Status =
    typeof location === 'string' ? await statusIn(run, location) : await askTier(location, 'GET', '');
  const { garbageBytes = 0, lastSuccessAt, failures, failure } = found;
  const facts: [string, string][] = [
    ['values outside', grouped(found.values)],
    ['their size', readableBytes(found.valueBytes)],
    ['objects', grouped(found.objects)],
    ['their size', readableBytes(found.objectBytes)],
  ];
  if (failures !== undefined) {
    facts.push(
      ['garbage', readableBytes(garbageBytes)],
      ['last success', lastSuccessAt === undefined ? 'none since the start' : readableTime(lastSuccessAt)],
      ['failed jobs', grouped(failures)],
    );
  }
  if (failure !== undefined)
    facts.push(['failing', withoutControls(`${failure.message} (${failure.code ?? 'INTERNAL_ERROR'})`)]);
  await print(run, found, factsOf(facts, context.style));
}

function statusIn({ context, command }: Run, dataDir: string): Promise<Status> {
  const bucket = findBucket(context.io.env, command);
  return readStore(dataDir, async (engine) => {
    requireNoNode(engine);
    if (bucket === undefined) {
      if (engine.stats().hasValuesOutside) throw noBucket();
      return { objects: 0, objectBytes: 0, values: 0, valueBytes: 0 };
    }
    const { objects, objectBytes, values, valueBytes } = await withBucket(engine, bucket, ({ tier }) =>
      tier.status(),
    );
    return { objects, objectBytes, values, valueBytes };
  });
}

async function print({ context: { stdout }, options }: Run, json: object, text: string): Promise<void> {
  await (options.json === true ? stdout.writeJson(json) : stdout.write(text));
}

function printGarbage(run: Run, report: GarbageReport): Promise<void> {
  const removed = counted(
    grouped(report.objectsRemoved),
    `objects removed, ${readableBytes(report.bytesRemoved)}`,
  );
  return print(run, report, `${removed}; ${grouped(report.objectsEmptied)} rewritten\n`);
}

/** Runs a job that decides which objects are garbage, and so has to see every key of the tier. */
function asOwner<Result>(run: Run, job: (store: TieredStore) => Promise<Result>): Promise<Result> {
  const { command, location } = run;
  if (typeof location !== 'string') return askTier(location, 'POST', `/${command.name()}`);
  return change(run, location, (store, engine) => {
    if (!engine.system(SHARD_KEYS.system).has(SHARD_KEYS.identity)) return job(store);
    throw usage(
      'this store is a shard, and the command could delete bucket objects that other shards need; ' +
        'run this operation from the application that opens all shards',
    );
  });
}

function change<Result>(
  { context, command, options }: Run,
  dataDir: string,
  work: (store: TieredStore, engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  const bucket = findBucket(context.io.env, command, 'write');
  if (bucket === undefined) throw noBucket();
  return maintainStore(context, dataDir, (engine) => {
    requireNoNode(engine);
    return withBucket(engine, { ...bucket, diskBytesMax: options.diskMax }, (store) => work(store, engine));
  });
}

/** Runs `work` read-only, so another program may have the store open. */
function read<Result>(
  { context, command }: Run,
  dataDir: string,
  work: (store: TieredStore) => Promise<Result>,
): Promise<Result> {
  const bucket = findBucket(context.io.env, command);
  if (bucket === undefined) throw noBucket();
  return readStore(dataDir, (engine) => {
    requireNoNode(engine);
    return withBucket(engine, bucket, work);
  });
}

/**
 * Refuses a node's directory: a cluster's tier writes through the replicated log, and a node may lack values.
 */
function requireNoNode(engine: SingleNodeEngine): void {
  if (isNodeDirectory(engine))
    throw usage('this directory belongs to a cluster node; pass the --url of a running node');
}

function requireNoSettings(command: Command): void {
  const hasLimits = ['olderThan', 'diskMax'].some((name) => command.getOptionValueSource(name) === 'cli');
  if (hasLimits || hasBucketFlags(command))
    throw usage('tier options cannot be used with --url; the server uses its own settings');
}

function size(text: string): number {
  const bytes = parseBytes(text);
  if (bytes !== undefined) return bytes;
  throw new InvalidArgumentError('Use a size such as 512MiB or 50GiB.');
}
