/**
 * Entries in the dumps of other embedded stores: `mdb_dump` of LMDB and `db_dump` of Berkeley DB, which have the same
 * form, and `ldb scan --hex` of RocksDB.
 */
import { Buffer } from 'node:buffer';

import { located, type EntryParser } from '../parser/entry-parser.ts';
import { Lines } from '../parser/lines.ts';
import { EntryFault, malformedInput } from '../base/entry-fault.ts';
import type { HeapLimits } from '../base/heap-limits.ts';
import { bytesOf, checkedEntry, type TransferEntry } from '../base/transfer-entry.ts';

/** A dump that is parsed line by line. */
abstract class LineEntries implements EntryParser {
  readonly #lines: Lines;
  #entries: TransferEntry[] = [];

  constructor(limits: HeapLimits) {
    this.#lines = new Lines(
      (line, number) =>
        located(
          () => `line ${number}`,
          () => this.take(line.toString('latin1')),
        ),
      limits,
    );
  }

  push(chunk: Uint8Array, entries: TransferEntry[]): void {
    this.#entries = entries;
    this.#lines.push(chunk);
  }

  end(entries: TransferEntry[]): void {
    this.#entries = entries;
    this.#lines.end();
  }

  /** Throws an `EntryFault` for a line that does not belong there. */
  protected abstract take(line: string): void;

  protected add(key: Uint8Array, value: Uint8Array): void {
    this.#entries.push(checkedEntry({ key, value }));
  }
}

/** `VERSION=3`, more lines of header, `HEADER=END`, then a line for each key and each value, and `DATA=END`. */
export class MdbDumpEntries extends LineEntries {
  #isHeader = true;
  #isPrint = false;
  #isEnded = false;
  #key: Uint8Array | undefined;
  #lastKey: Uint8Array | undefined;

  override end(entries: TransferEntry[]): void {
    super.end(entries);
    if (!this.#isEnded) throw malformedInput('end of file', 'DATA=END is missing; the dump may be truncated');
  }

  protected override take(line: string): void {
    const words = line.trim();
    if (this.#isEnded) {
      if (words === '') return;
      throw new EntryFault('the dump contains more than one database', 'select one with mdb_dump -s NAME');
    }
    if (this.#isHeader) {
      if (words === 'format=print') this.#isPrint = true;
      if (words === 'HEADER=END') this.#isHeader = false;
      // Trailing blanks would become part of each key and value.
      if (this.#isPrint && line !== words)
        throw new EntryFault('the line has trailing spaces', 'import the unmodified output of mdb_dump');
    } else if (words === 'DATA=END') {
      if (this.#key !== undefined)
        throw new EntryFault('the last key in the dump has no value', 'create the dump again');
      this.#isEnded = true;
    } else if (line.startsWith(' '))
      this.#takeBytes(this.#isPrint ? fromPrintFormat(line.slice(1)) : fromHex(words));
    else
      throw new EntryFault('a data line must begin with a space', 'import the unmodified output of mdb_dump');
  }

  #takeBytes(bytes: Uint8Array): void {
    if (this.#key === undefined) {
      if (this.#lastKey !== undefined && Buffer.compare(this.#lastKey, bytes) === 0) {
        throw new EntryFault(
          'the key has multiple values',
          'databases with duplicate keys are not supported',
        );
      }
      this.#key = bytes;
      return;
    }
    this.add(this.#key, bytes);
    this.#lastKey = this.#key;
    this.#key = undefined;
  }
}

/** Lines such as `0x6B6579 ==> 0x76616C7565`. Without `--hex`, a line does not say where the key ends. */
export class LdbScanEntries extends LineEntries {
  protected override take(line: string): void {
    if (/^(?:\s*$|Keys in range:)/.test(line)) return;
    const [, key, value] = /^0x([\dA-F]*) (?:==>|:) 0x([\dA-F]*)\s*$/i.exec(line) ?? [];
    if (key === undefined || value === undefined) {
      throw new EntryFault('the line is not a key and value in hex; create the dump with ldb scan --hex');
    }
    this.add(fromHex(key), fromHex(value));
  }
}

function fromHex(text: string): Uint8Array {
  return bytesOf(text, 'hex', 'line');
}

/** Decodes the print format, in which a backslash precedes two hex digits or another backslash. */
function fromPrintFormat(text: string): Uint8Array {
  const plain = text.replaceAll(/\\(\\|[\da-f]{2}|)/gi, (_, code: string) => {
    if (code === '')
      throw new EntryFault('a backslash must be followed by two hex digits or another backslash');
    return code === '\\' ? code : String.fromCharCode(Number.parseInt(code, 16));
  });
  return Buffer.from(plain, 'latin1');
}
