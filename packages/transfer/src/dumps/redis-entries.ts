/**
 * Entries of Redis and its relatives: commands as people type them, or an append-only file, which has the
 * same commands in the protocol. Later commands change and remove what earlier ones have set, so the entries
 * are known at the end, and are kept in memory until then.
 */
import { Buffer } from 'node:buffer';

import { VALUE_BYTES_MAX } from '@htkv/store';

import { located, type EntryParser } from '../parser/entry-parser.ts';
import { tooLarge, type HeapLimits } from '../base/heap-limits.ts';
import type { ImportNotes } from '../base/import-notes.ts';
import { Lines } from '../parser/lines.ts';
import { RedisTexts } from './redis-texts.ts';
import { EntryFault, malformedInput } from '../base/entry-fault.ts';
import { type TransferEntry } from '../base/transfer-entry.ts';

const STAR = 0x2a;
const LINE_FEED = 0x0a;
const RETURN = 0x0d;
/** No line of the protocol is longer; a timestamp annotation between commands has 24 bytes. */
const LINE_BYTES_MAX = 64;
/** How an append-only file begins with `aof-timestamp-enabled`. */
const TIMESTAMP = /^#TS:\d+\s+(?:\*|$)/;
const INVALID_PROTOCOL = 'invalid Redis protocol data; check the file with redis-check-aof';

export class RedisEntries implements EntryParser {
  readonly #texts: RedisTexts;
  readonly #lines: Lines;
  readonly #limits: HeapLimits;
  /** The beginning of a command in the protocol. */
  #rest: Uint8Array[] = [];
  #bytes = 0;
  #retryAtBytes = 1;
  #offset = 0;
  #isProtocol: boolean | undefined;

  /** The parts of an append-only directory share their `texts`. */
  constructor(notes: ImportNotes, limits: HeapLimits, texts: RedisTexts = new RedisTexts(notes, limits)) {
    this.#limits = limits;
    this.#texts = texts;
    this.#lines = new Lines(
      (line, number) =>
        located(
          () => `line ${number}`,
          () => {
            const text = line.toString('latin1');
            if (text.trimStart().startsWith('#')) notes.add('lines skipped as comments');
            this.#texts.run(wordsOf(text));
          },
        ),
      limits,
    );
  }

  push(chunk: Uint8Array): void {
    if (chunk.length === 0) return;
    this.#isProtocol ??=
      chunk[0] === STAR || TIMESTAMP.test(Buffer.from(chunk.subarray(0, LINE_BYTES_MAX)).toString('latin1'));
    if (!this.#isProtocol) {
      this.#lines.push(chunk);
      return;
    }
    this.#rest.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes < this.#retryAtBytes) return;
    this.#runWhole();
    // A long value is not scanned again with each chunk.
    this.#retryAtBytes = this.#bytes * 2;
  }

  end(entries: TransferEntry[]): void {
    this.finish();
    for (const entry of this.#texts.entries()) entries.push(entry);
  }

  /** Runs the last commands of the file. */
  finish(): void {
    if (this.#isProtocol === true) {
      // Editors leave out the last line end, or add some.
      this.#rest.push(Uint8Array.of(LINE_FEED));
      this.#bytes += 1;
      this.#runWhole();
      if (
        this.#rest.some((piece) =>
          /\S/.test(
            Buffer.from(piece)
              .toString('latin1')
              .replace(/^\s*#TS:\d+/, ''),
          ),
        )
      ) {
        throw malformedInput(`byte ${this.#offset}`, 'incomplete Redis command; the file may be truncated');
      }
    } else this.#lines.end();
  }

  /** Runs the whole commands of what has been collected. */
  #runWhole(): void {
    const bytes = Buffer.concat(this.#rest, this.#bytes);
    let used = 0;
    for (;;) {
      const command = located(
        () => `byte ${this.#offset + used}`,
        () => commandAt(bytes, used, this.#limits),
      );
      if (command === undefined) break;
      located(
        () => `byte ${this.#offset + used}`,
        () => this.#texts.run(command.words),
      );
      used = command.end;
    }
    this.#offset += used;
    this.#rest = [bytes.subarray(used)];
    this.#bytes -= used;
  }
}

/** A command in the protocol, `*2\r\n$3\r\nDEL\r\n$1\r\na\r\n`; `undefined` if more of it must follow. */
function commandAt(
  bytes: Buffer,
  start: number,
  limits: HeapLimits,
): { readonly words: readonly Buffer[]; readonly end: number } | undefined {
  let offset = start;
  /**
   * The next line. It ends in CRLF as in the protocol, or as editors and other systems save it: lengths count
   * only the values.
   */
  const line = (): string | undefined => {
    let end = offset;
    while (end < bytes.length && bytes[end] !== LINE_FEED && bytes[end] !== RETURN) {
      if (end - offset === LINE_BYTES_MAX) throw new EntryFault(INVALID_PROTOCOL);
      end += 1;
    }
    if (end + 1 >= bytes.length && bytes[end] !== LINE_FEED) return undefined;
    const text = bytes.toString('latin1', offset, end).trim();
    offset = end + (bytes[end] === RETURN && bytes[end + 1] === LINE_FEED ? 2 : 1);
    return text;
  };
  let header = line();
  // Servers can write timestamp annotations between commands.
  while (header === '' || header?.startsWith('#') === true) header = line();
  if (header === undefined) return undefined;
  const count = /^\*(\d{1,9})$/.exec(header)?.[1];
  if (count === undefined) throw new EntryFault(INVALID_PROTOCOL);
  if (!limits.fits(0, Number(count))) throw tooLarge('the Redis command', 'split it');
  const words: Buffer[] = [];
  while (words.length < Number(count)) {
    const size = line();
    if (size === undefined) return undefined;
    const length = /^\$(\d{1,10})$/.exec(size)?.[1];
    if (length === undefined) throw new EntryFault(INVALID_PROTOCOL);
    if (Number(length) > VALUE_BYTES_MAX)
      throw new EntryFault(`the value exceeds the limit of ${VALUE_BYTES_MAX} bytes`);
    const end = offset + Number(length);
    if (end >= bytes.length) return undefined;
    words.push(bytes.subarray(offset, end));
    offset = end;
    const rest = line();
    if (rest === undefined) return undefined;
    if (rest !== '')
      throw new EntryFault('the value is longer than its declared length', 'create the dump again');
  }
  return { words, end: offset };
}

/** The words of a line as `redis-cli` reads it: with quotes, and in double quotes with escapes. */
export function wordsOf(line: string): readonly Buffer[] {
  const words: Buffer[] = [];
  let rest = line.trim();
  while (rest !== '' && !rest.startsWith('#')) {
    const [whole, double, single, plain] =
      /^(?:"([^"\\]*(?:\\.[^"\\]*)*)"|'([^'\\]*(?:\\.[^'\\]*)*)'|([^\s"']\S*))(?=\s|$)/.exec(rest) ?? [];
    if (whole === undefined) throw new EntryFault('missing closing quote');
    const text =
      double?.replaceAll(/\\(x[\da-f]{2}|.)/gi, unescaped) ?? single?.replaceAll("\\'", "'") ?? plain ?? '';
    words.push(Buffer.from(text, 'latin1'));
    rest = rest.slice(whole.length).trimStart();
  }
  return words;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\u0007' };

function unescaped(_: string, code: string): string {
  if (code.length > 1) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
  return ESCAPES[code] ?? code;
}
