/**
 * The append-only directory of Redis 7 and later, and of Valkey. Its manifest lists a base file, which is the state at the last
 * rewrite, and the files with the commands since. No part is the whole.
 */
import { Buffer } from 'node:buffer';

import { EntryFault, MalformedFile, malformedInput } from '../base/entry-fault.ts';
import { HeapLimits } from '../base/heap-limits.ts';
import type { ImportNotes } from '../base/import-notes.ts';
import type { TransferEntry } from '../base/transfer-entry.ts';
import { fileBytesOf } from './file-bytes.ts';
import { located } from '../parser/entry-parser.ts';
import { RedisEntries, wordsOf } from '../dumps/redis-entries.ts';
import { RedisTexts } from '../dumps/redis-texts.ts';

export interface RedisPart {
  readonly name: string;
  readonly chunks: AsyncIterable<Uint8Array>;
}

/** Has a line that lists a part. */
export const REDIS_MANIFEST: RegExp = /^\s*(?:#.*[\r\n]\s*)*file .+ seq \d+ type [bih]\b/;
/** The name and the version, in nine bytes. */
export const RDB_START: RegExp = /^(?:REDIS\d{4}|VALKEY\d{3})/;

const RDB_START_BYTES = 9;
const [RDB_AUXILIARY, RDB_END] = [0xfa, 0xff];

/** The names of the files that a server would load, in its order. Throws {@link MalformedFile}. */
export function partsOfManifest(manifest: string): string[] {
  const parts: Record<string, string[]> = { b: [], i: [], h: [] };
  const lines = Buffer.from(manifest)
    .toString('latin1')
    .split(/\r\n?|\n/);
  for (const [index, line] of lines.entries()) {
    located(
      () => `line ${index + 1} of the manifest`,
      () => {
        const words = wordsOf(line).map(String);
        if (words.length === 0) return;
        const field = (name: string): string =>
          words.find((_, at) => at % 2 === 1 && words[at - 1] === name) ?? '';
        const [name, type] = [field('file'), field('type')];
        if (!/^[^/\\\0]+$/.test(name) || !Object.hasOwn(parts, type))
          throw new EntryFault(
            'it does not list a file of the directory',
            'check the manifest with redis-check-aof',
          );
        parts[type]!.push(name);
      },
    );
  }
  // The files of type `h` are from before the last rewrite.
  return [...parts['b']!, ...parts['i']!];
}

/** The entries after all commands of `parts`. Throws {@link MalformedFile}; `rdbFault` makes the one for a part in the RDB format that has keys. */
export async function* readRedisParts(
  parts: readonly RedisPart[],
  notes: ImportNotes,
  rdbFault: (name: string) => Promise<Error>,
): AsyncGenerator<readonly TransferEntry[], void, undefined> {
  const limits = new HeapLimits();
  const texts = new RedisTexts(notes, limits);
  for (const { name, chunks: raw } of parts) {
    const { sample, chunks } = await fileBytesOf(raw, undefined, notes.optionNames);
    const isRdb = RDB_START.test(Buffer.from(sample.subarray(0, RDB_START_BYTES)).toString('latin1'));
    if (isRdb && !isEmptyRdb(sample)) throw await rdbFault(name);
    // A server's first base is an empty RDB file.
    if (isRdb) continue;
    const commands = new RedisEntries(notes, limits, texts);
    try {
      for await (const chunk of chunks) commands.push(chunk);
      commands.finish();
    } catch (error) {
      throw error instanceof MalformedFile ? malformedInput(name, error.message) : error;
    }
  }
  yield [...texts.entries()];
}

/** Whether the file has only auxiliary fields and its checksum. They are pairs of short strings and small integers. */
function isEmptyRdb(bytes: Uint8Array): boolean {
  let offset = RDB_START_BYTES;
  while (bytes[offset] === RDB_AUXILIARY) {
    offset += 1;
    for (let strings = 0; strings < 2; strings += 1) {
      const first = bytes[offset] ?? RDB_END;
      if (first < 0x40) offset += 1 + first;
      else if (first >= 0xc0 && first <= 0xc2) offset += 1 + (1 << (first - 0xc0));
      else return false;
    }
  }
  return bytes[offset] === RDB_END && bytes.length === offset + 9;
}
