/** The SQL repeats the rules of the state machine, so random groups of commits must end alike in both. */
import { randomOf, type Random } from '@htkv/development/damage';
import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import { text } from '@htkv/development/text';
import { forSeeds, scaled } from '@htkv/development/trials';
import { openInMemory } from '@htkv/engine/internal';
import type { Commit, CommitOptions, KvStore, SingleInput } from '@htkv/store';
import { expect, test } from 'vitest';

import { newPlace } from './observed.ts';

const KEYS = ['', 'a', 'a\0', 'b', 'ÿ'];
const SYSTEM = 'test';
const MINUTE = 60_000;
/** Far from the present, so that the two clocks agree on what has expired. */
const [PAST, FUTURE] = [1_000_000_000_000, 9_000_000_000_000];
/** Above the versions of an engine, and below those of PostgreSQL, so that neither gives it to an earlier commit of the group. */
const UNASSIGNED = 2 ** 40;
/** Maintenance would remove what has expired by the time of the commands, although it is still readable by the clock. */
const REFERENCE = {
  tombstoneGraceBy: 'commands',
  expirySweepIntervalMs: 0,
  compactionIntervalMs: 0,
} as const;

/**
 * With `given` versions and timestamps, all results must be equal. With `assigned` ones they differ, so a command takes its
 * version from its own store, and the comparison leaves them out.
 */
type Mode = 'given' | 'assigned';
type Call = [SingleInput[], CommitOptions];

/** Both stores get the same choices, because these do not depend on what is read. */
async function callsFor(store: KvStore, mode: Mode, random: Random, round: number): Promise<Call[]> {
  const rarely = <Value>(value: Value): Value | undefined => (random.below(4) === 0 ? value : undefined);
  const place = async () => {
    const [key, system] = [random.pick(KEYS), rarely(SYSTEM)];
    const entry = await (system === undefined ? store : store.system(system)).getEntry(key);
    return { key, system, version: entry?.version };
  };
  const command = async (): Promise<SingleInput> => {
    const { version: current, ...target } = await place();
    const isSet = random.below(3) > 0;
    const timestamp = FUTURE + MINUTE * (round + random.below(8));
    const expiresAt = rarely(
      mode === 'given' ? timestamp + MINUTE * random.below(3) : random.pick([PAST, FUTURE]),
    );
    const ifVersion = current ?? (mode === 'given' ? 1 : UNASSIGNED);
    const conditions = [{ ifVersion }, { ifPresent: true }, isSet ? { ifAbsent: true } : {}];
    const stamp =
      mode === 'given' ? { version: round + 1 + random.below(12), timestamp } : { version: rarely(current) };
    const write = isSet ? { type: 'set', value: String(random.below(100)), expiresAt } : { type: 'delete' };
    return { ...target, ...write, ...stamp, ...rarely(random.pick(conditions)) } as SingleInput;
  };
  const calls: Call[] = [];
  for (let left = 1 + random.below(8); left > 0; left -= 1) {
    const commands: SingleInput[] = [];
    for (let count = random.below(5); count > 0; count -= 1) commands.push(await command());
    const conditions = [rarely(await place()), rarely(await place())].filter((each) => each !== undefined);
    const bounds = rarely({
      [random.pick(['gt', 'gte'])]: random.pick(KEYS),
      [random.pick(['lt', 'lte'])]: random.pick(KEYS),
    });
    const ranges = bounds && [{ ...bounds, versions: await store.versions(bounds).toArray() }];
    const atomic = random.pick(['perItem', 'allOrNothing'] as const);
    // At a lower level, a commit without commands is a read, which does not wait for the commits before it.
    calls.push([commands, { atomic, conditions, ranges, durability: 'disk' }]);
  }
  return calls;
}

/** The results of a group, those of checks that were prepared before it, and the entries after it. */
async function play(store: KvStore, mode: Mode, seed: string, round: number): Promise<unknown> {
  const calls = await callsFor(store, mode, randomOf(seed), round);
  const later = await callsFor(store, mode, randomOf(`${seed} checks`), round);
  const commits = await Promise.all(calls.map((call) => store.commit(...call)));
  const checks = await Promise.all(
    later.map(([, options]) => store.commit([], { ...options, durability: 'memory' })),
  );
  const shown = ({ applied, outcomes, existed, versions }: Commit) => ({
    applied,
    outcomes,
    existed,
    // Only an engine writes a second tombstone.
    versions: versions.map((version, at) =>
      mode === 'given' ? version : existed[at] && version !== undefined,
    ),
  });
  const states = [store, store.system(SYSTEM)].map(async (space) =>
    (await space.fullEntries().toArray()).map(([key, entry]) =>
      mode === 'given' ? [key, entry] : [key, entry.value, entry.expiresAt],
    ),
  );
  return { commits: [...commits, ...checks].map(shown), states: await Promise.all(states) };
}

async function historyOf(store: KvStore): Promise<unknown[]> {
  await store.put('end', '', { durability: 'disk' });
  const changes: unknown[] = [];
  for await (const { sequence: _, ...change } of store.watch({ since: 0 })) {
    if (text(change.key) === 'end') break;
    changes.push(change);
  }
  return changes;
}

test.runIf(HAS_POSTGRES).for<Mode>(['given', 'assigned'])(
  'with %s versions, groups of commits have the outcomes that an engine gives',
  async (mode) => {
    await forSeeds(mode, 2, async (seed) => {
      await using engine = openInMemory(REFERENCE);
      const stores = [await (await newPlace()).openStore(), engine];
      for (let round = 0; round < scaled(200, 60); round += 1) {
        const [found, expected] = await Promise.all(
          stores.map((store) => play(store, mode, `${seed} ${round}`, round)),
        );
        expect(found).toEqual(expected);
      }
      const [found, expected] = mode === 'given' ? await Promise.all(stores.map(historyOf)) : [];
      expect(found).toEqual(expected);
    });
  },
);
