/** Proves who waits for whom in a table of reservations, against a model that decides each step from scratch. */
import { setImmediate } from 'node:timers/promises';

import { randomOf, type Random } from '@htkv/development/damage';
import { forSeeds } from '@htkv/development/trials';
import { Reservations } from '@htkv/store/internal';
import { expect, test } from 'vitest';

interface Request {
  readonly id: string;
  /** With the keys of its ranges. */
  readonly reads: readonly number[];
  readonly writes: readonly number[];
  /** The earlier writes of what it reads. */
  readonly follows: readonly Write[];
  /** Its place among the grants. */
  rank?: number;
}

interface Write {
  readonly key: number;
  /** The reservations that it has to outlast. */
  readonly blockers: readonly Request[];
  hasStarted: boolean;
}

const KEYS = 12;

const keysOf = (keys: readonly number[]): { key: Uint8Array }[] =>
  keys.map((key) => ({ key: Uint8Array.of(key) }));
const spoils = (writer: Request, reader: Request): boolean =>
  writer.writes.some((key) => reader.reads.includes(key));

/** Bounds between and on the keys, of each kind, and the keys inside. */
function someRange(random: Random): { bounds: Record<string, Uint8Array>; keys: number[] } {
  const [low, high] = [random.below(KEYS), random.below(KEYS)];
  const [lower, upper] = [random.pick(['gt', 'gte', undefined]), random.pick(['lt', 'lte', undefined])];
  const isInside = (key: number): boolean =>
    (lower === undefined || key > low - Number(lower === 'gte')) &&
    (upper === undefined || key < high + Number(upper === 'lte'));
  return {
    bounds: { ...(lower && { [lower]: Uint8Array.of(low) }), ...(upper && { [upper]: Uint8Array.of(high) }) },
    keys: Array.from({ length: KEYS }, (_, key) => key).filter(isInside),
  };
}

test('a grant and a write wait for exactly what is older and conflicts with them', async () => {
  await forSeeds('reservations', 20, async (seed) => {
    const random = randomOf(seed);
    const table = new Reservations(() => () => undefined);
    const someKeys = (): number[] => Array.from({ length: random.below(3) }, () => random.below(KEYS));
    const [requests, writes] = [[] as Request[], [] as Write[]];
    let grants = 0;
    for (let step = 0; step < 100; step += 1) {
      const choice = random.below(10);
      if (choice < 4) {
        const [keys, ranges] = [someKeys(), random.below(3) === 0 ? [someRange(random)] : []];
        const reads = [...keys, ...ranges.flatMap((range) => range.keys)];
        const follows = writes.filter(({ key }) => reads.includes(key));
        const request: Request = { id: String(step), reads, writes: someKeys(), follows };
        // System keys are apart from those of users.
        const conditions = [
          ...keysOf(keys),
          ...keysOf(someKeys()).map((each) => ({ ...each, system: true })),
        ];
        const used = {
          commands: keysOf(request.writes),
          conditions,
          ranges: ranges.map(({ bounds }) => bounds),
        };
        requests.push(request);
        void table
          .reserve({ id: request.id, used, durationMs: 1, within: [] })
          .then((isGranted) => isGranted && (request.rank = grants += 1));
      } else if (choice < 7 && requests.length > 0)
        table.release(requests.splice(random.below(requests.length), 1)[0]!.id);
      else {
        const granted = requests.filter(({ rank }) => rank !== undefined);
        const holder = granted[random.below(2 * granted.length + 1)];
        const key = random.below(KEYS);
        const blockers = granted.filter(
          ({ reads, rank }) => reads.includes(key) && rank! < (holder?.rank ?? Infinity),
        );
        const write: Write = { key, blockers, hasStarted: false };
        writes.push(write);
        void table.admit(
          keysOf([key]),
          { isRetried: true, within: holder ? [holder.id] : [] },
          () => (write.hasStarted = true),
        );
      }
      await setImmediate();
      expect(requests.map(({ rank }) => rank !== undefined)).toEqual(
        requests.map(
          (each, at) =>
            each.follows.every(({ hasStarted }) => hasStarted) &&
            !requests.slice(0, at).some((older) => spoils(older, each) || spoils(each, older)),
        ),
      );
      expect(writes.map(({ hasStarted }) => hasStarted)).toEqual(
        writes.map(({ blockers }) => !blockers.some((each) => requests.includes(each))),
      );
    }
    expect(table.isIdle).toBe(requests.length === 0);
  });
});
