/** The time by which a store's entries expire, in milliseconds since the epoch. */
export interface Clock {
  now(): number;
}
