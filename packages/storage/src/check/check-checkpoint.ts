/**
 * Checks the saved indexes by their checksums: a checkpoint, and the ordered index beside it. Damage affects no key, since
 * the log is complete without them, but the next open has to read the whole log.
 */
import { CodedError } from '@htkv/base';

import { corrupt, isShortage, wrapFailure } from '../base/failure.ts';
import { finished } from '../base/steps.ts';
import {
  readCheckpointBlocks,
  readCheckpointHeader,
  readCheckpointSegments,
} from '../checkpoint/checkpoint-validator.ts';
import {
  CHECKPOINT_BLOCK_CELLS,
  CHECKPOINT_HEADER_BYTES,
  decodeCheckpointHeader,
  type CheckpointHeader,
  type CheckpointSegment,
} from '../format/checkpoint.ts';
import { requireValid } from '../format/file-header.ts';
import { storeFileName } from '../format/file-names.ts';
import { pathOf } from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import type { OrderReader } from '../index/ordered/order-reader.ts';
import { CheckedFile, damageOf, type CheckContext, type Damage } from '../segment/checked-file.ts';

/** Checks a checkpoint file. Yields the number of bytes checked. */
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

/** Checks the file of the ordered index. Yields the number of bytes checked. */
export function* checkSavedOrder(
  reader: OrderReader,
  found: (damage: Damage) => void,
): Generator<number, void, undefined> {
  try {
    for (const [index, { bytes }] of reader.blocks.entries()) {
      reader.read(index, () => true);
      yield bytes;
    }
  } catch (error) {
    if (!(error instanceof CodedError) || isShortage(error)) throw error;
    found(damageOf(error, reader.path));
  } finally {
    reader.close();
  }
}

/** An invalid part of a checkpoint file. */
export interface CheckpointDamage {
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
}

export interface CheckpointReading {
  readonly path: string;
  readonly bytes: number;
  readonly header: CheckpointHeader;
  readonly blocks: number;
  /** The segment list; empty if its checksum is invalid. */
  readonly segments: readonly CheckpointSegment[];
  readonly damages: readonly CheckpointDamage[];
}

/**
 * Reads a whole checkpoint file for inspection: its header, cell blocks and segment list. Throws
 * `STORAGE_CORRUPT` if the header is invalid, or `STORAGE_IO`.
 */
export function readCheckpoint(
  fileSystem: FileSystem,
  directory: string,
  checkpointId: number,
): CheckpointReading {
  const path = fileSystem.join(directory, storeFileName('checkpoint', checkpointId));
  try {
    const file = fileSystem.open(path, 'read');
    try {
      const bytes = file.size();
      const start = new Uint8Array(CHECKPOINT_HEADER_BYTES);
      const { header } = requireValid(
        path,
        decodeCheckpointHeader(start.subarray(0, file.read(start, 0)), bytes),
      );
      if (header.checkpointId !== checkpointId) {
        throw corrupt(path, 0, `checkpoint ${checkpointId}`, `checkpoint ${header.checkpointId}`);
      }
      const damages: CheckpointDamage[] = [];
      const checked = new CheckedFile(file, ({ offset, expected, actual }) => {
        damages.push({ offset, expected, actual });
      });
      finished(readCheckpointBlocks(checked, header));
      const segments = finished(readCheckpointSegments(checked, header)) ?? [];
      const blocks = Math.ceil(header.cellCount / CHECKPOINT_BLOCK_CELLS);
      return { path, bytes, header, blocks, segments, damages };
    } finally {
      file.close();
    }
  } catch (error) {
    throw wrapFailure(path, 'read', error);
  }
}
