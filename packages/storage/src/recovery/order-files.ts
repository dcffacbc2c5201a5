/** The files of the ordered index: opens saved ones, and creates and removes those that it spills to. */
import { OrderSave } from '../checkpoint/order-save.ts';
import { orderFileId } from '../format/order.ts';
import { pathOf, removeQuietly } from '../fs/checked-io.ts';
import { OrderReader } from '../index/ordered/order-reader.ts';
import type { OrderStorage, SavableOrder, Spill } from '../index/ordered/order-storage.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import { Field } from '../threads/store-fields.ts';

export class OrderFiles implements OrderStorage {
  readonly #context: SegmentContext;

  constructor(context: SegmentContext) {
    this.#context = context;
  }

  open(checkpointId: number): OrderReader {
    return new OrderReader(this.#context, checkpointId);
  }

  beginSpill(index: SavableOrder): Spill | undefined {
    const { control, storeId, randomBytes, isReadOnly, poison } = this.#context;
    if (isReadOnly || poison.failure !== undefined) return undefined;
    // The ids of a checkpoint that is never written.
    const checkpointId = control.get(Field.nextGeneration);
    control.set(Field.nextGeneration, orderFileId(checkpointId) + 1);
    return OrderSave.begin(this.#context, index, { storeId, salt: randomBytes(16) }, checkpointId);
  }

  removeSpill(checkpointId: number): void {
    removeQuietly(this.#context.fileSystem, pathOf(this.#context, 'checkpoint', orderFileId(checkpointId)));
  }
}
