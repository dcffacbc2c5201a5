/**
 * Opens what an import reads: a file in any of the forms that are known, standard input, a directory of LevelDB or Redis, or a
 * running Redis.
 */
import { createReadStream, statSync } from 'node:fs';
import { basename } from 'node:path';

import { CodedError } from '@htkv/engine';
import {
  decoderOf,
  readEntryFile,
  readRedisParts,
  type CborCodec,
  type EntryFileOptions,
  type TransferEntry,
} from '@htkv/transfer/internal';

import { inputFailure, usage } from '../terminal/failure.ts';
import { untilAborted } from '../terminal/interruption.ts';
import type { InputStream } from '../terminal/io.ts';
import { findRedisDirectory, rdbBaseFault, type RedisDirectory } from './redis-directory.ts';

/** Names a server in place of a file. */
function isRedisUrl(text: string): boolean {
  return /^rediss?:\/\//.test(text);
}

/** A pipe gives its contents only once, also if it has a name. */
export function canReadTwice(path: string | undefined): boolean {
  if (path === undefined) return false;
  const status = isRedisUrl(path) ? undefined : statSync(path, { throwIfNoEntry: false });
  return status === undefined || status.isFile() || status.isDirectory();
}

export interface SourceOptions extends Omit<EntryFileOptions, 'decoder' | 'loadCbor'> {
  readonly charset: string | undefined;
  readonly signal: AbortSignal;
}

export interface ImportSource {
  /** The entries in the order of the file, some at a time. */
  readonly entries: AsyncIterable<readonly TransferEntry[]>;
  /** For the progress. */
  readonly totalBytes: number | undefined;
  readonly doneBytes: () => number;
}

/** Opens `path`, or `stdin` without one. Throws `CLI_INPUT` or `CLI_USAGE`. */
export async function openImportSource(
  path: string | undefined,
  stdin: InputStream,
  options: SourceOptions,
): Promise<ImportSource> {
  if (path !== undefined && isRedisUrl(path)) {
    requireNoChoice(options, 'a Redis server');
    const { redisServerEntries } = await import('./redis-server.ts');
    return { entries: redisServerEntries(path, options.notes), totalBytes: undefined, doneBytes: () => 0 };
  }
  // On Linux, this is a link to the file from which standard input is redirected.
  const file = path ?? ('fd' in stdin && stdin.fd === 0 ? '/proc/self/fd/0' : undefined);
  const redis = file === undefined ? undefined : findRedisDirectory(file);
  if (redis !== undefined) return openRedisDirectory(redis, stdin, options);
  if (path !== undefined && statSync(path, { throwIfNoEntry: false })?.isDirectory() === true) {
    const { isLevelDirectory, levelEntries } = await import('./level-entries.ts');
    if (!isLevelDirectory(path))
      throw usage(
        `${path} is a directory but not a LevelDB database or the append-only directory of Redis; name the file to import`,
      );
    requireNoChoice(options, 'a directory');
    options.notes.readAs('a LevelDB directory');
    return { entries: levelEntries(path), totalBytes: undefined, doneBytes: () => 0 };
  }
  const decoder = options.charset === undefined ? undefined : decoderOf(options.charset);
  if (options.charset !== undefined && decoder === undefined) {
    throw usage('unknown --charset; use an encoding such as utf-8, utf-16le, windows-1252 or shift_jis');
  }
  const source = openSourceFile(path, stdin, options.signal);
  const loadCbor = async (): Promise<CborCodec> => (await import('./cbor-sequence.ts')).cborCodec;
  return { ...source, entries: readEntryFile(source.chunks, { ...options, decoder, loadCbor }) };
}

function openRedisDirectory(
  directory: RedisDirectory,
  stdin: InputStream,
  options: SourceOptions,
): ImportSource {
  requireNoChoice(options, 'the files of Redis');
  const { notes, signal } = options;
  notes.readAs(`the Redis append-only files that ${directory.manifest} lists`);
  const parts = directory.parts.map((path) => ({
    name: basename(path),
    ...openSourceFile(path, stdin, signal),
  }));
  return {
    entries: readRedisParts(parts, notes, (name) => rdbBaseFault(directory, name)),
    totalBytes: parts.reduce((sum, { totalBytes = 0 }) => sum + totalBytes, 0),
    doneBytes: () => parts.reduce((sum, { doneBytes }) => sum + doneBytes(), 0),
  };
}

/** Throws `CLI_USAGE` if the options choose members of a source that has none. */
function requireNoChoice({ key, value }: SourceOptions, source: string): void {
  if ((key ?? value) !== undefined)
    throw usage(`--key and --value only apply to JSON, CSV and CBOR, not to ${source}`);
}

interface SourceFile {
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Size of the file, and how much of it was read, for the progress. */
  readonly totalBytes: number | undefined;
  readonly doneBytes: () => number;
}

/** Opens `path`, or `stdin` without one. Throws `CLI_INPUT`. */
function openSourceFile(path: string | undefined, stdin: InputStream, signal: AbortSignal): SourceFile {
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
