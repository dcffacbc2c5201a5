/** The files of the ordered index: opens saved ones, and creates and removes those that it spills to. */
import { storeFileName } from '../format/file-names.ts';
import { orderFileId } from '../format/order.ts';
import { removeQuietly } from '../fs/checked-io.ts';
import type { OrderStorage, SavableOrder, Spill } from '../index/ordered/order-storage.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';
import { OrderReader, type OrderFilePlace } from '../index/ordered/order-reader.ts';
import { OrderSave } from '../checkpoint/order-save.ts';

interface OrderFileParts extends OrderFilePlace {
  readonly control: ControlBlock;
  readonly randomBytes: (count: number) => Uint8Array;
  /** Whether the store may change its directory. */
  readonly canWrite: () => boolean;
}

export class OrderFiles implements OrderStorage {
  readonly #parts: OrderFileParts;

  constructor(parts: OrderFileParts) {
    this.#parts = parts;
  }

  open(checkpointId: number): OrderReader {
    return new OrderReader(this.#parts, checkpointId);
  }

  beginSpill(index: SavableOrder): Spill | undefined {
    const { control, storeId, randomBytes, canWrite } = this.#parts;
    if (!canWrite()) return undefined;
    // The ids of a checkpoint that is never written.
    const checkpointId = control.get(Field.nextGeneration);
    control.set(Field.nextGeneration, orderFileId(checkpointId) + 1);
    return OrderSave.begin(this.#parts, index, { storeId, salt: randomBytes(16) }, checkpointId);
  }

  removeSpill(checkpointId: number): void {
    const { fileSystem, directory } = this.#parts;
    const name = storeFileName('checkpoint', orderFileId(checkpointId));
    removeQuietly(fileSystem, fileSystem.join(directory, name));
  }
}
