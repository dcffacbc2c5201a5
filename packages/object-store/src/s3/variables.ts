/** The options of a bucket as environment variables and flags. */
import { ADDRESSINGS, checkS3Options, ENCRYPTIONS, type S3Options } from './s3-options.ts';

export interface Syntax {
  /** Names the value in the help. */
  readonly placeholder: string;
  readonly expected: string;
  /** Undefined if the text is not as expected. */
  readonly parse: (text: string) => unknown;
}

export interface Variable<Option extends string = string> {
  readonly option: Option;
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
  readonly flag?: (variable: Variable) => string | undefined;
  /** Makes the error for a variable or flag whose text is wrong. */
  readonly wrong: (name: string, expected: string, text: string) => Error;
}

const TEXT: Syntax = { placeholder: 'text', expected: 'a string', parse: (text) => text };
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

export const S3_VARIABLES: readonly Variable<keyof S3Options>[] = (
  [
    ['bucket', 'S3_BUCKET', 'bucket', NAME, 'bucket name'],
    ['endpoint', 'S3_ENDPOINT', 'bucket', URL_TEXT, 'S3 endpoint URL; default: AWS'],
    ['region', 'S3_REGION', 'bucket', TEXT, 'bucket region; default: us-east-1'],
    ['prefix', 'S3_PREFIX', 'bucket', TEXT, 'object name prefix'],
    [
      'credentials',
      'S3_CREDENTIALS',
      'bucket',
      oneOf(['default-chain']),
      'use an AWS role or profile instead of access keys',
    ],
    [
      'addressing',
      'S3_ADDRESSING',
      'bucket',
      oneOf(ADDRESSINGS),
      'whether the bucket name goes in the URL path or host name',
    ],
    [
      'conditionalWrites',
      'S3_CONDITIONAL_WRITES',
      'jobs',
      oneOf([true, false]),
      'set to false if the service rejects If-None-Match',
    ],
    ['encryption', 'S3_ENCRYPTION', 'jobs', oneOf(ENCRYPTIONS), 'server-side encryption of uploads'],
    ['kmsKeyId', 'S3_KMS_KEY_ID', 'jobs', TEXT, 'KMS key that encrypts uploads'],
  ] as const
).map(([option, name, concerns, syntax, help]) => ({ option, name, concerns, syntax, help }));

/** What {@link accessFrom} needs, for messages. */
export const NO_CREDENTIALS = 'AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or S3_CREDENTIALS=default-chain';

/** The variables that say how any bucket is reached. */
export const ACCESS_VARIABLES: readonly Variable[] = S3_VARIABLES.filter(
  ({ option }) => option !== 'bucket' && option !== 'prefix',
);

/** `--keep-garbage` for `TIER_KEEP_GARBAGE`. */
export function flagName({ name }: Variable): string {
  return `--${name
    .replace(/^[^_]+_/, '')
    .replaceAll('_', '-')
    .toLowerCase()}`;
}

/** The options that are given, and no others: a stored setting holds unless it is given. Throws what `wrong` makes. */
function settingsFrom(
  { env, flag, wrong }: VariableSource,
  variables: readonly Variable[],
): Partial<S3Options> {
  const given = variables.flatMap((variable) => {
    const flagText = flag?.(variable);
    const text = flagText ?? (env[variable.name] || undefined);
    if (text === undefined) return [];
    const value = variable.syntax.parse(text);
    if (value !== undefined) return [[variable.option, value] as const];
    // An endpoint may have a password, whether or not it is a URL.
    const shown = text.replace(/^.*@/s, '***@');
    throw wrong(flagText === undefined ? variable.name : flagName(variable), variable.syntax.expected, shown);
  });
  return Object.fromEntries(given);
}

/**
 * The options of `variables`, as plain data. Undefined without a bucket or without credentials, and then nothing is checked. Throws what
 * `wrong` makes, and a `RangeError` for options that contradict each other.
 */
export function s3OptionsFrom(source: VariableSource, variables: readonly Variable[]): S3Options | undefined {
  const { env, flag } = source;
  const textOf = (option: Variable['option']): string | undefined => {
    const variable = S3_VARIABLES.find((each) => each.option === option)!;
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

/** How to reach a bucket that is named elsewhere, as by the URL of a backup. Undefined without credentials. Throws as {@link s3OptionsFrom} does. */
export function accessFrom(source: VariableSource): Omit<S3Options, 'bucket' | 'prefix'> | undefined {
  const found = s3OptionsFrom({ ...source, env: { ...source.env, S3_BUCKET: 'any' } }, ACCESS_VARIABLES);
  if (found === undefined) return undefined;
  const { bucket: _, ...access } = found;
  return access;
}

export function oneOf(choices: readonly (string | number | boolean)[]): Syntax {
  return {
    placeholder: choices.join('|'),
    expected: choices.length === 1 ? String(choices[0]) : `one of ${choices.join(', ')}`,
    parse: (text) => choices.find((choice) => String(choice) === text),
  };
}
