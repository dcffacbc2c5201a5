/** How the readers of the file formats are used: they get the bytes of a file piece by piece, and give its entries. */
import { EntryFault, MalformedFile } from '../base/entry-fault.ts';
import { type TransferEntry } from '../base/transfer-entry.ts';

export interface EntryParser {
  /** Adds the entries that `chunk`, borrowed for the call, completes to `entries`. Throws `MalformedFile`. */
  push(chunk: Uint8Array, entries: TransferEntry[]): void;
  /** Adds what is left at the end of the file. Throws `MalformedFile` if it ends within an entry. */
  end(entries: TransferEntry[]): void;
}

/**
 * The entries of `chunks`, some at a time. The entries before a malformed one are yielded before its error is
 * thrown.
 */
export async function* entriesOf(
  chunks: AsyncIterable<Uint8Array>,
  parser: EntryParser,
  onBytes?: (bytes: number) => void,
): AsyncGenerator<readonly TransferEntry[], void, undefined> {
  for await (const chunk of chunks) {
    onBytes?.(chunk.length);
    yield* attempt((entries) => parser.push(chunk, entries));
  }
  yield* attempt((entries) => parser.end(entries));
}

function* attempt(
  parse: (entries: TransferEntry[]) => void,
): Generator<readonly TransferEntry[], void, undefined> {
  const entries: TransferEntry[] = [];
  try {
    parse(entries);
  } catch (error) {
    yield entries;
    // Encoders and regular expressions recurse, and strings have a maximum length.
    if (!(error instanceof RangeError)) throw error;
    throw new MalformedFile('an entry is too large or nested too deeply; split it', { cause: error });
  }
  yield entries;
}

/** Runs `convert`, and turns an `EntryFault` into a `MalformedFile` at the location that `place` returns. */
export function located<Result>(location: () => string, convert: () => Result): Result {
  try {
    return convert();
  } catch (error) {
    throw error instanceof EntryFault ? error.at(location()) : error;
  }
}
