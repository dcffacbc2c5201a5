/** Reads a whole checkpoint file for tools that show it: header, blocks of cells and segments. */
import { corrupt, wrapFailure } from '../base/failure.ts';
import { finished } from '../base/steps.ts';
import { readCheckpointBlocks, readCheckpointSegments } from '../checkpoint/checkpoint-validator.ts';
import {
  CHECKPOINT_BLOCK_CELLS,
  CHECKPOINT_HEADER_BYTES,
  decodeCheckpointHeader,
  type CheckpointHeader,
  type CheckpointSegment,
} from '../format/checkpoint.ts';
import { requireValid } from '../format/file-header.ts';
import { storeFileName } from '../format/file-names.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { CheckedFile } from '../segment/checked-file.ts';

/** An invalid part. */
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
  /** Empty if they do not match their checksum. */
  readonly segments: readonly CheckpointSegment[];
  readonly damages: readonly CheckpointDamage[];
}

/** Reads a whole checkpoint. Throws `STORAGE_CORRUPT` if its header is invalid, or `STORAGE_IO`. */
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
