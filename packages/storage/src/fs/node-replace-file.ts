/** Writes a file outside a store so that its name always refers to complete contents. */
import { open, rm } from 'node:fs/promises';
import { dirname } from 'node:path';

import { syncDirectoryInBackground } from './node-files.ts';
import { retriedAsync } from './retry.ts';

type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

/** The part of Node's class that is used here. Published types must compile without those of Node. */
interface FileHandle {
  write(bytes: Uint8Array, offset: number): Promise<{ bytesWritten: number }>;
  sync(): Promise<void>;
}

/** Writes the new file `partial`, lets `rename` give it its name in the same directory, and syncs that. A failure removes `partial`. */
export async function replaceFile(
  partial: string,
  chunks: Chunks,
  rename: () => Promise<void>,
): Promise<void> {
  const file = await open(partial, 'wx', 0o600);
  try {
    try {
      await writeAndSync(file, chunks);
    } finally {
      await file.close();
    }
    await rename();
  } catch (error) {
    await retriedAsync(() => rm(partial, { force: true })).catch(() => undefined);
    throw error;
  }
  await syncDirectoryInBackground(dirname(partial));
}

export async function writeAndSync(file: FileHandle, chunks: Chunks): Promise<void> {
  for await (const chunk of chunks) {
    // `writeFile` would wait for the event loop after each half MiB.
    for (let done = 0; done < chunk.length;) done += (await file.write(chunk, done)).bytesWritten;
  }
  await file.sync();
}
