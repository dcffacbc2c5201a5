/**
 * The lost values of an export. A service may have removed the file of a value that it has replaced, so the first time that
 * a file is missing, the store is opened again. If the export meets that file again, the store needs it, and its value is lost.
 */
import { LostValues } from '@htkv/tiering/internal';

import { isFileGone } from '../context/open-store.ts';

export class ExportLosses extends LostValues {
  readonly #missingPaths = new Set<unknown>();
  readonly #keys = new Set<string>();

  override isLoss(error: unknown): boolean {
    if (!isFileGone(error)) return super.isLoss(error);
    const { path } = error.details;
    const wasMissing = this.#missingPaths.has(path);
    this.#missingPaths.add(path);
    return wasMissing;
  }

  /** After another opening, the export repeats the keys since the last written entry. */
  override add(key: Uint8Array, cause: Error): void {
    const name = Buffer.from(key).toString('latin1');
    if (this.#keys.has(name)) return;
    this.#keys.add(name);
    super.add(key, cause);
  }
}
