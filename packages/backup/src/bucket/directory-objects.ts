/** A directory as an object store. An object appears by a rename, after it was synced, so it is whole or absent. */
import { mkdir, open, readdir, rename, rm, stat, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { nodeEnvironment } from '@htkv/engine';
import { retriedAsync, syncDirectory } from '@htkv/engine/internal';
import { CodedError, errorCode } from '@htkv/state';
import type { ObjectStore } from '@htkv/tiering';

import { newToken } from '../format/names.ts';

const UNFINISHED = /\.[0-9a-f]{12}\.partial$/;
/** An unfinished file of this age was left by a crash. */
const ABANDONED_MS = 86_400_000;
const FOLDER = /^\d{13,16}-/;

export class DirectoryObjects implements ObjectStore {
  readonly location: string;

  /** Nothing here creates `directory`: a volume that is no longer mounted must not look like an empty one. */
  constructor(directory: string) {
    this.location = directory;
  }

  put(name: string, bytes: Uint8Array): Promise<void> {
    const path = join(this.location, name);
    const partial = `${path}.${newToken()}.partial`;
    return this.#coded('write', name, async () => {
      try {
        await withFile(this.#create(partial), async (file) => {
          // `writeFile` would wait for the event loop after each half MiB.
          for (let done = 0; done < bytes.length;) done += (await file.write(bytes, done)).bytesWritten;
          await file.sync();
        });
        await retriedAsync(() => rename(partial, path));
      } catch (error) {
        await retriedAsync(() => rm(partial, { force: true }));
        throw error;
      }
      await nodeEnvironment().fileSystem.syncDirectorySoon?.(dirname(path));
    });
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

  /** One line or lease at a time; other files are passed over. */
  list(after: string): Promise<(readonly [name: string, bytes: number])[]> {
    return this.#coded('list', 'the objects', async () => {
      const entries = (await readdir(this.location)).sort().filter((entry) => entry >= after.split('/')[0]!);
      for (const entry of entries) {
        const inside = FOLDER.test(entry) ? await readdir(join(this.location, entry)) : undefined;
        const names =
          inside?.map((name) => `${entry}/${name}`).sort() ?? (entry.startsWith('restoring-') ? [entry] : []);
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

  /** The first object of a line creates its folder. */
  async #create(path: string): Promise<FileHandle> {
    try {
      return await open(path, 'wx', 0o600);
    } catch (error) {
      if (errorCode(error) !== 'ENOENT' || dirname(path) === this.location) throw error;
    }
    await mkdir(dirname(path), { mode: 0o700 }).catch((error: unknown) => {
      if (errorCode(error) !== 'EEXIST') throw error;
    });
    syncDirectory(this.location);
    return open(path, 'wx', 0o600);
  }

  async #coded<Result>(action: string, what: string, call: () => Promise<Result>): Promise<Result> {
    try {
      return await call();
    } catch (cause) {
      const reason = errorCode(cause) ?? 'unknown reason';
      let code = ['EACCES', 'EPERM', 'EROFS'].includes(reason) ? 'TIERING_DENIED' : 'TIERING_UNAVAILABLE';
      if (reason === 'ENOENT' || reason === 'ENOTDIR')
        code = action === 'read' ? 'TIERING_OBJECT_MISSING' : 'TIERING_BUCKET_MISSING';
      throw new CodedError(code, `cannot ${action} ${what} in ${this.location}: ${reason}`, { cause });
    }
  }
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
