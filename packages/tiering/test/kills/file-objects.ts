/** An object store in a directory, which outlives the process that is killed. An object appears whole or not at all. */
import { open, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import type { ObjectStore } from '@htkv/tiering';

import { tieringFailure } from '../../src/base/failure.ts';

export class FileObjects implements ObjectStore {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    const path = join(this.#directory, name);
    await writeFile(`${path}.new`, bytes);
    await rename(`${path}.new`, path);
  }

  async read(name: string, offset: number, length: number): Promise<Uint8Array> {
    const path = join(this.#directory, name);
    const file = await open(path).catch((error: unknown) => {
      throw tieringFailure('TIERING_OBJECT_MISSING', name, error);
    });
    try {
      const { buffer, bytesRead } = await file.read(new Uint8Array(length), 0, length, offset);
      return buffer.subarray(0, bytesRead);
    } finally {
      await file.close();
    }
  }

  async remove(name: string): Promise<void> {
    await rm(join(this.#directory, name), { force: true });
  }

  close(): void {}

  /** The whole object. */
  whole(name: string): Promise<Uint8Array> {
    return readFile(join(this.#directory, name));
  }
}
