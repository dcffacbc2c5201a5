/** Proves that a restored store continues above every counter that any earlier copy of it has used. */
import { countersAfter } from '@htkv/store/internal';
import { expect, test } from 'vitest';

const START = Date.UTC(2027, 0);
const restored = (version: number, takenAt: number, now: number): number =>
  countersAfter([{ sequence: version, version }], takenAt, now).version;

test.for([10, 1000, 60_000])(
  'the first backup is restored after a chain of restores, %i ms apart',
  (stepMs) => {
    let [now, version] = [START, 5];
    for (let round = 0; round < 4; round += 1) {
      const takenAt = now;
      const next = restored(version, takenAt, (now += stepMs));
      // The original has gone on at a million writes a second.
      expect(next).toBeGreaterThan(version + 1000 * stepMs);
      version = next + 1000 * stepMs;
      now += stepMs;
    }
    expect(restored(5, START, now + 1)).toBeGreaterThan(version);
  },
);

test('there is a margin if the clock is behind the backup, or the versions are ahead of the clock', () => {
  const version = restored(5, START, START + 1000);
  expect(restored(version, START + 2000, START + 1500)).toBeGreaterThanOrEqual(version + 2 ** 32);
  expect(restored(10 ** 15, START, START + 1)).toBeGreaterThanOrEqual(10 ** 15 + 2 ** 32);
});
