/**
 * Reads a value from the command line, standard input or a file. It is read before a store is opened, so that the
 * store is not locked while a person types, and a value that cannot be read changes nothing.
 */
import { Buffer } from 'node:buffer';
import { createReadStream } from 'node:fs';

import { VALUE_BYTES_MAX } from '@htkv/engine';

import { decodeText, DigitDecoder, type ByteEncoding } from '../terminal/byte-encoding.ts';
import { inputFailure, usage } from '../terminal/failure.ts';
import { pathOf } from '../terminal/file-argument.ts';
import type { InputStream, Io } from '../terminal/io.ts';

export interface ValueForm {
  readonly encoding: ByteEncoding;
  /** Whether the argument is the value itself, even if it is `-` or begins with `@`. */
  readonly isLiteral: boolean;
}

/**
 * The value for an argument: `-` is all of `stdin`, `@FILE` the content of a file, anything else the argument itself,
 * each in the encoding. Throws `CLI_USAGE` or `CLI_INPUT`. Owned by the caller.
 */
export async function readValue(
  argument: string,
  form: ValueForm,
  { stdin, env }: Pick<Io, 'stdin' | 'env'>,
): Promise<Uint8Array> {
  if (!form.isLiteral && argument === '-') {
    return collect(stdin, form.encoding, 'cannot read the value from standard input');
  }
  if (!form.isLiteral && argument.startsWith('@')) {
    const path = argument.slice(1);
    if (path === '') throw usage('a file name is required after @; use --literal to store @ itself');
    const failure = 'cannot read the file named after @; use --literal to store a value that begins with @';
    return collect(createReadStream(pathOf(path, env)), form.encoding, failure);
  }
  return decodeText(argument, form.encoding, 'VALUE');
}

async function collect(stream: InputStream, encoding: ByteEncoding, failure: string): Promise<Uint8Array> {
  const decoder = encoding === 'utf8' ? undefined : new DigitDecoder(encoding, 'VALUE');
  const pieces: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of readable(stream, failure)) {
    const piece = decoder === undefined ? chunk : decoder.push(latin1(chunk));
    bytes += piece.length;
    if (bytes > VALUE_BYTES_MAX) throw usage(`the value exceeds the limit of ${VALUE_BYTES_MAX} bytes`);
    pieces.push(piece);
  }
  if (decoder !== undefined) pieces.push(decoder.end());
  return Buffer.concat(pieces);
}

/** The chunks of `stream`. Read errors are wrapped, to distinguish them from errors in decoding the chunks. */
async function* readable(stream: InputStream, failure: string): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    yield* stream;
  } catch (error) {
    throw inputFailure(failure, error);
  }
}

function latin1(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
}
