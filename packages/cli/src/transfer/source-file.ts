/** The bytes of a file to import, or of standard input, and how many of them were read. */
import { createReadStream, statSync } from 'node:fs';

import { CodedError } from '@htkv/engine';

import { inputFailure } from '../terminal/failure.ts';
import { untilAborted } from '../terminal/interruption.ts';
import type { InputStream } from '../terminal/io.ts';

export interface SourceFile {
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Size of the file, and how much of it was read, for the progress. */
  readonly totalBytes: number | undefined;
  readonly doneBytes: () => number;
}

/** Opens `path`, or `stdin` without one. Throws `CLI_INPUT`. */
export function openSourceFile(
  path: string | undefined,
  stdin: InputStream,
  signal: AbortSignal,
): SourceFile {
  const totalBytes = path === undefined ? undefined : sizeOf(path);
  let doneBytes = 0;
  const chunks = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
    try {
      for await (const chunk of untilAborted(path === undefined ? stdin : createReadStream(path), signal)) {
        doneBytes += chunk.length;
        yield chunk;
      }
    } catch (error) {
      if (error instanceof CodedError) throw error;
      throw inputFailure(`cannot read ${path === undefined ? 'standard input' : `the file ${path}`}`, error);
    }
  };
  return { chunks: chunks(), totalBytes, doneBytes: () => doneBytes };
}

/** Throws `CLI_INPUT`, before a store is opened. */
function sizeOf(path: string): number | undefined {
  try {
    const status = statSync(path);
    return status.isFile() ? status.size : undefined;
  } catch (error) {
    throw inputFailure(`cannot read the file ${path}`, error);
  }
}
