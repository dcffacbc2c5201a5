/**
 * Has a manifest name a checkpoint whose files are durable. Until that manifest is durable, the checkpoint that it
 * replaces stays in use.
 */
import type { LogPosition } from '../format/checkpoint.ts';
import { storeFileName } from '../format/file-names.ts';
import { orderFileId } from '../format/order.ts';
import { removeSoon } from '../fs/checked-io.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field } from '../threads/store-fields.ts';

export class CheckpointNaming {
  readonly #context: LogContext;

  /** The checkpoint that this one replaces; 0 for none. */
  #replaced = 0;

  constructor(context: LogContext) {
    this.#context = context;
  }

  /** Publishes a manifest, and removes the previous checkpoint. `clean` marks the end of the log. */
  publish(checkpointId: number, end: LogPosition, clean: boolean): void {
    this.#context.session.run(() => {
      this.#stage(checkpointId, end);
      this.#context.guard.attempt(() => this.#context.catalog.publish(clean));
      this.removeReplaced();
    });
  }

  /** As {@link publish}, but {@link removeReplaced} is left to the caller, after the result has resolved. */
  publishSoon(checkpointId: number, end: LogPosition): Promise<void> {
    return this.#context.session.run(() => {
      this.#stage(checkpointId, end);
      return this.#context.guard.attempt(() => this.#context.guard.publishAsync());
    });
  }

  /** Removes the previous checkpoint, which no manifest names any more. */
  removeReplaced(): void {
    if (this.#replaced === 0) return;
    const { fileSystem, identity } = this.#context;
    for (const id of [this.#replaced, orderFileId(this.#replaced)]) {
      removeSoon(fileSystem, fileSystem.join(identity.directory, storeFileName('checkpoint', id)));
    }
  }

  #stage(checkpointId: number, end: LogPosition): void {
    const { control } = this.#context;
    const named = control.get(Field.checkpointId);
    // On a retry, after a manifest failed because the device was full, the field already has the new id.
    if (named !== checkpointId) this.#replaced = named;
    this.#context.guard.commit(true);
    control.stage(Field.checkpointId, checkpointId);
    control.stage(Field.checkpointEndSegment, end.segmentId);
    control.stage(Field.checkpointEndBytes, end.bytes);
    control.publish();
  }
}
