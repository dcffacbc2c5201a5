/** Seeded writers of indexed documents. Few keys and terms, so that they meet. */
import { deepEqual } from 'node:assert/strict';

import { numberOf } from '@htkv/development/trials';
import { indexed, structured } from '@htkv/documents';
import { encoded, errorCode, prefixed, tuple, type KvStore } from '@htkv/engine';

interface Person {
  readonly email: number;
  readonly tags: ReadonlySet<number>;
}

const email = { of: (person: Person) => [person.email], unique: true };
const tag = { each: ({ tags }: Person) => [...tags].map((each) => [each]) };

/** The indexes of the releases of a program, oldest first. */
const RELEASES = [
  { email },
  { email, tag: { ...tag, standby: true } },
  { email, tag },
  { email: { ...email, version: 1 }, tag },
];
export const LAST_RELEASE: number = RELEASES.length - 1;

export function openPeople(store: KvStore, release: number) {
  const people = encoded(prefixed(store, 'people/'), {
    key: tuple<[id: number]>(),
    value: structured<Person>(),
  });
  return indexed(people, RELEASES[release] as { email: typeof email; tag: typeof tag });
}

export interface Life {
  readonly steps: number;
  /** Whether it also clears the whole store. */
  readonly clears: boolean;
  /** Called before each step. */
  readonly onStep?: () => void;
}

/** Restarts as any release at some steps, and as a later one when its writes are refused. Resolves with the number of refused writes; throws if one is dropped. */
export async function writeAtRandom(
  store: KvStore,
  seed: string,
  { steps, clears, onStep }: Life,
): Promise<number> {
  let refused = 0;
  let draws = 0;
  const below = (end: number): number => numberOf(`${seed} ${(draws += 1)}`) % end;
  const person = (): Person => ({ email: below(16), tags: new Set([below(4), below(4)]) });
  const key = (): [number] => [below(12)];
  let release = 0;
  let people = await openPeople(store, release);
  const writes = [
    () =>
      people.put(key(), person(), { ifAbsent: below(4) === 0, ttl: below(2) === 0 ? 3_600_000 : undefined }),
    async () => {
      const outcomes = await people.putMany([
        [key(), person()],
        [key(), person()],
      ]);
      deepEqual(outcomes, ['applied', 'applied']);
    },
    () => people.update(key(), (old) => ({ ...person(), email: old.email }), { initial: person() }),
    () =>
      people.commit([
        { type: 'delete', key: key() },
        { type: 'set', key: key(), value: person(), ifPresent: true },
      ]),
    () => people.consumeFirst({ gte: key() }),
    () => people.clear({ gte: key(), limit: 1 }),
    () =>
      store.transaction(async (tx) => {
        const own = people.in(tx);
        const [first] = await own.entries({ gte: key(), limit: 1 }).toArray();
        await Promise.all([first && own.delete(first[0]), own.put(key(), first?.[1] ?? person())]);
      }),
    () => people.transaction((tx) => tx.put(key(), person())),
    async () => below(4) === 0 && people.dropIndex('tag'),
    async () => clears && below(3) === 0 && store.clear(),
  ];
  for (let step = 0; step < steps; step += 1) {
    onStep?.();
    const code = await writes[below(writes.length + 2) % writes.length]!().then(
      () => undefined,
      (error: unknown) => {
        if (!/^DOCUMENTS_(NOT_UNIQUE|INDEX_UNKNOWN)$/.test(errorCode(error) ?? '')) throw error;
        refused += 1;
        return errorCode(error);
      },
    );
    if (code === 'DOCUMENTS_INDEX_UNKNOWN') release = Math.min(LAST_RELEASE, release + 1);
    else if (below(10) === 0) release = below(step < steps / 2 ? LAST_RELEASE : RELEASES.length);
    else continue;
    people = await openPeople(store, release);
  }
  return refused;
}
