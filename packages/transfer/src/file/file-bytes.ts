/**
 * Normalises the bytes of a file to import: decompresses it, and converts text to UTF-8 without a byte-order
 * mark, whatever program has saved it.
 */
import { Buffer } from 'node:buffer';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';

import { errorCode } from '@htkv/store';

import { MalformedFile } from '../base/entry-fault.ts';
import type { OptionNames } from '../base/import-notes.ts';

export interface FileBytes {
  /** The first bytes, by which the format is recognised. */
  readonly sample: Uint8Array;
  /** All bytes, the sample included. */
  readonly chunks: Chunks;
}

/** What is used of a `TextDecoder`: its own type would make these declarations need those of Node. */
export interface Decoder {
  readonly encoding: string;
  decode(bytes: Uint8Array | undefined, options: { stream: boolean }): string;
}

type Chunks = AsyncIterable<Uint8Array>;

/** Enough bytes to recognise a format, also after a few lines of title. */
const SAMPLE_BYTES = 16 * 1024;
const UTF8_MARK = [0xef, 0xbb, 0xbf];

/**
 * `decoder` is for a file that is neither UTF-8 nor UTF-16. Throws {@link MalformedFile}, and what `raw`
 * throws.
 */
export async function fileBytesOf(
  raw: Chunks,
  decoder: Decoder | undefined,
  names: OptionNames,
): Promise<FileBytes> {
  const packed = await peek(raw);
  const isGzip = packed.sample[0] === 0x1f && packed.sample[1] === 0x8b;
  const plain = isGzip ? await peek(unpacked(packed.chunks)) : packed;
  const encoding = decoder ?? utf16DecoderOf(plain.sample);
  const text = encoding === undefined ? plain : await peek(decoded(plain.chunks, encoding, names));
  return withoutMark(text);
}

/** Reads a sample of the first bytes without consuming it: `chunks` of the result yields it again. */
async function peek(chunks: Chunks): Promise<{ readonly sample: Uint8Array; readonly chunks: Chunks }> {
  const iterator = chunks[Symbol.asyncIterator]();
  const first: Uint8Array[] = [];
  let bytes = 0;
  let isDone = false;
  while (bytes < SAMPLE_BYTES && !isDone) {
    const next = await iterator.next();
    isDone = next.done === true;
    if (next.done === true) break;
    first.push(next.value);
    bytes += next.value.length;
  }
  const sample = Buffer.concat(first, bytes);
  return { sample, chunks: prepended(sample, isDone ? undefined : iterator) };
}

async function* prepended(
  sample: Uint8Array,
  rest: AsyncIterator<Uint8Array> | undefined,
): AsyncGenerator<Uint8Array, void, undefined> {
  if (sample.length > 0) yield sample;
  if (rest === undefined) return;
  yield* { [Symbol.asyncIterator]: () => rest };
}

async function* unpacked(chunks: Chunks): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    // The loop gets any error. `DecompressionStream` would refuse concatenated files, as parallel compressors write them.
    yield* pipeline(chunks, createGunzip(), () => undefined) as Chunks;
  } catch (error) {
    const code = errorCode(error);
    throw code?.startsWith('Z_') === true
      ? new MalformedFile(`the gzip file is truncated or corrupt (${code})`)
      : error;
  }
}

async function* decoded(
  chunks: Chunks,
  decoder: Decoder,
  names: OptionNames,
): AsyncGenerator<Uint8Array, void, undefined> {
  const utf8Of = (chunk?: Uint8Array): Uint8Array => {
    try {
      return Buffer.from(decoder.decode(chunk, { stream: chunk !== undefined }), 'utf8');
    } catch {
      throw new MalformedFile(
        `the file is not valid ${decoder.encoding}; specify its encoding with ${names.charset}`,
      );
    }
  };
  for await (const chunk of chunks) yield utf8Of(chunk);
  yield utf8Of();
}

/**
 * The decoder for UTF-16, recognised by the byte-order mark that PowerShell and Notepad write, or by every
 * other byte being 0.
 */
function utf16DecoderOf(sample: Uint8Array): Decoder | undefined {
  const [first, second, third, fourth] = sample;
  const isLittle = first !== 0 && second === 0 && third !== 0 && fourth === 0;
  const isBig = first === 0 && second !== 0 && third === 0 && fourth !== 0;
  const unmarked = isLittle ? 'utf-16le' : isBig ? 'utf-16be' : undefined;
  const marked =
    first === 0xff && second === 0xfe
      ? 'utf-16le'
      : first === 0xfe && second === 0xff
        ? 'utf-16be'
        : undefined;
  const encoding = marked ?? (sample.length < 4 ? undefined : unmarked);
  return encoding === undefined ? undefined : new TextDecoder(encoding, { fatal: true });
}

function withoutMark({ sample, chunks }: FileBytes): FileBytes {
  if (!UTF8_MARK.every((byte, index) => sample[index] === byte)) return { sample, chunks };
  return { sample: sample.subarray(UTF8_MARK.length), chunks: withoutFirst(chunks, UTF8_MARK.length) };
}

async function* withoutFirst(chunks: Chunks, bytes: number): AsyncGenerator<Uint8Array, void, undefined> {
  let left = bytes;
  for await (const chunk of chunks) {
    yield chunk.subarray(left);
    left = 0;
  }
}
