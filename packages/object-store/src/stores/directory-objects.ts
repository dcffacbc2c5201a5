/** A directory as an object store. An object appears by a rename, after it was synced, so it is whole or absent. */
import { randomBytes } from 'node:crypto';
import { existsSync, lstatSync } from 'node:fs';
import { mkdir, open, readdir, rename, rm, stat, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isDenied, replaceFile, retriedAsync, syncDirectory } from '@htkv/engine/internal';
import { CodedError, errorCode } from '@htkv/state';
import { reasonOf } from '@htkv/store/internal';

import type { ObjectStore } from '../base/object-store.ts';

const UNFINISHED = /\.[0-9a-f]{12}\.partial$/;
/** An unfinished file of this age was left by a crash. */
const ABANDONED_MS = 86_400_000;
const FOLDER = /^\d{13,16}-/;
const LOOSE = /^(?:restoring|shipping)-/;

export class DirectoryObjects implements ObjectStore {
  readonly location: string;

  /** Nothing here creates `directory`: a volume that is no longer mounted must not look like an empty one. */
  constructor(directory: string) {
    this.location = directory;
  }

  put(name: string, bytes: Uint8Array): Promise<void> {
    const path = join(this.location, name);
    const partial = `${path}.${randomBytes(6).toString('hex')}.partial`;
    const write = (): Promise<void> =>
      replaceFile(partial, [bytes], () => retriedAsync(() => rename(partial, path)));
    return this.#coded('write', name, () =>
      write().catch(async (error: unknown) => {
        if (errorCode(error) !== 'ENOENT' || dirname(path) === this.location) throw error;
        await this.#makeFolder(dirname(path));
        await write();
      }),
    );
  }

  replace(name: string, bytes: Uint8Array): Promise<void> {
    return this.put(name, bytes);
  }

  read(name: string, offset: number, length: number): Promise<Uint8Array> {
    return this.#coded('read', name, () =>
      withFile(
        retriedAsync(() => open(join(this.location, name), 'r')),
        async (file) => {
          const bytes = new Uint8Array(length);
          for (let done = 0; ;) {
            const { bytesRead } = await file.read(bytes, done, length - done, offset + done);
            done += bytesRead;
            if (bytesRead === 0 || done === length) return bytes.subarray(0, done);
          }
        },
      ),
    );
  }

  remove(name: string): Promise<void> {
    return this.#coded('remove', name, () =>
      retriedAsync(() => rm(join(this.location, name), { force: true })),
    );
  }

  /** One line, lease or claim at a time; other files are passed over. */
  list(after: string): Promise<(readonly [name: string, bytes: number])[]> {
    return this.#coded('list', 'the objects', async () => {
      const entries = (await readdir(this.location)).sort().filter((entry) => entry >= after.split('/')[0]!);
      for (const entry of entries) {
        const inside = FOLDER.test(entry) ? await namesIn(join(this.location, entry)) : undefined;
        const names = inside?.map((name) => `${entry}/${name}`).sort() ?? (LOOSE.test(entry) ? [entry] : []);
        const found = await Promise.all(
          names.filter((name) => name > after).map((name) => this.#sized(name)),
        );
        const page = found.filter((each) => each !== undefined);
        if (page.length > 0) return page;
      }
      return [];
    });
  }

  close(): void {}

  /** Undefined if the file is unfinished, or was removed meanwhile. */
  async #sized(name: string): Promise<readonly [name: string, bytes: number] | undefined> {
    const path = join(this.location, name);
    try {
      const { size, mtimeMs } = await stat(path);
      if (!UNFINISHED.test(name)) return [name, size];
      // A reader may not have the right to remove it.
      if (Date.now() - mtimeMs > ABANDONED_MS) await rm(path).catch(() => undefined);
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
    }
    return undefined;
  }

  async #makeFolder(path: string): Promise<void> {
    await mkdir(path, { mode: 0o700 }).catch((error: unknown) => {
      if (errorCode(error) !== 'EEXIST') throw error;
    });
    syncDirectory(this.location);
  }

  async #coded<Result>(action: string, what: string, call: () => Promise<Result>): Promise<Result> {
    try {
      return await call();
    } catch (cause) {
      let reason = reasonOf(cause);
      let code = isDenied(cause) ? 'TIERING_DENIED' : 'TIERING_UNAVAILABLE';
      if (reason === 'ENOENT' || reason === 'ENOTDIR') {
        code = action === 'read' ? 'TIERING_OBJECT_MISSING' : 'TIERING_BUCKET_MISSING';
        reason = `there is no such ${action === 'read' ? 'file' : 'directory'} (${reason})`;
      }
      throw new CodedError(code, `cannot ${action} ${what} in ${this.location}: ${reason}`, { cause });
    }
  }
}

/** None if `folder` is a file, or was removed since it was listed. */
function namesIn(folder: string): Promise<string[]> {
  return readdir(folder).catch((error: unknown) => {
    const isGone =
      errorCode(error) === 'ENOENT' && lstatSync(folder, { throwIfNoEntry: false }) === undefined;
    if (errorCode(error) === 'ENOTDIR' || (isGone && existsSync(dirname(folder)))) return [];
    throw error;
  });
}

async function withFile<Result>(
  opening: Promise<FileHandle>,
  use: (file: FileHandle) => Promise<Result>,
): Promise<Result> {
  const file = await opening;
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}
