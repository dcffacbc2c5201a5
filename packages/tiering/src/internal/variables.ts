/** The options of a tier as environment variables and flags: one table, for `htkv-server` and `htkvctl`. */
import {
  oneOf,
  S3_VARIABLES,
  s3OptionsFrom,
  type S3Options,
  type Syntax,
  type Variable,
  type VariableSource,
} from '@htkv/object-store/internal';
import { AUTH_KEYS } from '@htkv/store/internal';

import type { TierSettings } from '../settings/options.ts';

type TierVariable = Variable<keyof S3Options | keyof TierSettings>;

const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const UNIT_BYTES: Readonly<Record<string, number>> = {
  '': 1,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  TiB: 2 ** 40,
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
  expected: 'a comma-separated list of key prefixes',
  parse: (text) => {
    const prefixes = text.split(',').map((prefix) => prefix.trim());
    // Users and API keys are read without the tier, so a list without them would lock everyone out.
    return prefixes.includes('') ? undefined : [...new Set([AUTH_KEYS.prefix, ...prefixes])];
  },
};

export const TIER_VARIABLES: readonly TierVariable[] = [
  ...S3_VARIABLES,
  ...(
    [
      [
        'keep',
        'TIER_KEEP',
        'jobs',
        PREFIXES,
        'comma-separated key prefixes never to offload, in addition to auth/; remembered for later runs',
      ],
      [
        'valueBytesMin',
        'TIER_VALUE_MIN',
        'jobs',
        SIZE,
        'minimum size of a value to offload; remembered for later runs',
      ],
      [
        'keepGarbageMs',
        'TIER_KEEP_GARBAGE',
        'jobs',
        TIME_OR_NEVER,
        'how long to keep unused objects for backups; remembered for later runs',
      ],
      [
        'eraseWithinMs',
        'TIER_ERASE_WITHIN',
        'jobs',
        TIME_OR_NEVER,
        'how soon after a value is deleted its bucket object is rewritten without it; remembered for later runs',
      ],
      [
        'namespaces',
        'TIER_NAMESPACES',
        'jobs',
        oneOf([true, false]),
        'also offload values in namespaces; remembered for later runs',
      ],
      ['objectBytes', 'TIER_OBJECT_SIZE', 'jobs', SIZE, 'target object size'],
      ['cacheBytes', 'TIER_CACHE_SIZE', 'bucket', SIZE, 'memory cache size for downloaded data'],
      ['readTimeoutMs', 'TIER_READ_TIMEOUT', 'bucket', TIMEOUT, 'timeout for a stalled download'],
      ['writeTimeoutMs', 'TIER_WRITE_TIMEOUT', 'jobs', TIMEOUT, 'timeout for a stalled upload'],
      ['intervalMs', 'TIER_INTERVAL', 'server', TIME, 'interval between tier jobs; 0 disables them'],
      [
        'returnAtRead',
        'TIER_RETURN_AT_READ',
        'server',
        oneOf([0, 1, 2]),
        'number of reads after which a value moves back to disk; 0 for never',
      ],
    ] as const
  ).map(([option, name, concerns, syntax, help]) => ({ option, name, concerns, syntax, help })),
];

/** What {@link bucketFrom} needs, for messages. */
export const NO_BUCKET =
  'S3_BUCKET with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or with S3_CREDENTIALS=default-chain';

/** The options of a tier, as plain data. See {@link s3OptionsFrom}. */
export function bucketFrom(
  source: VariableSource,
  variables: readonly Variable[] = TIER_VARIABLES,
): (S3Options & TierSettings) | undefined {
  return s3OptionsFrom(source, variables);
}

/** Undefined unless it is a whole number, with or without a binary unit. */
export function parseBytes(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d{1,15})([KMGT]iB)?$/.exec(text) ?? [];
  return digits === undefined ? undefined : Number(digits) * UNIT_BYTES[unit]!;
}

/** Only 0 needs no unit: `TIER_KEEP_GARBAGE=35` must not mean milliseconds. */
function parseTime(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d{1,15})(ms|s|m|h|d)$/.exec(text === '0' ? '0s' : text) ?? [];
  return digits === undefined ? undefined : Number(digits) * UNIT_MS[unit]!;
}
