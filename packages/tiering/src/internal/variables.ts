/** The options of a tier as environment variables and flags: one table, for `htkv-server` and `htkvctl`. */
import { AUTH_KEYS } from '@htkv/store/internal';

import { ADDRESSINGS, checkS3Options, ENCRYPTIONS, type S3Options } from '../objects/s3-options.ts';
import type { TierSettings } from '../settings/options.ts';

export interface Syntax {
  /** Names the value in the help. */
  readonly placeholder: string;
  readonly expected: string;
  /** Undefined if the text is not as expected. */
  readonly parse: (text: string) => unknown;
}

export interface TierVariable {
  readonly option: keyof S3Options | keyof TierSettings;
  readonly name: string;
  /** Whether it matters to every use of the bucket, to jobs that write, or only to a server. */
  readonly concerns: 'bucket' | 'jobs' | 'server';
  readonly syntax: Syntax;
  readonly help: string;
}

export interface VariableSource {
  /** An empty variable counts as not given. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The text of a variable's flag, which overrides it. */
  readonly flag?: (variable: TierVariable) => string | undefined;
  /** Makes the error for a variable or flag whose text is wrong. */
  readonly wrong: (name: string, expected: string, text: string) => Error;
}

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const UNIT_BYTES: Readonly<Record<string, number>> = {
  '': 1,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  TiB: 2 ** 40,
};

const TEXT: Syntax = { placeholder: 'text', expected: 'a text', parse: (text) => text };
const URL_TEXT: Syntax = {
  placeholder: 'url',
  expected: 'a URL such as https://s3.example.com',
  parse: (text) => (/^https?:$/.test(URL.parse(text)?.protocol ?? '') ? text : undefined),
};
const NAME: Syntax = {
  placeholder: 'name',
  expected: 'the name of a bucket',
  parse: (text) => (/^[\w.:-]+$/.test(text) ? text : undefined),
};
const TIME: Syntax = {
  placeholder: 'time',
  expected: 'a time such as 90s, 15m, 12h or 7d',
  parse: parseTime,
};
export const TIME_OR_NEVER: Syntax = {
  placeholder: 'time',
  expected: `${TIME.expected}, or never`,
  parse: (text) => (text === 'never' ? Number.POSITIVE_INFINITY : parseTime(text)),
};
export const TIMEOUT: Syntax = {
  placeholder: 'time',
  expected: 'a time above 0, such as 500ms or 30s',
  parse: (text) => parseTime(text) || undefined,
};
const SIZE: Syntax = {
  placeholder: 'size',
  expected: 'a size such as 512, 64KiB or 32MiB',
  parse: parseBytes,
};
const PREFIXES: Syntax = {
  placeholder: 'prefixes',
  expected: 'prefixes of keys, with commas between them',
  parse: (text) => {
    const prefixes = text.split(',').map((prefix) => prefix.trim());
    // Users and API keys are read without the tier, so a list without them would lock everyone out.
    return prefixes.includes('') ? undefined : [...new Set([AUTH_KEYS.prefix, ...prefixes])];
  },
};

export const TIER_VARIABLES: readonly TierVariable[] = (
  [
    ['bucket', 'S3_BUCKET', 'bucket', NAME, 'name of the bucket'],
    ['endpoint', 'S3_ENDPOINT', 'bucket', URL_TEXT, 'URL of the object store; AWS unless given'],
    ['region', 'S3_REGION', 'bucket', TEXT, 'region of the bucket; us-east-1 unless given'],
    ['prefix', 'S3_PREFIX', 'bucket', TEXT, 'what the names of all objects begin with'],
    [
      'credentials',
      'S3_CREDENTIALS',
      'bucket',
      oneOf(['default-chain']),
      'let the SDK of AWS find a role or profile',
    ],
    ['addressing', 'S3_ADDRESSING', 'bucket', oneOf(ADDRESSINGS), 'where a URL names the bucket'],
    [
      'conditionalWrites',
      'S3_CONDITIONAL_WRITES',
      'jobs',
      oneOf([true, false]),
      'false if If-None-Match is refused',
    ],
    ['encryption', 'S3_ENCRYPTION', 'jobs', oneOf(ENCRYPTIONS), 'server-side encryption of uploads'],
    ['kmsKeyId', 'S3_KMS_KEY_ID', 'jobs', TEXT, 'KMS key that encrypts uploads'],
    ['keep', 'TIER_KEEP', 'jobs', PREFIXES, 'keys whose values stay on disk, besides auth/; stored'],
    ['valueBytesMin', 'TIER_VALUE_MIN', 'jobs', SIZE, 'shorter values stay on disk; stored'],
    [
      'keepGarbageMs',
      'TIER_KEEP_GARBAGE',
      'jobs',
      TIME_OR_NEVER,
      'how long unused objects stay, for backups; stored',
    ],
    [
      'eraseWithinMs',
      'TIER_ERASE_WITHIN',
      'jobs',
      TIME_OR_NEVER,
      'how long a deleted value may stay in an object in use; stored',
    ],
    [
      'namespaces',
      'TIER_NAMESPACES',
      'jobs',
      oneOf([true, false]),
      'whether values of namespaces move; stored',
    ],
    ['objectBytes', 'TIER_OBJECT_SIZE', 'jobs', SIZE, 'size of an object'],
    ['cacheBytes', 'TIER_CACHE_SIZE', 'bucket', SIZE, 'memory for parts of objects'],
    ['readTimeoutMs', 'TIER_READ_TIMEOUT', 'bucket', TIMEOUT, 'how long a read may make no progress'],
    ['writeTimeoutMs', 'TIER_WRITE_TIMEOUT', 'jobs', TIMEOUT, 'how long an upload may make no progress'],
    ['intervalMs', 'TIER_INTERVAL', 'server', TIME, 'how often the job runs; 0 for never'],
    [
      'returnAtRead',
      'TIER_RETURN_AT_READ',
      'server',
      oneOf([0, 1, 2]),
      'the read at which a value returns to disk',
    ],
  ] as const
).map(([option, name, concerns, syntax, help]) => ({ option, name, concerns, syntax, help }));

/** What {@link bucketFrom} needs, for messages. */
export const NO_BUCKET =
  'S3_BUCKET with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or with S3_CREDENTIALS=default-chain';

/** What {@link accessFrom} needs, for messages. */
export const NO_CREDENTIALS = 'AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or S3_CREDENTIALS=default-chain';

/** The variables that say how any bucket is reached. */
export const ACCESS_VARIABLES: readonly TierVariable[] = TIER_VARIABLES.filter(
  ({ name, option }) => name.startsWith('S3_') && option !== 'bucket' && option !== 'prefix',
);

/** `--keep-garbage` for `TIER_KEEP_GARBAGE`. */
export function flagName({ name }: TierVariable): string {
  return `--${name
    .replace(/^[^_]+_/, '')
    .replaceAll('_', '-')
    .toLowerCase()}`;
}

/** The options that are given, and no others: a stored setting holds unless it is given. Throws what `wrong` makes. */
function settingsFrom(
  { env, flag, wrong }: VariableSource,
  variables: readonly TierVariable[] = TIER_VARIABLES,
): Partial<S3Options> & TierSettings {
  const given = variables.flatMap((variable) => {
    const flagText = flag?.(variable);
    const text = flagText ?? (env[variable.name] || undefined);
    if (text === undefined) return [];
    const value = variable.syntax.parse(text);
    if (value !== undefined) return [[variable.option, value] as const];
    throw wrong(flagText === undefined ? variable.name : flagName(variable), variable.syntax.expected, text);
  });
  return Object.fromEntries(given);
}

/**
 * The options of a tier, as plain data. Undefined without a bucket or without credentials, and then nothing is checked. Throws what
 * `wrong` makes, and a `RangeError` for options that contradict each other.
 */
export function bucketFrom(
  source: VariableSource,
  variables: readonly TierVariable[] = TIER_VARIABLES,
): (S3Options & TierSettings) | undefined {
  const { env, flag } = source;
  const textOf = (option: TierVariable['option']): string | undefined => {
    const variable = TIER_VARIABLES.find((each) => each.option === option)!;
    return flag?.(variable) ?? (env[variable.name] || undefined);
  };
  const { AWS_ACCESS_KEY_ID: accessKeyId = '', AWS_SECRET_ACCESS_KEY: secretAccessKey = '' } = env;
  const hasKeys = accessKeyId !== '' && secretAccessKey !== '';
  const bucket = textOf('bucket');
  if (bucket === undefined || (!hasKeys && textOf('credentials') === undefined)) return undefined;
  const keys = { accessKeyId, secretAccessKey, sessionToken: env['AWS_SESSION_TOKEN'] || undefined };
  const { region = 'us-east-1', credentials = keys, ...others } = settingsFrom(source, variables);
  const options = { ...others, bucket, region, credentials };
  checkS3Options(options);
  return options;
}

/** How to reach a bucket that is named elsewhere, as by the URL of a backup. Undefined without credentials. Throws as {@link bucketFrom} does. */
export function accessFrom(source: VariableSource): Omit<S3Options, 'bucket' | 'prefix'> | undefined {
  const found = bucketFrom({ ...source, env: { ...source.env, S3_BUCKET: 'any' } }, ACCESS_VARIABLES);
  if (found === undefined) return undefined;
  const { bucket: _, ...access } = found;
  return access;
}

/** Undefined unless it is a whole number, with or without a binary unit. */
export function parseBytes(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d{1,15})([KMGT]iB)?$/.exec(text) ?? [];
  return digits === undefined ? undefined : Number(digits) * UNIT_BYTES[unit]!;
}

/** Only 0 needs no unit: `TIER_KEEP_GARBAGE=35` must not mean milliseconds. */
function parseTime(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d{1,10})(ms|s|m|h|d)$/.exec(text === '0' ? '0s' : text) ?? [];
  return digits === undefined ? undefined : Number(digits) * UNIT_MS[unit]!;
}

function oneOf(choices: readonly (string | number | boolean)[]): Syntax {
  return {
    placeholder: choices.join('|'),
    expected: choices.length === 1 ? String(choices[0]) : `one of ${choices.join(', ')}`,
    parse: (text) => choices.find((choice) => String(choice) === text),
  };
}
