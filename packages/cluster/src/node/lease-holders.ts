/**
 * What every node owes to the holders of read leases, whatever its own setting: it applies no record before each holder has
 * announced that it knows of it, or its lease has ended. So a holder knows of all that any node has shown or acknowledged.
 *
 * No clocks are compared, and nothing depends on who leads the log: the holder counts its lease from before it sent the
 * record, and the others from after that was committed.
 */
import { decodeLease, LEASE_MS } from '../log/entry.ts';
import { decodeJson } from '../log/json-message.ts';
import type { Log, LogRecord } from '../log/log.ts';
import type { Tasks } from './tasks.ts';

/** A holder's message: its reads wait until it has applied `index`. */
export interface Announcement {
  readonly epoch: number;
  readonly index: number;
}

export const ANNOUNCEMENTS = 'announce';

/** Stands for the holders of leases whose records this process has not seen. No process has this epoch. */
const UNSEEN = 0;
/** The times at which indexes became known are rounded up to this, so that few are kept. */
const TICK_MS = 10;
/** An announcement is kept for longer than a lease, since late copies of a lease record may follow it. */
const FORGET_AFTER_MS = 60_000;
const NO_RESPONSE = new Uint8Array(0);

export class LeaseHolders {
  /** The epoch of this process, which does not wait for itself. */
  ownEpoch: number | undefined;
  readonly #tasks: Tasks;
  readonly #onChange: () => void;
  /** When the lease of each holder ends, by its epoch. */
  readonly #endsAt = new Map<number, number>();
  /** The highest announcement of each epoch. It may arrive before the lease record does. */
  readonly #announced = new Map<number, { readonly index: number; readonly at: number }>();
  /** By when the log had reached each index, in rising order, for the length of a lease. */
  readonly #committed: { index: number; readonly at: number }[] = [];
  #wakesAt = Infinity;

  /** `onChange` is called when a record that was held back may have become free. */
  constructor(log: Log, tasks: Tasks, onChange: () => void) {
    this.#tasks = tasks;
    this.#onChange = onChange;
    log.serve(ANNOUNCEMENTS, async (message) => {
      const { epoch, index } = decodeJson(message) as Announcement;
      if (epoch !== this.ownEpoch && index > (this.#announced.get(epoch)?.index ?? 0)) {
        this.#announced.set(epoch, { index, at: tasks.now() });
        onChange();
      }
      return NO_RESPONSE;
    });
  }

  /** Holds back all records for the length of a lease. A replica does not store the leases among the records that it has applied. */
  waitForUnseen(): void {
    this.#endsAt.set(UNSEEN, this.#tasks.now() + LEASE_MS);
  }

  /** Notes that the log has reached a higher index. So a node that catches up does not wait for each old lease in turn. */
  noteCommitted(index: number): void {
    const committed = this.#committed;
    const now = this.#tasks.now();
    const at = Math.ceil(now / TICK_MS) * TICK_MS;
    const last = committed.at(-1);
    if (last?.at === at) last.index = index;
    else committed.push({ index, at });
    while (committed.length > 1 && committed[1]!.at + LEASE_MS <= now) committed.shift();
  }

  /** Takes each record that is applied, after {@link noteCommitted} has covered its index. */
  noteApplied({ index, data }: LogRecord): void {
    const epoch = decodeLease(data);
    if (epoch === undefined || epoch === this.ownEpoch) return;
    this.#endsAt.set(epoch, this.#committed.find((each) => each.index >= index)!.at + LEASE_MS);
    const now = this.#tasks.now();
    for (const [each, { at }] of this.#announced)
      if (now - at > FORGET_AFTER_MS) this.#announced.delete(each);
  }

  /** Whether the next record, at `index`, has to wait. If so, `onChange` is called once that may be over. */
  holdsBack(index: number): boolean {
    for (const [epoch, endsAt] of this.#endsAt) {
      if (this.#tasks.now() >= endsAt) this.#endsAt.delete(epoch);
      else if ((this.#announced.get(epoch)?.index ?? 0) < index) {
        this.#wakeAt(endsAt);
        return true;
      }
    }
    return false;
  }

  #wakeAt(time: number): void {
    if (time >= this.#wakesAt) return;
    this.#wakesAt = time;
    const wake = (): void => {
      this.#wakesAt = Infinity;
      this.#onChange();
    };
    // It rejects only when the node has stopped.
    void this.#tasks.sleep(Math.ceil(time - this.#tasks.now())).then(wake, () => {});
  }
}
