/** Seeded writers of indexed documents. Few keys and terms, so that they meet. */
import { numberOf } from '@htkv/development/trials';
import { indexed, structured } from '@htkv/documents';
import { encoded, errorCode, prefixed, tuple, type KvStore } from '@htkv/engine';

interface Person {
  readonly email: number;
  readonly tags: ReadonlySet<number>;
}

const email = { of: (person: Person) => [person.email], unique: true };
const tag = { each: ({ tags }: Person) => [...tags].map((each) => [each]) };

export function openPeople(store: KvStore, prefix: string, hasTags: boolean) {
  const people = encoded(prefixed(store, prefix), {
    key: tuple<[id: number]>(),
    value: structured<Person>(),
  });
  return indexed(people, (hasTags ? { email, tag } : { email }) as { email: typeof email; tag: typeof tag });
}

/** Adds the second index at some step, or when another writer has. `onStep` is called before each. */
export async function writeAtRandom(
  store: KvStore,
  prefix: string,
  seed: string,
  steps: number,
  onStep?: () => void,
): Promise<void> {
  let draws = 0;
  const below = (end: number): number => numberOf(`${seed} ${(draws += 1)}`) % end;
  const person = (): Person => ({ email: below(16), tags: new Set([below(4), below(4)]) });
  const key = (): [number] => [below(12)];
  let people = await openPeople(store, prefix, false);
  const writes = [
    () =>
      people.put(key(), person(), { ifAbsent: below(4) === 0, ttl: below(2) === 0 ? 3_600_000 : undefined }),
    () =>
      people.putMany([
        [key(), person()],
        [key(), person()],
      ]),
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
  ];
  for (let step = 0; step < steps; step += 1) {
    onStep?.();
    const code = await writes[below(writes.length + 2) % writes.length]!().then(
      () => undefined,
      (error: unknown) => {
        if (!/^DOCUMENTS_(NOT_UNIQUE|INDEX_UNKNOWN)$/.test(errorCode(error) ?? '')) throw error;
        return errorCode(error);
      },
    );
    if (code === 'DOCUMENTS_INDEX_UNKNOWN' || below(2 * steps) === 0)
      people = await openPeople(store, prefix, true);
  }
}
