/**
 * The files of snapshots: in one folder, which no name can escape. A file is written under a temporary name,
 * synced, and renamed when it is complete, so the one that had the name before is there until then.
 *
 * Names that differ only in case are different files, also on Windows and macOS: there, the later one is stored with a suffix.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { link, mkdir, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';

import { replaceFile, retriedAsync } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';

import { noSnapshotDir, saveFailed, snapshotNotFound } from '../base/failure.ts';

export const NAME_CHARACTERS_MAX = 200;
const UNFINISHED = '.unfinished';
const UNFINISHED_NAME = /\.[\da-f-]{36}\.unfinished$/;
/** No name that a caller gives has a tilde. */
const CASE_SUFFIX = /~[\da-f]{8}$/;
const ABANDONED_MS = 3_600_000;

/** Windows opens a device by these names, in every folder. */
const DEVICE = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;

export class SnapshotFiles {
  readonly #directory: string | undefined;
  /** The last rename. They take turns, because each decides by the names that are taken. */
  #renamed: Promise<unknown> = Promise.resolve();

  constructor(directory: string | undefined) {
    this.#directory = directory;
  }

  /**
   * Throws `NAMESPACES_NO_SNAPSHOT_DIR`, and a `TypeError` or `RangeError` for anything but a plain file
   * name.
   */
  pathOf(name: string): string {
    checkFileName(name);
    return join(this.#required, name);
  }

  /** Rejects with `NAMESPACES_SAVE_FAILED`; then a file that had the name before is as it was. */
  async write(name: string, chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<void> {
    const path = this.pathOf(name);
    const unfinished = `${path}.${crypto.randomUUID()}${UNFINISHED}`;
    try {
      await mkdir(this.#required, { recursive: true, mode: 0o700 });
      await replaceFile(unfinished, chunks, () => {
        const renamed = this.#renamed.then(() =>
          retriedAsync(async () => rename(unfinished, await this.#storedPathOf(name))),
        );
        this.#renamed = renamed.catch(() => undefined);
        return renamed;
      });
    } catch (error) {
      throw saveFailed(path, error);
    }
  }

  /** Keeps the file `name`, if there is one, under the name `target` too, unless that exists. */
  async copyOnce(name: string, target: string): Promise<void> {
    const [from, to] = [await this.#storedPathOf(name), await this.#storedPathOf(target)];
    // Files are replaced and never changed, so a link is a copy.
    if (existsSync(from) && !existsSync(to))
      await link(from, to).catch(() => this.write(target, this.read(name)));
  }

  /** Rejects with `NAMESPACES_SNAPSHOT_NOT_FOUND`. */
  async *read(name: string): AsyncGenerator<Uint8Array, void, undefined> {
    const path = this.pathOf(name);
    try {
      const file = await retriedAsync(async () => open(await this.#storedPathOf(name)));
      for await (const chunk of file.createReadStream()) yield chunk as Uint8Array;
    } catch (error) {
      throw ['ENOENT', 'EISDIR', 'ENOTDIR'].includes(errorCode(error) ?? '')
        ? snapshotNotFound(path, error)
        : error;
    }
  }

  /**
   * Removes the unfinished files of saves whose process ended. The folder may be shared, so it removes only
   * files that no save has touched for an hour.
   */
  async removeAbandoned(now: number): Promise<void> {
    if (this.#directory === undefined) return;
    // These files only waste space, so errors are ignored.
    const names = await readdir(this.#directory).catch(() => []);
    for (const name of names.filter((each) => UNFINISHED_NAME.test(each))) {
      const path = join(this.#directory, name);
      await stat(path)
        .then(({ mtimeMs }) => (now - mtimeMs > ABANDONED_MS ? rm(path) : undefined))
        .catch(() => undefined);
    }
  }

  /** Removes the oldest files whose names match, by their names, until `count` are left; 0 keeps all. Resolves with their names. */
  async keepNewest(matches: (name: string) => boolean | Promise<boolean>, count: number): Promise<string[]> {
    if (count === 0) return [];
    const names: string[] = [];
    for (const name of await readdir(this.#required))
      if (await matches(name.replace(CASE_SUFFIX, ''))) names.push(name);
    const oldest = names.toSorted().slice(0, -count);
    for (const name of oldest) await retriedAsync(() => rm(join(this.#required, name), { force: true }));
    return oldest.map((name) => name.replace(CASE_SUFFIX, ''));
  }

  /** With the suffix if such a file exists, or if the plain path leads to the file of another name. */
  async #storedPathOf(name: string): Promise<string> {
    const path = this.pathOf(name);
    const suffixed = `${path}~${createHash('sha256').update(name).digest('hex').slice(0, 8)}`;
    if (existsSync(suffixed)) return suffixed;
    if (!existsSync(path)) return path;
    // A folder that may not be listed still serves its files.
    const names = await readdir(this.#required).catch((): string[] => []);
    const isTaken = !names.includes(name) && names.some((each) => each.toLowerCase() === name.toLowerCase());
    return isTaken ? suffixed : path;
  }

  get #required(): string {
    if (this.#directory === undefined) throw noSnapshotDir();
    return this.#directory;
  }
}

/** A plain file name on every system: no folders, no devices, nothing hidden. */
export function checkFileName(name: unknown): asserts name is string {
  if (typeof name !== 'string') {
    throw new ArgumentTypeError(`the file name must be a string, received ${typeof name}`);
  }
  const isPlain = /^[\w=][\w .@+,=-]*$/.test(name) && !/[ .]$/.test(name) && !DEVICE.test(name);
  if (isPlain && name.length <= NAME_CHARACTERS_MAX) return;
  throw new ArgumentRangeError(
    `the file name must be at most ${NAME_CHARACTERS_MAX} characters long and contain only letters, ` +
      `digits and "_.-@+,=", received ${JSON.stringify(name.slice(0, 60))}`,
  );
}
