/** Keys, values and their distributions. All are seeded, so every store gets the same. */
import type { Data, Encoding } from '../stores/store.ts';

/** Writes take their values from a pool of this size, which is too large for the processor's caches. */
export const VALUE_COUNT: number = 1 << 16;
export const BYTE_VALUE_BYTES = 100;
const BYTE_KEY_BYTES = 16;

/** The constant of YCSB's zipfian distribution. */
const THETA = 0.99;
/** A prime above every number of keys, and small enough that their product is exact. */
const SCATTER = 179_424_673;

const NAMES = ['Ada Lovelace', 'Grace Hopper', 'Edsger Dijkstra', 'Barbara Liskov', 'Jim Gray'];
/** One value in eight is not ASCII. */
const OTHER_NAMES = ['Kurt Gödel', 'Paul Erdős', '伊藤 清', 'Андрей Марков'];
const WORDS = 'order paid shipped open draft review north south basic premium mobile desktop'.split(' ');

/** Numbers from 0 up to 1. */
export type Random = () => number;

export function seededRandom(seed: number): Random {
  let state = mix(seed);
  return () => mix((state += 1)) / 2 ** 32;
}

/** The key of a record. Keys of consecutive records are far apart in the order, as with YCSB's hashed inserts. */
export function keyOf(record: number, encoding: Encoding): Data {
  if (encoding === 'text') return flat(`user:${String(mix(record)).padStart(10, '0')}`);
  const key = Buffer.allocUnsafe(BYTE_KEY_BYTES);
  for (let word = 0; word < BYTE_KEY_BYTES / 4; word += 1)
    key.writeUInt32LE(mix(record * 4 + word), word * 4);
  return key;
}

export function jobKeyOf(job: number): string {
  return flat(`job:${String(job).padStart(10, '0')}`);
}

/** JSON text of about 200 bytes, or 100 random bytes. */
export function makeValues(encoding: Encoding, count: number = VALUE_COUNT): Data[] {
  const random = seededRandom(1);
  const below = (end: number): number => Math.floor(random() * end);
  const oneOf = (list: readonly string[]): string => list[below(list.length)]!;
  return Array.from({ length: count }, (_, index) => {
    if (encoding === 'bytes') return Buffer.from(Array.from({ length: BYTE_VALUE_BYTES }, () => below(256)));
    const value = {
      id: mix(index).toString(16).padStart(8, '0'),
      name: oneOf(index % 8 === 0 ? OTHER_NAMES : NAMES),
      session: Array.from({ length: 4 }, () => below(2 ** 32).toString(36)).join(''),
      createdAt: new Date(1.7e12 + below(1e11)).toISOString(),
      balance: below(1e6) / 100,
      isActive: random() < 0.5,
      tags: Array.from({ length: 3 + below(4) }, () => oneOf(WORDS)),
    };
    return flat(JSON.stringify(value));
  });
}

/** Ranks below `count`, 0 most often: the method of Gray and others that YCSB uses. */
export function zipfian(count: number, random: Random): () => number {
  let zeta = 0;
  for (let rank = 1; rank <= count; rank += 1) zeta += rank ** -THETA;
  const zetaOfTwo = 1 + 2 ** -THETA;
  const eta = (1 - (2 / count) ** (1 - THETA)) / (1 - zetaOfTwo / zeta);
  return () => {
    const share = random();
    if (share * zeta < zetaOfTwo) return share * zeta < 1 ? 0 : 1;
    return Math.floor(count * (eta * share - eta + 1) ** (1 / (1 - THETA)));
  };
}

/** A permutation of the records, so that popular ones are not neighbours in a log. */
export function scatter(rank: number, count: number): number {
  return (rank * SCATTER) % count;
}

/** A permutation of the 32-bit numbers. */
function mix(number: number): number {
  let mixed = Math.imul(number + 1, 0x9e3779b9);
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

const scratch = Buffer.alloc(1024);

/** A string in one piece, as a parser returns it. V8 would otherwise join the pieces on the clock. */
function flat(text: string): string {
  return scratch.toString('utf8', 0, scratch.write(text));
}
