/** Compresses and decompresses on other threads. Unlike the calls of `node:zlib` for whole buffers, it leaves no large garbage. */
import type { Transform } from 'node:stream';
import { finished } from 'node:stream/promises';
import { constants, createBrotliCompress, createBrotliDecompress } from 'node:zlib';

import { freeBuffer } from '../base/free-buffer.ts';

/** Its lowest quality shrinks JSON as much as DEFLATE does at level 1, in less than half the time. */
const PARAMETERS = { [constants.BROTLI_PARAM_QUALITY]: 0, [constants.BROTLI_PARAM_LGWIN]: 18 };
const CHUNK_BYTES_MAX = 2 ** 21;

export function compress(raw: Uint8Array): Promise<Uint8Array> {
  // With space for the usual result, zlib does not wait for the event loop in between.
  const chunkSize = (raw.length >>> 1) + 1024;
  return through(createBrotliCompress({ params: PARAMETERS, chunkSize }), chunkSize, raw);
}

export function decompress(payload: Uint8Array): Promise<Uint8Array> {
  const chunkSize = Math.min(CHUNK_BYTES_MAX, 8 * payload.length + 64);
  return through(createBrotliDecompress({ chunkSize }), chunkSize, payload);
}

async function through(stream: Transform, chunkSize: number, bytes: Uint8Array): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  await finished(stream.on('data', (chunk: Buffer) => chunks.push(chunk)).end(bytes));
  const result = Buffer.concat(chunks);
  for (const buffer of new Set(chunks.map((chunk) => chunk.buffer))) {
    // A buffer of another size is not the stream's own: small chunks lie in Node's pool.
    if (buffer.byteLength === chunkSize) freeBuffer(new Uint8Array(buffer));
  }
  return result;
}
