/** What the ordered index and its files (`checkpoint/order-save.ts`) need of each other. */
import type { VisitLeaf } from './key-tree/key-lister.ts';
import type { SavedOrder } from './order-loader.ts';
import type { OrderProgress } from './order-progress.ts';

export interface OrderStorage {
  /** Opens the index saved with a checkpoint, without reading it yet. */
  open(checkpointId: number): SavedOrder;
  /**
   * Creates a spill file; undefined if the store writes no files. Throws `STORAGE_NO_SPACE` and `STORAGE_IO`.
   */
  beginSpill(index: SavableOrder): Spill | undefined;
  removeSpill(checkpointId: number): void;
}

/** Both calls need the writer lock, and neither needs memory for nodes. */
export interface SavableOrder {
  /** Whether it may lack keys whose records are damaged. Then no later opening may use its file. */
  readonly hasOmitted?: boolean;
  /** How far the index has followed the log, for a save that begins; undefined if it was not built. */
  beginSave(): OrderProgress | undefined;
  /**
   * Visits the leaves with the keys after `after` of one of the sets that are saved: the live keys, the deleted ones, and
   * then the same for system keys. Returns whether all were visited; undefined if the index was lost or built again
   * since {@link beginSave} returned `begun`.
   */
  visitLeaves(
    begun: OrderProgress,
    set: number,
    after: Uint8Array | undefined,
    visit: VisitLeaf,
  ): boolean | undefined;
}

/** A file that the index is being spilled to; see `order-overflow.ts`. */
export interface Spill {
  /** The id under which the file is opened, as if it were beside that checkpoint. */
  readonly checkpointId: number;
  /** Whether the file has all keys. */
  readonly isComplete: boolean;
  /** Writes some keys; true at the end. Throws `STORAGE_NO_SPACE` and `STORAGE_IO`. */
  step(): boolean;
  close(): void;
  remove(): void;
}
