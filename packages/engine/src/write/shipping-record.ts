/**
 * The system key in which a continuous backup says how far it has shipped. The engine reads it when it opens, so the
 * history after that point is held also before the backup runs again.
 */
import { utf8, type Mutation } from '@htkv/state';
import { firstForm, systemKey } from '@htkv/state/internal';
import { holdHistory, storeIdOf, type LogStore } from '@htkv/storage/internal';
import { BACKUP_KEYS } from '@htkv/store/internal';

import type { LogEntry } from './log-entry.ts';

export const SHIPPING_KEY: Uint8Array = systemKey(BACKUP_KEYS.system, utf8(BACKUP_KEYS.record));

export interface ShippingRecord {
  /** False if a snapshot has brought the record from another store, whose sequences mean nothing here. */
  readonly isOwn: boolean;
  /** Of the record's own write. */
  readonly sequence: number;
  /** The writes after this sequence are held. */
  readonly heldAfter: number;
  /** What the backup keeps for itself. */
  readonly note: unknown;
}

/** Throws what reading throws. */
export function readShippingRecord(store: LogStore): ShippingRecord | undefined {
  const entry = store.system.read(SHIPPING_KEY);
  if (entry === undefined || entry.deleted) return undefined;
  const text = new TextDecoder().decode(firstForm(entry.value, 'the record of a continuous backup'));
  const { storeId, heldAfter, note } = JSON.parse(text) as ShippingRecord & { readonly storeId: string };
  return { isOwn: storeId === storeIdOf(store), sequence: entry.sequence, heldAfter, note };
}

/**
 * The write of the record; its result is the sequence after which history is held. It takes no version.
 */
export function entryOfShippingRecord(
  store: LogStore,
  { heldAfter: given, note }: Pick<ShippingRecord, 'heldAfter' | 'note'>,
  now: number,
): LogEntry<number> {
  return {
    commands: [],
    timed: [],
    freesRoom: true,
    plan({ lastSequence }) {
      // The record itself is never shipped, so an idle store holds nothing.
      const heldAfter = given === lastSequence ? given + 1 : given;
      const value = utf8(JSON.stringify({ storeId: storeIdOf(store), heldAfter, note }));
      const write: Mutation = {
        type: 'set',
        key: SHIPPING_KEY,
        value,
        version: 1,
        timestamp: now,
        system: true,
      };
      return { mutations: [write], result: heldAfter };
    },
  };
}

/** Must be called before the first compaction of a store that was just opened. */
export function holdUnshipped(store: LogStore): void {
  let record: ShippingRecord | undefined;
  try {
    record = readShippingRecord(store);
  } catch {
    // The store opens all the same, and the backup reports the error when it starts.
  }
  if (record?.isOwn === true) holdHistory(store, record.heldAfter);
}
