/** The addresses of the newest records that had expired at one moment, for work that visits them in steps. */
import type { Segment } from '../segment/segment.ts';
import { Field } from '../threads/store-fields.ts';
import type { IndexContext } from './index-context.ts';

export class ExpiredRecords {
  /** Those of a segment mostly follow each other. */
  readonly addresses: Uint32Array;
  /** How many of them each segment had. A slot can be reused, so the segment is kept too. */
  readonly bySlot: Map<number, { readonly segment: Segment; count: number }> = new Map();
  readonly #context: IndexContext;
  readonly #rollbacks: number;

  /** Collects up to `most` of them. The caller holds the writer lock. O(keys with an expiry time). */
  constructor(context: IndexContext, time: number, most?: number) {
    const { control, index, segments } = context;
    const addresses = (this.addresses = index.counts.expiredAddresses(time, most));
    this.#context = context;
    this.#rollbacks = control.get(Field.rollbacks);
    for (let start = 0, end = 0; start < addresses.length; start = end) {
      const slot = segments.addresses.slotOf(addresses[start]!);
      while (end < addresses.length && segments.addresses.slotOf(addresses[end]!) === slot) end += 1;
      const ofSlot = this.bySlot.get(slot) ?? { segment: segments.at(slot), count: 0 };
      ofSlot.count += end - start;
      this.bySlot.set(slot, ofSlot);
    }
  }

  /** Whether the log still has the same record at one of the addresses. It need not be the newest of its key any longer. */
  isInLog(address: number): boolean {
    const { control, segments } = this.#context;
    const slot = segments.addresses.slotOf(address);
    return (
      control.get(Field.rollbacks) === this.#rollbacks &&
      segments.find(slot)?.segmentId === this.bySlot.get(slot)!.segment.segmentId
    );
  }
}
