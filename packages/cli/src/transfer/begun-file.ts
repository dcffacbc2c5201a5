/**
 * Reads how far an earlier export came. A file is only continued if an export has written all of it, because the part
 * after the last complete entry is cut off.
 */
import { createReadStream } from 'node:fs';

import { counterIn, type TransferEntry } from '@htkv/transfer/internal';
import { CodedError, errorCode, type RangeOptions } from '@htkv/engine';
import { managedFolderOf } from '@htkv/store/internal';

import { isWithin } from '../arguments/range-options.ts';
import { inputFailure, reportedCode, targetTaken } from '../terminal/failure.ts';

/** The complete part of a file that an earlier export has begun. */
export interface BegunFile {
  readonly entries: number;
  readonly bytes: number;
  readonly lastKey: Uint8Array | undefined;
  /** The last entry of a collection or queue. */
  readonly lastMember?: TransferEntry | undefined;
  /** The highest version that the file knows of. */
  readonly counter: number;
  /** How many entries it has of an export whose last entry it lacks. */
  readonly unended?: number;
  /** The last entries. */
  readonly last: readonly TransferEntry[];
}

export interface WrittenEntry {
  readonly entry: TransferEntry;
  /** Offset in bytes of its end. */
  readonly end: number;
}

/**
 * The complete entries of a file in the form in which an export writes them, up to an incomplete last one. Throws
 * `CLI_INPUT` for anything else.
 */
export type ReadWritten = (
  chunks: AsyncIterable<Uint8Array>,
) => AsyncGenerator<WrittenEntry, void, undefined>;

const LAST_ENTRIES = 100;

/** Nothing if there is no file. Throws `CLI_TARGET_TAKEN` or `CLI_INPUT`. */
export async function readBegunFile(
  path: string,
  read: ReadWritten,
  range: RangeOptions,
): Promise<BegunFile> {
  let begun: BegunFile = { entries: 0, bytes: 0, lastKey: undefined, counter: 0, last: [] };
  const last: TransferEntry[] = [];
  let unended = 0;
  try {
    for await (const { entry, end } of read(createReadStream(path))) {
      if (entry.endOfExport !== undefined) unended = entry.endOfExport === false ? 1 : 0;
      else if (unended > 0) unended += 1;
      const { lastKey, entries } = begun;
      const counter = Math.max(begun.counter, counterIn(entry));
      if (entry.isLeftOut === true) {
        begun = { entries, bytes: end, lastKey, lastMember: begun.lastMember, counter, last };
        continue;
      }
      // Every export writes them; other files have entries without.
      const isStamped = entry.version !== undefined && entry.timestamp !== undefined;
      const isNext = lastKey === undefined || Buffer.compare(lastKey, entry.key) < 0;
      if (!isStamped || !isNext || !isWithin(range, entry.key)) {
        throw targetTaken(
          path,
          '--resume cannot continue it because it is not an export of the same key range; ' +
            'use the original range options, or choose a new file name',
        );
      }
      last[entries % LAST_ENTRIES] = entry;
      const key = entry.key.slice();
      const lastMember = managedFolderOf(key) === undefined ? begun.lastMember : { ...entry, key };
      begun = { entries: entries + 1, bytes: end, lastKey: key, lastMember, counter, last };
    }
  } catch (error) {
    if (reportedCode(error) === 'CLI_INPUT')
      throw targetTaken(
        path,
        '--resume cannot continue it because it is not an export in this format; ' +
          'check --format, or choose a new file name',
      );
    if (error instanceof CodedError) throw error;
    if (errorCode(error) !== 'ENOENT') throw inputFailure(`cannot read ${path}`, error);
  }
  return { ...begun, unended };
}
