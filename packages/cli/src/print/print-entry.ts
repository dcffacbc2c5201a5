/** Prints entries as lines: key, tab, value for people and for `cut`, or one JSON object per line for programs. */
import { encodeBytes, type ByteEncoding } from '../terminal/byte-encoding.ts';
import type { Output } from '../terminal/output.ts';
import { printable, printablePieces } from '../terminal/printable.ts';
import { jsonEntry } from './json-entry.ts';

/** Up to this size, an entry is printed as one string, which is faster. */
const SHORT_VALUE_BYTES = 64 * 1024;

/** Returns a promise if the caller must wait before it writes more, as {@link Output.write} does. */
export type PrintEntry = (
  stdout: Output,
  encoding: ByteEncoding,
  key: Uint8Array,
  value: Uint8Array | undefined,
) => Promise<void> | undefined;

export const printJson: PrintEntry = (stdout, encoding, key, value) =>
  stdout.writeJson(jsonEntry(key, value, encoding));

export const printLine: PrintEntry = (stdout, encoding, key, value) => {
  if (encoding !== 'utf8' || (value?.length ?? 0) > SHORT_VALUE_BYTES)
    return printInPieces(stdout, encoding, key, value);
  return stdout.write(
    value === undefined ? `${printable(key)}\n` : `${printable(key)}\t${printable(value)}\n`,
  );
};

async function printInPieces(
  stdout: Output,
  encoding: ByteEncoding,
  key: Uint8Array,
  value: Uint8Array | undefined,
): Promise<void> {
  const piecesOf = (bytes: Uint8Array): Iterable<Uint8Array | string> =>
    encoding === 'utf8' ? printablePieces(bytes) : encodeBytes(bytes, encoding);
  for (const piece of piecesOf(key)) await stdout.write(piece);
  if (value !== undefined) {
    await stdout.write('\t');
    for (const piece of piecesOf(value)) await stdout.write(piece);
  }
  await stdout.write('\n');
}
