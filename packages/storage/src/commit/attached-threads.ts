/** The threads that have attached to a store, as the commit thread knows them: it tells them when a job has ended. */
import type { MessagePort } from 'node:worker_threads';

import type { ThreadSlots } from '../threads/thread-slots.ts';

type Port = Pick<MessagePort, 'postMessage'>;

export class AttachedThreads {
  readonly #slots: Pick<ThreadSlots, 'isWaiting'>;
  /** By port, not by slot: a slot may have its next thread before the port of the last one is reported closed. */
  readonly #slotOf = new Map<Port, number>();

  constructor(slots: Pick<ThreadSlots, 'isWaiting'>) {
    this.#slots = slots;
  }

  add(slot: number, port: Port): void {
    this.#slotOf.set(port, slot);
  }

  remove(port: Port): void {
    this.#slotOf.delete(port);
  }

  /** Has each thread that waits for a job check whether it has ended. */
  notifyWaiting(): void {
    for (const [port, slot] of this.#slotOf) if (this.#slots.isWaiting(slot)) port.postMessage('done');
  }
}
