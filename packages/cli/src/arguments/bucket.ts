/** The bucket that holds a store's offloaded values, and the way to that of a backup. Only flags and environment variables configure them. */
import { Option, type Command } from 'commander';
import type { BucketSettings } from '@htkv/backup';
import type { SingleNodeEngine } from '@htkv/engine';
import type { S3Options, TieredStore, TierSettings } from '@htkv/tiering';
import {
  ACCESS_VARIABLES,
  accessFrom,
  bucketFrom,
  flagName,
  NO_BUCKET,
  NO_CREDENTIALS,
  TIER_VARIABLES,
  type Variable,
  type VariableSource,
} from '@htkv/tiering/internal';

import { usage } from '../terminal/failure.ts';
import type { Io } from '../terminal/io.ts';

export type Bucket = S3Options & TierSettings;
/** A read-only command has no job options, so it changes no stored setting. */
export type BucketUse = 'read' | 'write';

export const BUCKET_HELP: string =
  'Each bucket option can also be set with the environment variable shown in its help. ' +
  'Credentials are read from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN, or ' +
  'chosen with --credentials. Requires the package @aws-sdk/client-s3.';

export function addBucketOptions(command: Command, use: BucketUse = 'read'): Command {
  for (const variable of variablesFor(use)) command.addOption(optionOf(variable));
  return command;
}

/** The bucket's `--prefix`, for a command in which it could be taken for a prefix of keys. */
export function prefixOptionOf(command: Command): Option {
  return command.options.find(({ long }) => long === '--prefix')!;
}

/** Adds the options that say how any bucket is reached. */
export function addAccessOptions(command: Command): Command {
  for (const variable of variablesFor('read'))
    if (ACCESS_VARIABLES.includes(variable)) command.addOption(optionOf(variable));
  return command;
}

/** Whether the command line has a flag of {@link addBucketOptions}. */
export function hasBucketFlags(command: Command): boolean {
  return TIER_VARIABLES.some((variable) => flagText(command, variable) !== undefined);
}

/** Undefined unless a bucket and credentials are named. `command` is one with the bucket's options. Throws `CLI_USAGE`. */
export function findBucket(env: Io['env'], command?: Command, use: BucketUse = 'read'): Bucket | undefined {
  const bucket = bucketFrom(variablesOf(env, command), variablesFor(use));
  if (bucket === undefined && command !== undefined && hasBucketFlags(command)) throw noBucket();
  return bucket;
}

/** The bucket of a cold tier, for a command whose flags are also for a continuous backup. Undefined if it is not fully named. */
export function findTier(env: Io['env'], command: Command): Bucket | undefined {
  return bucketFrom(variablesOf(env, command), variablesFor('read'));
}

/** How to reach the bucket of a continuous backup. Throws `CLI_USAGE`. */
export function findAccess(env: Io['env'], command: Command): BucketSettings {
  const access = accessFrom(variablesOf(env, command));
  if (access === undefined) throw usage(`S3 credentials are missing; set ${NO_CREDENTIALS}`);
  return access;
}

export function noBucket(): Error {
  return usage(
    `the bucket or its credentials are missing; set ${NO_BUCKET} (--bucket can replace S3_BUCKET)`,
  );
}

/** Runs `use` on `engine` with access to its offloaded values. Automatic moves are off. */
export async function withBucket<Result>(
  engine: SingleNodeEngine,
  bucket: Bucket,
  use: (store: TieredStore) => Promise<Result>,
): Promise<Result> {
  const store = await openBucket(engine, bucket);
  try {
    return await use(store);
  } finally {
    await store.close();
  }
}

export async function openBucket(engine: SingleNodeEngine, bucket: Bucket): Promise<TieredStore> {
  const { TieredStore } = await import('@htkv/tiering');
  return TieredStore.open(engine, { ...bucket, intervalMs: 0, returnAtRead: 0 });
}

function variablesOf(env: Io['env'], command: Command | undefined): VariableSource {
  return {
    env,
    flag: (variable) => (command === undefined ? undefined : flagText(command, variable)),
    wrong: (name, expected) => usage(`${name} must be ${expected}`),
  };
}

function variablesFor(use: BucketUse): readonly Variable[] {
  return TIER_VARIABLES.filter(
    ({ concerns }) => concerns === 'bucket' || (concerns === 'jobs' && use === 'write'),
  );
}

function optionOf(variable: Variable): Option {
  const { syntax, help, name } = variable;
  return new Option(`${flagName(variable)} <${syntax.placeholder}>`, `${help} (${name})`);
}

function flagText(command: Command, variable: Variable): string | undefined {
  return command.getOptionValue(optionOf(variable).attributeName()) as string | undefined;
}
