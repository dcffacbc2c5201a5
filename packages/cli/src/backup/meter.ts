/** Shows how many bytes of a backup have passed, and ends the work there if the command is interrupted. */
import type { CommandContext } from '../context/command-context.ts';
import { progressOf } from '../context/progress.ts';
import { readableBytes } from '../print/plain-table.ts';
import { interrupted } from '../terminal/failure.ts';

/** `total` is known while a file is read, and not while it is written. Rejects with `CLI_INTERRUPTED`. */
export type OnBytes = (done: number, total: number | undefined) => Promise<void>;

export async function withMeter<Result>(
  context: CommandContext,
  signal: AbortSignal,
  work: (onBytes: OnBytes) => Promise<Result>,
): Promise<Result> {
  const progress = progressOf(context);
  try {
    return await work(async (done, total) => {
      if (signal.aborted) throw interrupted();
      await progress.at(
        done,
        total,
        total === undefined ? `${readableBytes(done)} written` : 'of the backup verified',
      );
    });
  } finally {
    await progress.end();
  }
}

export async function* metered(
  chunks: AsyncIterable<Uint8Array>,
  onBytes: OnBytes,
  total?: number,
): AsyncGenerator<Uint8Array, void, undefined> {
  let done = 0;
  for await (const chunk of chunks) {
    done += chunk.length;
    await onBytes(done, total);
    yield chunk;
  }
}
