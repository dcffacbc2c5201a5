/** The first byte of a CBOR item (RFC 8949): the major type in its three high bits, and an argument or its size in the rest. */

export const Major = {
  unsigned: 0x00,
  negative: 0x20,
  bytes: 0x40,
  text: 0x60,
  array: 0x80,
  map: 0xa0,
  tag: 0xc0,
} as const;

/** Smaller arguments are in the first byte itself. */
export const Follows = { oneByte: 24, twoBytes: 25, fourBytes: 26, eightBytes: 27 } as const;

export const Simple = { false: 0xf4, true: 0xf5, null: 0xf6, undefined: 0xf7, float64: 0xfb } as const;

/** A date is in seconds since the epoch. */
export const Tags = { date: 1, float16Array: 84, set: 258, map: 259 } as const;
