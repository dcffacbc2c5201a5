/** A store with a time of its own, by which its entries expire. */
export interface Clocked {
  now(): number;
}
