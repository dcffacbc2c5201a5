/** Plain values with every type of key and value that 5ecbe38f stores, in key order. */
export type Key = string | number | bigint | Date | readonly [string, string | number];

export const ENTRIES: readonly (readonly [Key, unknown])[] = [
  [-1.5, false],
  [1, 0],
  [2n ** 64n, 'a bigint key'],
  [new Date(86_400_000), 'a date key'],
  ['', 'the empty key'],
  ['1', null],
  ['bytes', Uint8Array.of(0, 255, 90)],
  ['long', 'a long text '.repeat(500)],
  ['nested', { at: new Date(1234), lines: [{ sku: 'ü😀', count: 2 }], absent: undefined, flags: [true, false], empty: {} }],
  ['numbers', [0, -0, 1.5, 2 ** 53, Number.NaN, -Infinity, -(2n ** 70n), 5n]],
  [['session', 7], ''],
  [['session', 'a'], new Map<unknown, unknown>([[1, new Set(['a'])], ['b', []]])],
  [['session', 'b'], { '\uFEFFname': '\uFEFFstarts with a byte order mark' }],
];
