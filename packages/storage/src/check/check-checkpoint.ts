/**
 * Checks a checkpoint by its checksums: header, blocks of cells, and segments. Damage affects no key, since
 * the log is complete without it, but the next open has to read the whole log.
 */
import {
  readCheckpointBlocks,
  readCheckpointHeader,
  readCheckpointSegments,
} from '../checkpoint/checkpoint-validator.ts';
import { CHECKPOINT_HEADER_BYTES } from '../format/checkpoint.ts';
import { pathOf } from '../fs/checked-io.ts';
import { CheckedFile, type CheckContext } from '../segment/checked-file.ts';

/** Yields the number of bytes checked. */
export function* checkCheckpoint(
  context: CheckContext,
  checkpointId: number,
): Generator<number, void, undefined> {
  const file = CheckedFile.open(
    context.fileSystem,
    pathOf(context, 'checkpoint', checkpointId),
    context.found,
  );
  if (file === undefined) return;
  try {
    const header = readCheckpointHeader(file, checkpointId, context.storeId);
    if (header === undefined) return;
    yield CHECKPOINT_HEADER_BYTES;
    yield* readCheckpointBlocks(file, header);
    yield* readCheckpointSegments(file, header);
  } finally {
    file.close();
  }
}
