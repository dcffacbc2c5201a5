/** The data that the programs use, and what a sequential store would hold. */
import type { Random } from '@htkv/development/damage';
import type { Database } from '@htkv/open';

import type { Location, Place } from './place.ts';

export interface Item {
  readonly id: number;
  readonly rank: number;
  readonly text?: string;
}

export interface Account {
  readonly id: number;
  readonly balance: number;
}

export interface Scene {
  readonly location: Location;
  readonly place: Place;
  readonly random: Random;
  readonly values: Map<string, unknown>;
  readonly items: Map<number, Item>;
  /** By the id of the account. */
  readonly balances: number[];
  /** Moves this process's clock, and with it the store's, except on PostgreSQL. */
  readonly moveClock: (ms: number) => void;
  /** A number that no earlier call has returned. */
  readonly fresh: () => number;
}

export type Round = (scene: Scene) => Promise<void>;

/** More than one reply of any store has. */
export const ACCOUNTS = 1_100;

export function itemsIn(
  db: Database,
  validate: (item: unknown) => { value: Item } | Promise<{ value: Item }> = accept,
) {
  const schema = {
    '~standard': { version: 1, validate, types: undefined as { input: Item; output: Item } | undefined },
  } as const;
  return db.collection('items', { schema, key: ({ id }) => id, indexes: { rank: ({ rank }) => rank } });
}

export function accountsIn(db: Database) {
  return db.collection('accounts', {
    key: ({ id }: Account) => id,
    indexes: { balance: ({ balance }: Account) => balance },
  });
}

export function accept(item: unknown): { value: Item } {
  return { value: item as Item };
}
