/** Finds the append-only directory of Redis that a path is, or is a part of, so that a part is never imported as the whole. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';

import { MalformedFile, partsOfManifest, REDIS_MANIFEST } from '@htkv/transfer/internal';

import { inputFailure, usage } from '../terminal/failure.ts';

export interface RedisDirectory {
  readonly manifest: string;
  /** Paths, in the order in which a server loads them. */
  readonly parts: readonly string[];
}

const MANIFEST = '.manifest';
const MANIFEST_BYTES_MAX = 2 ** 20;
/** Matches the rest of a part's name too, such as `.gz` or ` (copy)`. */
const PART = /\.\d+\.(?:incr|base)\b.*\.(?:aof|rdb)\b.*$/s;

/** Undefined for any other file or directory. Throws `CLI_INPUT` or `CLI_USAGE`. */
export function findRedisDirectory(given: string): RedisDirectory | undefined {
  let real: string;
  try {
    real = realpathSync(given);
    if (statSync(real).isDirectory()) return inDirectory(real);
  } catch (error) {
    // Such as a pipe, or a missing file, which its reader reports.
    if ((error as NodeJS.ErrnoException).syscall !== undefined) return undefined;
    throw error;
  }
  // Either a link or its target may be in the directory.
  const paths = [resolve(given), real];
  for (const path of paths) {
    // The single file of an earlier version keeps its name when it becomes the base.
    const found = read(path.endsWith(MANIFEST) ? path : manifestOf(path));
    if (found !== undefined && [found.manifest, ...found.parts].includes(path)) return found;
  }
  const part = paths.find((path) => PART.test(basename(path)));
  if (part === undefined) return undefined;
  throw new MalformedFile(
    `${part} is only a part of a Redis append-only directory, and ` +
      (read(manifestOf(part)) === undefined
        ? 'its manifest is not beside it; import the whole directory, or redis://HOST:PORT'
        : `its manifest does not list it; import ${manifestOf(part)}`),
  );
}

/** The error for a directory whose base has keys in the RDB format. */
export async function rdbBaseFault({ manifest }: RedisDirectory, base: string): Promise<Error> {
  const { shellWord } = await import('@htkv/backup/internal');
  const directory = dirname(manifest);
  const [parent, folder, name] = [dirname(directory), basename(directory), basename(manifest, MANIFEST)].map(
    shellWord,
  );
  return new MalformedFile(
    `cannot import the Redis append-only directory ${directory}, because its base ${base} is an RDB file; ` +
      'import redis://HOST:PORT from the running server. If it has stopped, start one with ' +
      `\`redis-server --bind 127.0.0.1 --port 6390 --save '' --appendonly yes --dir ${parent} --appenddirname ${folder} --appendfilename ${name}\`, ` +
      'and import redis://127.0.0.1:6390',
  );
}

function manifestOf(part: string): string {
  return join(dirname(part), basename(part).replace(PART, '') + MANIFEST);
}

function inDirectory(directory: string): RedisDirectory | undefined {
  // A server writes the next manifest under a temporary name.
  const names = readdirSync(directory).filter((name) => name.endsWith(MANIFEST) && !name.startsWith('temp-'));
  const found = names.flatMap((name) => read(join(directory, name)) ?? []);
  if (found.length > 1)
    throw usage(`${directory} has the files of several Redis servers; name the manifest to import`);
  return found[0];
}

function read(manifest: string): RedisDirectory | undefined {
  if (!existsSync(manifest)) return undefined;
  let bytes: Buffer;
  try {
    const status = statSync(manifest);
    if (!status.isFile() || status.size > MANIFEST_BYTES_MAX) return undefined;
    bytes = readFileSync(manifest);
  } catch (error) {
    throw inputFailure(`cannot read the file ${manifest}`, error);
  }
  // Editors may add a byte-order mark.
  const text = bytes.toString().replace(/^\uFEFF/, '');
  if (!REDIS_MANIFEST.test(text)) return undefined;
  return { manifest, parts: partsOfManifest(text).map((name) => join(dirname(manifest), name)) };
}
