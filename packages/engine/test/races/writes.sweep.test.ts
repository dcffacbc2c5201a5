/**
 * Proves that a call reports the fate of its own write: it returns only if the write has reached its level, and throws a
 * definite error only if the write was not made. Each writing call meets each event at each point at which it is exposed.
 */
import { forCases } from '@htkv/development/trials';
import { SingleNodeEngine, type Durability } from '@htkv/engine';
import { expect, test } from 'vitest';

import { interruptEverywhere, type WriteRace } from './interrupted-write.ts';
import { WAITING_CALLS, WRITE_CALLS, type WriteCall } from './write-calls.ts';
import { EVENTS } from './write-events.ts';

const LEVELS = ['memory', 'os', 'disk'] as const;
/** The calls that have a path of their own for later writes in a millisecond. The other single writes share it. */
const REPEATING = new Set(['put', 'putSync', 'flush']);
const FOR_STORE = new Set(['flush', 'closeSync']);

test('every writing call is tried', () => {
  const keySpace: unknown = Object.getPrototypeOf(SingleNodeEngine.prototype);
  const synchronous = Object.getOwnPropertyNames(keySpace).filter((name) => name.endsWith('Sync'));
  const calls = synchronous.flatMap((name) => [name, name.slice(0, -'Sync'.length)]);
  expect(calls).toContain('put');
  expect(Object.keys(WRITE_CALLS)).toEqual(expect.arrayContaining(calls));
});

test.for(Object.entries(WRITE_CALLS))('%s', ([name, call]) => tryAll(name, call, LEVELS));

test.for(Object.entries(WAITING_CALLS))('%s', ([name, call]) => tryAll(name, call, ['disk']));

async function tryAll(name: string, call: WriteCall, levels: readonly Durability[]): Promise<void> {
  const situations = [
    { thread: 'alone', hasJob: true },
    { thread: 'worker', hasJob: false },
    ...(REPEATING.has(name)
      ? ([
          { thread: 'worker', hasJob: true },
          { thread: 'alone', hasJob: false },
        ] as const)
      : []),
  ] as const;
  const races = situations.flatMap((situation) =>
    EVENTS.filter(({ needsOther }) => needsOther !== true || situation.thread !== 'alone').flatMap((event) =>
      levels.flatMap((level) =>
        (REPEATING.has(name) ? [true, false] : [true]).map((isFirst): WriteRace => ({
          ...situation,
          call,
          level,
          isFirst,
          event,
          isForStore: FOR_STORE.has(name),
        })),
      ),
    ),
  );
  await forCases(name, races, 1, async (race) => {
    const { event, call: _, ...situation } = race;
    try {
      const reports = await interruptEverywhere(race);
      expect(reports.length).toBeGreaterThan(0);
    } catch (error) {
      throw new Error(`${event.name}, ${JSON.stringify(situation)}: ${(error as Error).message}`, {
        cause: error,
      });
    }
  });
}
