/** `--max-log-gb`: the maximum log size of a store that a command creates. */
import { InvalidArgumentError, Option } from 'commander';

export interface LogSizeOption {
  readonly maxLogGb?: number;
}

const GIB = 2 ** 30;
const LOG_GIB_MAX = 1024;

export function logSizeOption(otherwise: string): Option {
  const description = `maximum log size of the new store in GiB, up to ${LOG_GIB_MAX} (default: ${otherwise})`;
  return new Option('--max-log-gb <size>', description).argParser((text) => {
    if (/^[1-9]\d*$/.test(text) && Number(text) <= LOG_GIB_MAX) return Number(text);
    throw new InvalidArgumentError(`It must be an integer from 1 to ${LOG_GIB_MAX}.`);
  });
}

/** The `maxLogSize` for the flag, or without it for a log of `bytes`. */
export function logSizeOf({ maxLogGb }: LogSizeOption, bytes = 0): number | undefined {
  return Math.min(maxLogGb === undefined ? bytes : maxLogGb * GIB, LOG_GIB_MAX * GIB) || undefined;
}

/** The largest log that a store's 32-bit addresses can span. */
export function logSizeFor({ alignmentLog2 }: { readonly alignmentLog2: number }): number {
  return 2 ** (32 + alignmentLog2);
}
