/**
 * Proves that a call reports the fate of its own write: it returns only if the write has reached its level, and throws a
 * definite error only if the write was not made. Each writing call meets each event at each point at which it is exposed.
 */
import { forCases } from '@htkv/development/trials';
import { SingleNodeEngine, type Durability } from '@htkv/engine';
import { expect, test } from 'vitest';

import { interruptEverywhere, type WriteRace } from './interrupted-write.ts';
import { DEPENDENT_CALLS, WAITING_CALLS, WRITE_CALLS, type WriteCall } from './write-calls.ts';
import { EVENTS } from './write-events.ts';

const LEVELS = ['memory', 'os', 'disk'] as const;

type Situation = Pick<WriteRace, 'thread' | 'earlier' | 'isFirst'>;

const SITUATIONS: readonly Situation[] = [
  { thread: 'alone', earlier: 'in a job', isFirst: true },
  { thread: 'worker', earlier: 'none', isFirst: true },
];
/** These select paths that all calls share, so they are tried with a few. */
const MORE_SITUATIONS: readonly Situation[] = [
  { thread: 'alone', earlier: 'in a job', isFirst: false },
  { thread: 'alone', earlier: 'none', isFirst: true },
  { thread: 'worker', earlier: 'in a job', isFirst: false },
  { thread: 'worker', earlier: 'partly written', isFirst: true },
];
const REPRESENTATIVES = new Set(['put', 'putSync', 'flush']);

test('every writing call is tried', () => {
  const keySpace: unknown = Object.getPrototypeOf(SingleNodeEngine.prototype);
  const synchronous = Object.getOwnPropertyNames(keySpace).filter((name) => name.endsWith('Sync'));
  const calls = synchronous.flatMap((name) => [name, name.slice(0, -'Sync'.length)]);
  expect(calls).toContain('put');
  expect(Object.keys(WRITE_CALLS)).toEqual(expect.arrayContaining(calls));
});

test.for(Object.entries({ ...WRITE_CALLS, ...DEPENDENT_CALLS }))('%s', ([name, call]) =>
  tryAll(name, call, LEVELS),
);

test.for(Object.entries(WAITING_CALLS))('%s', ([name, call]) => tryAll(name, call, ['disk']));

async function tryAll(name: string, call: WriteCall, levels: readonly Durability[]): Promise<void> {
  const situations = REPRESENTATIVES.has(name) ? [...SITUATIONS, ...MORE_SITUATIONS] : SITUATIONS;
  const isForStore = name === 'flush' || name === 'closeSync';
  const isDependent = name in DEPENDENT_CALLS;
  const races = situations.flatMap((situation) =>
    EVENTS.filter(({ needsOther }) => needsOther !== true || situation.thread !== 'alone').flatMap((event) =>
      levels.map((level): WriteRace => ({ ...situation, call, level, event, isForStore, isDependent })),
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
