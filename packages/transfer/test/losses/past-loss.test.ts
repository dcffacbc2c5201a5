/** Proves that each key of a range is either read or named, once and in order, wherever values are lost. */
import { errorCode, type RangeOptions } from '@htkv/store';
import { entriesPastLoss, LostValues, type EntrySource } from '@htkv/transfer/internal';
import { expect, test } from 'vitest';

const KEYS = Array.from({ length: 1500 }, (_, index) => index);
const READ_AHEAD = 600;
const keyOf = (index: number): Uint8Array => Uint8Array.of(index >> 8, index & 0xff);
const indexOf = (key: Uint8Array): number => key[0]! * 256 + key[1]!;

const isMissing = (error: unknown): boolean => errorCode(error) === 'TIERING_OBJECT_MISSING';

/** As in a tier, a range fails for a whole group, long before it reaches the lost key. */
function sourceWith(lost: ReadonlySet<number>, code: string): EntrySource<number> & { singleReads: number } {
  const within = ({ gt, limit }: RangeOptions): number[] =>
    KEYS.slice(gt === undefined ? 0 : indexOf(gt as Uint8Array) + 1).slice(0, limit);
  const read = (index: number): [Uint8Array, number] => {
    if (lost.has(index)) throw Object.assign(new Error(code), { code });
    return [keyOf(index), index];
  };
  return {
    singleReads: 0,
    async *fullEntries(range) {
      for (const rest = within(range); rest.length > 0;) yield* rest.splice(0, READ_AHEAD).map(read);
    },
    async *keys(range) {
      yield* within(range).map(keyOf);
    },
    getEntry(key) {
      this.singleReads += 1;
      return read(indexOf(key))[1];
    },
  };
}

async function readAll(source: EntrySource<number>, lost: LostValues): Promise<number[]> {
  const read: number[] = [];
  for await (const [, index] of entriesPastLoss(source, {}, lost)) read.push(index);
  return read;
}

test.for([[[]], [[0]], [[255, 256]], [[599, 1300]], [[1499]], [KEYS.slice(300, 1100)], [KEYS]])(
  'loss %# costs only its own keys',
  async ([indexes]) => {
    const gone = new Set<number>(indexes);
    const source = sourceWith(gone, 'TIERING_OBJECT_MISSING');
    const lost = new LostValues(isMissing);
    const read = await readAll(source, lost);
    expect(read).toEqual(KEYS.filter((index) => !gone.has(index)));
    expect(lost.keys.map(indexOf)).toEqual(indexes);
    expect(source.singleReads).toBeLessThanOrEqual(gone.size * 1000);
  },
);

test('an error that is no loss ends the reading', async () => {
  const code = 'TIERING_UNAVAILABLE';
  const entries = readAll(sourceWith(new Set([7]), code), new LostValues(isMissing));
  await expect(entries).rejects.toMatchObject({ code });
});
