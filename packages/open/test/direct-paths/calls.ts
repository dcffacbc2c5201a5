/** The calls of the program. No callback draws a random number, because callbacks run more often on some paths. */
import type { Random } from '@htkv/development/damage';
import { KEY_BYTES_MAX } from '@htkv/state';

import type { Callers } from './callers.ts';
import { NOTES, type Scene, type User } from './scene.ts';

/** `pause` resolves when the program lets this caller continue. */
export type Call = (scene: Scene, pause: () => Promise<void>) => Promise<unknown>;
export type Calls = Readonly<Record<string, (random: Random) => Call>>;

const IDS = [0, 1, 2, 3, 'é\0', 'k'.repeat(300)];
const EMAILS = Array.from({ length: 9 }, (_, number) => `user${number}@example.com`);
const TAGS = ['a', 'b', 'c\u0001'];
/** The second is too long only with the prefix of its collection. */
const BAD_KEYS = [null, 'k'.repeat(KEY_BYTES_MAX - 4), 'k'.repeat(KEY_BYTES_MAX), '\ud800', Number.NaN, [1]];
const OPTIONS = [undefined, undefined, { ttl: 500 }, { ttl: Infinity }];
const BAD_OPTIONS = [
  { ttl: -1 },
  { ttl: 1, expiresAt: 4e12 },
  { durability: 'tape' },
  { tll: 1 },
  { ttl: 2 ** 53 - 1 },
];
const EXTRAS = [
  undefined,
  { at: new Date(5), list: [1.5, null, 'é'] },
  Uint8Array.of(1, 2, 3),
  new Map([[1n, new Set(['a'])]]),
  Float32Array.of(0.5),
  'long '.repeat(100),
];
const BAD_PARTS = [
  { email: 1 },
  { visits: -1 },
  { group: -1 },
  { group: Number.NaN },
  { tags: ['t'.repeat(KEY_BYTES_MAX)] },
  { extra: Symbol('unstorable') },
];

export const READS: Calls = {
  get: (random) => withKey(random, (key, { db }) => db.get(key)),
  'get a user': (random) => withKey(random, (key, { users }) => users.get(key)),
  'get a note': (random) => async (scene) => scene.notes.get(random.below(NOTES)),
  'get by email': (random) => (scene) =>
    scene.users.by.email.get(seldom(random, BAD_KEYS) ?? random.pick(EMAILS)),
  'get by tag': (random) => (scene) => scene.users.by.tags.get(random.pick(TAGS)),
  pages: (random) => async (scene) => {
    const [source, range] = queryOf(random, scene);
    const pages = [await source.page(range)];
    if (pages[0]!.cursor !== undefined) pages.push(await source.page({ ...range, cursor: pages[0]!.cursor }));
    return pages;
  },
  entries: (random) => async (scene) => {
    const [source, range] = queryOf(random, scene);
    return source.entries(range).toArray();
  },
  values: (random) => async (scene) => {
    const [source, range] = queryOf(random, scene);
    return (source.values?.(range) ?? source.entries(range)).toArray();
  },
};

/** Calls that never pause. */
export const WRITES: Calls = {
  put: (random) => withKey(random, (key, { db }) => db.put(key, random.below(100), optionsOf(random))),
  putMany: (random) => (scene) =>
    scene.db.putMany(
      several(random, () => [keyOf(random), random.below(100)] as const),
      optionsOf(random),
    ),
  update: (random) =>
    withKey(random, (key, { db }) => db.update<number>(key, (count = 0) => count + 1, optionsOf(random))),
  delete: (random) => withKey(random, (key, { db }) => db.delete(key)),
  'put a user': (random) => (scene) => scene.users.put(userOf(random), optionsOf(random)),
  'add a user': (random) => (scene) => scene.users.add(userOf(random), optionsOf(random)),
  'put users': (random) => (scene) =>
    scene.users.putMany([userOf(random), ...several(random, () => userOf(random))], optionsOf(random)),
  // With invalid options and an invalid result, a transaction reports the other error.
  'update a user': (random) =>
    withKey(random, (key, { users }) => users.update(key, changeOf(random), random.pick(OPTIONS))),
  'delete a user': (random) => withKey(random, (key, { users }) => users.delete(key)),
  'update a note': (random) => (scene) => scene.notes.update(random.below(NOTES), (note) => note),
  'add a job': (random) => (scene) => scene.jobs.add(random.below(100), { id: `job ${random.below(20)}` }),
};

/** Writes that wait for a search of the index if they replace a document that fails to migrate. */
export const SEARCHING_WRITES: Calls = {
  'put a note': (random) => (scene) => scene.notes.put({ id: random.below(NOTES), title: random.pick(TAGS) }),
  'delete a note': (random) => (scene) => scene.notes.delete(random.below(NOTES)),
};

/**
 * Writes of users, and those that may be made between their reads and their commit. An `add` that fails anyway must not have its key
 * taken meanwhile: which of the two errors it reported would depend on the order of the calls.
 */
export function overlappingWrites(random: Random): [first: Calls, second: Calls] {
  const id = random.pick(IDS);
  if (random.below(4) > 0) {
    const email = `only${IDS.indexOf(id)}@example.com`;
    const [user, options] = [{ ...userOf(random, false), id, email }, random.pick(OPTIONS)];
    // Only the direct path calls the index functions for the first users of a batch before it finds a later one invalid.
    const valid = (): User => ({ ...userOf(random, false), id: random.pick(IDS) });
    const batch = [valid(), ...several(random, valid)];
    const first: Calls = {
      ...only(WRITES, /user/),
      'add a user': () => (scene) => scene.users.add(user, options),
      'put users': () => (scene) => scene.users.putMany(batch, options),
    };
    return [first, WRITES];
  }
  const [user, options] = [{ ...userOf(random), id }, optionsOf(random)];
  const other = { ...userOf(random), id: random.pick(IDS.filter((each) => each !== id)) };
  return [
    { 'add a user': () => (scene) => scene.users.add(user, options) },
    { ...only(WRITES, /(update|delete) a user/), 'put a user': () => (scene) => scene.users.put(other) },
  ];
}

export function pausingCalls(callers: Callers, hasRaces: boolean): Calls {
  // With few attempts, a transaction makes no claim, whose end would start several writes at once.
  const attempts = hasRaces ? undefined : 2;
  return {
    transfer: (random) => {
      const [from, to, options] = [keyOf(random), random.pick(IDS), optionsOf(random)];
      return ({ db }, pause) =>
        db.transaction(
          async (tx) => {
            const amount = (await tx.get<number>(from)) ?? 0;
            await pause();
            await tx.update<number>(to, (count = 0) => count + amount, options);
            return [amount, tx.attempt];
          },
          { attempts },
        );
    },
    'transfer against a busy writer': (random) => {
      const key = random.pick(IDS);
      return async ({ db }, pause) => {
        let read = Promise.withResolvers<void>();
        const done = db.transaction(
          async (tx) => {
            const count = (await tx.get<number>(key)) ?? 0;
            read.resolve();
            await pause();
            await tx.put(key, count + 1);
            return tx.attempt;
          },
          { attempts },
        );
        for (let count = 0; count < (attempts ?? 4); count += 1) {
          await Promise.race([read.promise, done]);
          read = Promise.withResolvers();
          await db.put(key, count);
        }
        return done;
      };
    },
    'sign up': (random) => {
      // Without a local store, a write reads more before an index refuses it. Such a read can make the failed attempt run again.
      const [user, other, change] = [userOf(random, hasRaces), random.pick(IDS), changeOf(random)];
      const [id, fails] = [`job ${random.below(20)}`, random.below(8) === 0];
      return ({ db, users, jobs }, pause) =>
        db.transaction(
          async (tx) => {
            const own = users.in(tx);
            // The entries that a write repeats decide which later reads see a newer state, unless their document is among those reads.
            if (!hasRaces) await tx.has(other);
            else if (await own.has(other)) await own.update(other, change);
            await pause();
            await own.put(user);
            if (fails) throw new RangeError('changed its mind');
            return [await jobs.in(tx).add(user.email, { id }), tx.attempt];
          },
          { attempts },
        );
    },
    'count a range': (random) => {
      const [tag, key] = [random.pick(TAGS), random.pick(IDS)];
      return ({ db, users }, pause) =>
        db.transaction(
          async (tx) => {
            const found = await users.in(tx).by.tags.keys({ eq: tag }).toArray();
            await pause();
            await tx.put(key, found.length);
            return [found, tx.attempt];
          },
          { attempts },
        );
    },
    'write beside a transaction': (random) => {
      const key = random.pick(IDS);
      return ({ db }) =>
        db.transaction(
          async (tx) => {
            const count = (await tx.get<number>(key)) ?? 0;
            await tx.outside(() => db.put(key, count + 1));
            await tx.put('copy', count);
          },
          { attempts },
        );
    },
    'loop that writes': (random) => {
      const [name, reverse] = [
        random.pick(['db', 'users', 'email', 'group'] as const),
        random.below(2) === 0,
      ];
      const writes = IDS.map((): Call => {
        const [kind, make] = random.pick(Object.entries(WRITES));
        const write = make(random);
        return (scene, pause) => callers.makePart(kind, async () => write(scene, pause));
      });
      return async (scene, pause) => {
        const { db, users } = scene;
        const source = { db, users, email: users.by.email, group: users.by.group }[name];
        const seen: unknown[] = [];
        for await (const entry of source.entries({ reverse })) {
          seen.push(entry, await writes.pop()?.(scene, pause).catch(String));
          // A result that was read ahead may expire meanwhile, and how far a loop has read depends on the writes.
          if (hasRaces) await pause();
        }
        return seen;
      };
    },
  };
}

export function only(calls: Calls, pattern: RegExp): Calls {
  return Object.fromEntries(Object.entries(calls).filter(([name]) => pattern.test(name)));
}

interface Queried {
  page(range: object): Promise<{ readonly cursor?: string }>;
  entries(range: object): { toArray(): Promise<unknown> };
  values?(range: object): { toArray(): Promise<unknown> };
}

function queryOf(random: Random, { db, users, notes }: Scene): [source: Queried, range: object] {
  const [source, bounds] = random.pick<[unknown, object[]]>([
    [db, [{ gt: 0, lte: 'z' }, { prefix: 'k' }]],
    [users, [{ gte: 1 }, { lt: 'k' }, { gt: 2, lt: 1 }, { offset: 1 }, { gt: BAD_KEYS[1] }]],
    [users.by.email, [{ gt: EMAILS[2] }, { prefix: 'user1' }, { eq: EMAILS[0] }]],
    [users.by.tags, [{ eq: 'a' }, { distinct: false }, { gte: 'b', distinct: false }]],
    [users.by.group, [{ prefix: [1] }, { lte: [1] }, { offset: 2 }]],
    [notes, [{ gte: 2, lt: 5 }]],
    [notes.by.title, [{ gte: 'name 2' }]],
  ]);
  const limit = random.pick([undefined, 1, 2, 3, 2_000]);
  const bad = seldom<object>(random, [{ limit: 0 }, { limit: -1 }, { signal: AbortSignal.abort() }]);
  const range = { ...random.pick([{}, ...bounds]), limit, reverse: random.below(2) === 0, ...bad };
  return [source as Queried, range];
}

function withKey(random: Random, call: (key: User['id'], scene: Scene) => Promise<unknown>): Call {
  const key = keyOf(random);
  return (scene) => call(key, scene);
}

function keyOf(random: Random): User['id'] {
  return seldom(random, BAD_KEYS) ?? random.pick(IDS);
}

function userOf(random: Random, mayBeBad = true): User {
  return {
    id: keyOf(random),
    email: random.pick(EMAILS).toUpperCase(),
    group: random.below(3),
    tags: several(random, () => random.pick(TAGS)),
    visits: 0,
    extra: random.pick(EXTRAS),
    ...(mayBeBad && seldom<object>(random, BAD_PARTS)),
  };
}

function changeOf(random: Random): (user: User) => User {
  const { email, group, tags } = userOf(random);
  const part =
    seldom<object>(random, [...BAD_PARTS, { id: -1 }]) ?? random.pick([{}, { email }, { group, tags }]);
  return (user) => ({ ...user, visits: user.visits + 1, ...part });
}

function optionsOf(random: Random): object | undefined {
  return seldom(random, BAD_OPTIONS) ?? random.pick(OPTIONS);
}

function several<Item>(random: Random, item: () => Item): Item[] {
  return Array.from({ length: random.below(4) }, item);
}

/** Bad input, whose type is that of the place where it is used. */
function seldom<Item = never>(random: Random, items: readonly unknown[]): NoInfer<Item> | undefined {
  return random.below(16) === 0 ? (random.pick(items) as Item) : undefined;
}
