/**
 * A transaction in which several calls write one key in turn. It differs from any other in two ways. Its commit has all these
 * writes, so that a watch sees each. And unless the calls are few, it reserves the key before its first read, because a conflict would
 * repeat every call, and the later calls would have seen values that were never stored.
 */
import type { DurabilityOption } from '../input/write-options.ts';
import type { StoreTransaction, TransactionOptions } from '../transaction/kv-transaction.ts';
import type { TransactionTarget } from '../transaction/run-transaction.ts';
import type { CopiedInput } from '../transaction/writing-transaction.ts';
import type { OptimisticCommand } from './optimistic-transaction.ts';

type Target = TransactionTarget<StoreTransaction, OptimisticCommand>;

/** So many calls lose little in a conflict, whereas a reservation makes other processes wait for this one. */
const FEW_CALLS = 2;

/** The options of such a transaction. Any store but a `BaseStore` sees only the durability in them. */
export class SharedCommit implements TransactionOptions {
  readonly durability: DurabilityOption['durability'];
  readonly #store: object;
  readonly #key: Uint8Array;
  readonly #calls: number;
  #replaced: CopiedInput[] = [];
  #isSupported = false;

  constructor(store: object, key: Uint8Array, calls: number, durability: DurabilityOption['durability']) {
    this.durability = durability;
    this.#store = store;
    this.#key = key;
    this.#calls = calls;
  }

  /** Known once the transaction's function runs. Without support, only the last write would be committed. */
  get isSupported(): boolean {
    return this.#isSupported;
  }

  /** Commits a write of the running attempt although a later one has replaced it. */
  keep(write: CopiedInput): void {
    this.#replaced.push(write);
  }

  /** What runs the transaction in place of `target`. */
  over(target: Target & { readonly store: object }): Target {
    // A wrapper that passes its options on may change keys and values.
    if (target.store !== this.#store) return target;
    this.#isSupported = true;
    return {
      reserver: target.reserver,
      reservations: target.reservations,
      attempt: async (body, attempts, contender, turn) => {
        const keys = [{ key: this.#key }];
        // The timeouts of the reservation and of the read would add up.
        const reservesFirst = attempts.number === 1 && target.reserver?.hasTimeouts !== true;
        if (reservesFirst && this.#calls > FEW_CALLS)
          await contender?.lose({ commands: keys, conditions: keys }, true);
        this.#replaced = [];
        return target.attempt(body, attempts, contender, turn);
      },
      submit: (command, options, context) => {
        const { commands, conditions, ranges, stamp } = command;
        if (commands.length === 0) return target.submit(command, options, context);
        return target.submit(
          { commands: [...this.#replaced, ...commands], conditions, ranges, stamp },
          options,
          context,
        );
      },
    };
  }
}
