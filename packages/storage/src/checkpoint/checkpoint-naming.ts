/**
 * Has a manifest name a checkpoint whose files are durable. Until that manifest is durable, the checkpoint that it
 * replaces stays in use.
 */
import { Field } from '../threads/store-fields.ts';
import type { LogPosition } from '../format/checkpoint.ts';
import { storeFileName } from '../format/file-names.ts';
import { orderFileId } from '../format/order.ts';
import { removeSoon } from '../fs/checked-io.ts';
import type { StoreParts } from '../store-parts.ts';

/** What naming a checkpoint needs of the store. */
export interface NamingOwner {
  /** Runs a step while holding the writer lock. */
  withLock<Result>(step: () => Result): Result;
  /** Makes the log durable. Throws what committing throws, after handling the failure. */
  commit(): void;
  /** Publishes a manifest that names the checkpoint, and handles its failure. */
  publish(clean: boolean): void;
  /** As {@link publish}, but resolves when the manifest is durable; the caller holds the writer lock. */
  publishSoon(): Promise<void>;
}

export class CheckpointNaming {
  readonly #parts: StoreParts;
  readonly #owner: NamingOwner;
  /** The checkpoint that this one replaces; 0 for none. */
  #replaced = 0;

  constructor(parts: StoreParts, owner: NamingOwner) {
    this.#parts = parts;
    this.#owner = owner;
  }

  /** Publishes a manifest, and removes the previous checkpoint. `clean` marks the end of the log. */
  publish(checkpointId: number, end: LogPosition, clean: boolean): void {
    this.#owner.withLock(() => {
      this.#stage(checkpointId, end);
      this.#owner.publish(clean);
      this.removeReplaced();
    });
  }

  /** As {@link publish}, but {@link removeReplaced} is left to the caller, after the result has resolved. */
  publishSoon(checkpointId: number, end: LogPosition): Promise<void> {
    return this.#owner.withLock(() => {
      this.#stage(checkpointId, end);
      return this.#owner.publishSoon();
    });
  }

  /** Removes the previous checkpoint, which no manifest names any more. */
  removeReplaced(): void {
    if (this.#replaced === 0) return;
    const { fileSystem, identity } = this.#parts;
    for (const id of [this.#replaced, orderFileId(this.#replaced)]) {
      removeSoon(fileSystem, fileSystem.join(identity.directory, storeFileName('checkpoint', id)));
    }
  }

  #stage(checkpointId: number, end: LogPosition): void {
    const { block } = this.#parts.control;
    const named = block.get(Field.checkpointId);
    // On a retry, after a manifest failed because the device was full, the field already has the new id.
    if (named !== checkpointId) this.#replaced = named;
    this.#owner.commit();
    block.stage(Field.checkpointId, checkpointId);
    block.stage(Field.checkpointEndSegment, end.segmentId);
    block.stage(Field.checkpointEndBytes, end.bytes);
    block.publish();
  }
}
