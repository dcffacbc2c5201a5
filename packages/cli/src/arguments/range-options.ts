/** The options that select a range of keys, shared by all commands that read or count one. */
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { RangeOptions } from '@htkv/engine';

import type { ByteEncoding } from '../terminal/byte-encoding.ts';
import { usage } from '../terminal/failure.ts';
import { cursorKey } from './cursor.ts';
import { keyArgument } from './key-argument.ts';

export interface BoundOptions {
  readonly prefix?: string;
  readonly gt?: string;
  readonly gte?: string;
  readonly lt?: string;
  readonly lte?: string;
  readonly reverse?: boolean;
  readonly limit?: number;
  readonly cursor?: string;
}

/** Adds the bounds, without limit and direction. */
export function addBoundOptions(command: Command): Command {
  return command
    .option('-p, --prefix <prefix>', 'only keys that begin with PREFIX')
    .option('--gte <key>', 'only keys greater than or equal to KEY')
    .option('--gt <key>', 'only keys greater than KEY')
    .option('--lte <key>', 'only keys less than or equal to KEY')
    .option('--lt <key>', 'only keys less than KEY');
}

/** Adds the bounds, a direction, a limit and a start position. */
export function addRangeOptions(command: Command): Command {
  return addBoundOptions(command)
    .option('-r, --reverse', 'use descending key order')
    .option('-n, --limit <count>', 'stop after COUNT keys', wholeNumber)
    .addOption(new Option('--cursor <cursor>', 'continue from a cursor printed by scan'));
}

/** The range that the options select. Throws `CLI_USAGE`. */
export function rangeOf(options: BoundOptions, encoding: ByteEncoding): RangeOptions {
  const key = (text: string | undefined, what: 'KEY' | 'PREFIX' = 'KEY'): Uint8Array | undefined =>
    text === undefined ? undefined : keyArgument(text, encoding, what);
  const { reverse, limit } = options;
  const range = {
    prefix: key(options.prefix, 'PREFIX'),
    gte: key(options.gte),
    lte: key(options.lte),
    gt: key(options.gt),
    lt: key(options.lt),
    reverse,
    limit,
  };
  if (options.cursor === undefined) return range;
  const bound = reverse === true ? 'lt' : 'gt';
  if (range[bound] !== undefined) throw usage(`--cursor cannot be used with --${bound}`);
  return { ...range, [bound]: cursorKey(options.cursor) };
}

export function wholeNumber(text: string): number {
  const count = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(count)) return count;
  throw new InvalidArgumentError('It must be a non-negative integer.');
}

export function positiveNumber(text: string): number {
  const count = wholeNumber(text);
  if (count > 0) return count;
  throw new InvalidArgumentError('It must be a positive integer.');
}

/** Whether `key` satisfies the bounds and the prefix of a range from {@link rangeOf}. */
export function isWithin({ prefix, gt, gte, lt, lte }: RangeOptions, key: Uint8Array): boolean {
  const order = (bound: RangeOptions['gt']): number | undefined =>
    bound === undefined ? undefined : Buffer.compare(key, Buffer.from(bound));
  const start = prefix === undefined ? undefined : Buffer.from(prefix);
  return (
    (start === undefined || start.equals(key.subarray(0, start.length))) &&
    (order(gt) ?? 1) > 0 &&
    (order(gte) ?? 0) >= 0 &&
    (order(lt) ?? -1) < 0 &&
    (order(lte) ?? 0) <= 0
  );
}
