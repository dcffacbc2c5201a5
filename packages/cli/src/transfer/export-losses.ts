/**
 * The lost values of an export. A service may have removed the file of a value that it has replaced, so the first time that
 * a file is missing, the store is opened again. If the export meets that file again, the store needs it, and its value is lost.
 */
import type { CodedError } from '@htkv/engine';
import { LostValues } from '@htkv/tiering/internal';

import { isFileGone } from '../context/open-store.ts';

export class ExportLosses extends LostValues {
  readonly #missingPaths = new Set<unknown>();
  #lastKey: Uint8Array | undefined;

  override isLoss(error: unknown): boolean {
    if (!isFileGone(error)) return super.isLoss(error);
    const { path } = (error as CodedError).details;
    const wasMissing = this.#missingPaths.has(path);
    this.#missingPaths.add(path);
    return wasMissing;
  }

  /** Keys come in ascending order, but after another opening the export repeats those since the last written entry. */
  override add(key: Uint8Array, cause: Error): void {
    if (this.#lastKey !== undefined && Buffer.compare(key, this.#lastKey) <= 0) return;
    this.#lastKey = key;
    super.add(key, cause);
  }
}
