/** The size of the separate values that a store is opened with. No manifest or checkpoint records it. */
import { storeFileName } from '../format/file-names.ts';
import { VALUE_HEADER_BYTES } from '../format/value-header.ts';
import type { FileSystem } from '../fs/file-system.ts';

/** Keeps the time of opening independent of the number of values. */
const FILES_MEASURED_MAX = 4096;
/** Multiples of the golden ratio spread evenly without a period, which sizes that alternate could match. */
const GOLDEN_SHARE = (Math.sqrt(5) - 1) / 2;

/** Exact for up to 4,096 values, and extrapolated from as many for more. Never throws. */
export function bytesOfValues(fileSystem: FileSystem, directory: string, ids: readonly number[]): number {
  const count = Math.min(ids.length, FILES_MEASURED_MAX);
  let bytes = 0;
  for (let step = 0; step < count; step += 1) {
    const index = count === ids.length ? step : Math.floor(((step * GOLDEN_SHARE) % 1) * ids.length);
    bytes += bytesOfValue(fileSystem, fileSystem.join(directory, storeFileName('value', ids[index]!)));
  }
  return count === 0 ? 0 : Math.round(bytes * (ids.length / count));
}

function bytesOfValue(fileSystem: FileSystem, path: string): number {
  try {
    const file = fileSystem.open(path, 'read');
    try {
      return Math.max(0, file.size() - VALUE_HEADER_BYTES);
    } finally {
      file.close();
    }
  } catch {
    // It was removed as an orphan, or by a writer. Any other problem shows when the value is read.
    return 0;
  }
}
