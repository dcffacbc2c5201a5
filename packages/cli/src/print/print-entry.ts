/** Prints entries as lines: key, tab, value for people and for `cut`, or one JSON object per line for programs. */
import { encodeBytes, type ByteEncoding } from '../terminal/byte-encoding.ts';
import type { Output } from '../terminal/output.ts';
import { printable } from '../terminal/printable.ts';
import { jsonEntry } from './json-entry.ts';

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
  if (encoding !== 'utf8') return printEncoded(stdout, encoding, key, value);
  return stdout.write(
    value === undefined ? `${printable(key)}\n` : `${printable(key)}\t${printable(value)}\n`,
  );
};

async function printEncoded(
  stdout: Output,
  encoding: ByteEncoding,
  key: Uint8Array,
  value: Uint8Array | undefined,
): Promise<void> {
  for (const piece of encodeBytes(key, encoding)) await stdout.write(piece);
  if (value !== undefined) {
    await stdout.write('\t');
    for (const piece of encodeBytes(value, encoding)) await stdout.write(piece);
  }
  await stdout.write('\n');
}
