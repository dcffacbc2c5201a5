/** `tier`: moves values of a store to object storage and back, and checks what is there. */
import { type Command, Option } from 'commander';
import type { SingleNodeEngine } from '@htkv/engine';
import type { TieredStore } from '@htkv/tiering';

import { counted } from '../counted.ts';
import { addBucketOptions, BUCKET_HELP, bucketOf, withBucket, type BucketWords } from '../bucket.ts';
import {
  addAnyStoreCommand,
  addCommand,
  addStoreCommand,
  dataDirOf,
  jsonOption,
  storePlaceOf,
  type CommandContext,
  type CommandDefinition,
  type JsonOption,
} from '../command-context.ts';
import { damageFound, usage } from '../failure.ts';
import { maintainStore } from '../maintain-store.ts';
import { factsOf, grouped, readableBytes } from '../plain-table.ts';
import { printable, withoutControls } from '../printable.ts';
import { askJson } from '../server-admin.ts';
import type { ServerPlace } from '../store-place.ts';
import { duration, type Duration } from '../time-argument.ts';

interface TierWords extends BucketWords, JsonOption {}

interface MigrateWords extends TierWords {
  readonly olderThan: Duration;
}

const BUCKET = '--endpoint https://s3.eu-central-1.amazonaws.com --region eu-central-1 --bucket cold';
const EXAMPLE = `htkvctl tier migrate ${BUCKET} --older-than 7d ./kv-data`;

export const addTier: CommandDefinition = (program, context) => {
  const tier = addCommand(program, 'tier', EXAMPLE)
    .summary('move values to object storage, and back')
    .description(
      `Move values of a store to a bucket of S3 and back, and check what is there. ${BUCKET_HELP}`,
    );
  addBucketCommand(tier, 'migrate', addAnyStoreCommand)
    .summary('move values that are old')
    .description('Move values to the bucket that were not written for some time. Done when they are there.')
    .addOption(
      new Option('--older-than <time>', 'how long they were not written')
        .default(duration('1d'), '1d')
        .argParser(duration),
    )
    .addOption(jsonOption('{"values":12,"bytes":48211,"objects":1}'))
    .action(async (directory: string | undefined, words: MigrateWords, command: Command) => {
      const place = storePlaceOf(command, context, directory);
      if (typeof place !== 'string') return migrateOnServer(context, command, place, words);
      const ageMs = words.olderThan.milliseconds;
      const moved = await withTier(context, command, directory, words, (store) => store.tier.migrate(ageMs));
      const text = counted(grouped(moved.values), `values moved, ${readableBytes(moved.bytes)}\n`);
      return words.json === true ? context.stdout.writeJson(moved) : context.stdout.write(text);
    });
  addBucketCommand(tier, 'fetch')
    .summary('bring all values back')
    .description(
      'Bring all values back from the bucket, and write the store anew, as one without a tier. Done when they are on disk.',
    )
    .addOption(new Option('--all', 'all values').makeOptionMandatory())
    .addOption(jsonOption('{"values":12}'))
    .action(async (directory: string | undefined, words: TierWords, command: Command) => {
      const values = await withTier(context, command, directory, words, async (store, engine) => {
        const count = await store.tier.retire();
        await engine.runCompactionNow({ whole: true });
        return count;
      });
      const text = `${counted(grouped(values), 'values')} brought back\n`;
      await (words.json === true ? context.stdout.writeJson({ values }) : context.stdout.write(text));
    });
  addBucketCommand(tier, 'take-over')
    .summary('make this store the owner of its objects')
    .description(
      'Make a restored backup, or a copy of a store, the owner of its prefix in the bucket. Only if the original is gone: ' +
        'objects that this store does not need are removed in time.',
    )
    .addOption(jsonOption('{"orphans":3}'))
    .action(async (directory: string | undefined, words: TierWords, command: Command) => {
      const orphans = await withTier(context, command, directory, words, (store) => store.tier.takeOver());
      const text = `taken over; objects that this store does not know: ${grouped(orphans)}\n`;
      await (words.json === true ? context.stdout.writeJson({ orphans }) : context.stdout.write(text));
    });
  addBucketCommand(tier, 'verify')
    .summary('check every value in the bucket')
    .description(
      'Read everything that the store has in the bucket, and check each byte. Exit code 5 if there is damage.',
    )
    .addOption(jsonOption('{"objects":1,"values":12,"damages":[]}'))
    .action(async (directory: string | undefined, words: TierWords, command: Command) => {
      const check = await withTier(context, command, directory, words, (store) => store.tier.verify());
      const damages = check.damages.map(({ message }) => message);
      if (words.json === true) await context.stdout.writeJson({ ...check, damages });
      else {
        for (const damage of check.damages) {
          await context.stdout.write(`damage ${withoutControls(damage.message)}\n`);
          for (const key of keysOf(damage)) await context.stdout.write(`  key ${printable(key)}\n`);
        }
        await context.stdout.write(`${grouped(check.objects)} objects, ${grouped(check.values)} values\n`);
      }
      if (damages.length > 0) throw damageFound(damages.length);
    });
  addBucketCommand(tier, 'status')
    .summary('what lies in the bucket')
    .description('Print how many values lie in the bucket, by what the store knows of them.')
    .addOption(jsonOption('{"objects":1,"objectBytes":48530,"values":12,"valueBytes":48211}'))
    .action(async (directory: string | undefined, words: TierWords, command: Command) => {
      const status = await withTier(context, command, directory, words, (store) => store.tier.status());
      const { objects, objectBytes, values, valueBytes } = status;
      if (words.json === true) return context.stdout.writeJson({ objects, objectBytes, values, valueBytes });
      const facts: [string, string][] = [
        ['values outside', grouped(values)],
        ['their size', readableBytes(valueBytes)],
        ['objects', grouped(objects)],
        ['their size', readableBytes(objectBytes)],
      ];
      return context.stdout.write(factsOf(facts, context.style));
    });
};

function keysOf(damage: Error): readonly Uint8Array[] {
  return 'keys' in damage ? (damage.keys as Uint8Array[]) : [];
}

/** A server has its own bucket and age, and tells only the number of values. */
async function migrateOnServer(
  { stdout }: CommandContext,
  command: Command,
  place: ServerPlace,
  words: JsonOption,
): Promise<void> {
  const settings = ['olderThan', 'endpoint', 'region', 'bucket', 'prefix'];
  if (settings.some((name) => command.getOptionValueSource(name) === 'cli')) {
    throw usage('expected no bucket and no --older-than with --url: the server has its own');
  }
  const { migrated: values } = await askJson<{ migrated: number }>(place, 'POST', 'migrate');
  await (words.json === true
    ? stdout.writeJson({ values })
    : stdout.write(counted(grouped(values), 'values moved\n')));
}

function addBucketCommand(tier: Command, name: string, add = addStoreCommand): Command {
  const example = `htkvctl tier ${name} ${name === 'fetch' ? '--all ' : ''}${BUCKET} ./kv-data`;
  return addBucketOptions(
    add(tier, name, example).argument('[dir]', 'directory of the store, in place of --data-dir'),
  );
}

function withTier<Result>(
  context: CommandContext,
  command: Command,
  directory: string | undefined,
  words: BucketWords,
  work: (store: TieredStore, engine: SingleNodeEngine) => Promise<Result>,
): Promise<Result> {
  const bucket = bucketOf(words, context.io.env);
  return maintainStore(context, dataDirOf(command, context, directory), (engine) =>
    withBucket(engine, bucket, (store) => work(store, engine)),
  );
}
