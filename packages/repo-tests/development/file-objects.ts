/** An `ObjectStore` in a directory, which outlives the process that is killed. An object appears whole or not at all. */
import { open, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

export class FileObjects {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    const path = join(this.#directory, name);
    await writeFile(`${path}.${process.pid}.new`, bytes);
    await rename(`${path}.${process.pid}.new`, path);
  }

  replace(name: string, bytes: Uint8Array): Promise<void> {
    return this.put(name, bytes);
  }

  async read(name: string, offset: number, length: number): Promise<Uint8Array> {
    const path = join(this.#directory, name);
    const file = await open(path).catch((error: unknown) => {
      throw Object.assign(new Error(name, { cause: error }), { code: 'TIERING_OBJECT_MISSING' });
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
}
