/** Concurrent updates of one key share a commit, and each has the result that it would have had in a sequence of calls. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';

import { randomOf } from '@htkv/development/damage';
import { forSeeds } from '@htkv/development/trials';
import { collection } from '@htkv/documents';
import { CodedError, type KvStore } from '@htkv/engine';
import { HttpStore } from '@htkv/client';
import { realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { handlesAt, isRemote, LOCATIONS, REMOTE_LOCATIONS } from '../locations.ts';
import { served } from '../served.ts';
import { openTwo } from './kinds-of-store.ts';

interface Item {
  readonly id: string;
  readonly count: number;
  readonly code: string;
}

const FAR = 4_000_000_000_000;
const PAST = 1_600_000_000_000;
const LEVELS = [undefined, 'memory', 'os', 'disk'] as const;
const add = (count = 0): number => count + 1;
const raise = (item: Item): Item => ({ ...item, count: item.count + 1 });
const times = <Result>(length: number, make: (index: number) => Result): Result[] =>
  Array.from({ length }, (_, index) => make(index));
const outcomeOf = (call: Promise<unknown>): Promise<unknown> =>
  call.catch((error: CodedError) => error.code ?? error.message);

/** `wait` may make the schema asynchronous. */
function definition(wait: (item: Item) => Promise<unknown> | undefined = () => undefined) {
  const check = (value: Item) => (value.count < 0 ? { issues: [{ message: 'negative' }] } : { value });
  const validate = (value: unknown) =>
    wait(value as Item)?.then(() => check(value as Item)) ?? check(value as Item);
  return {
    schema: {
      '~standard': {
        version: 1 as const,
        vendor: 'test',
        validate,
        types: undefined as { input: Item; output: Item } | undefined,
      },
    },
    key: ({ id }: Item) => id,
    indexes: { count: ({ count }: Item) => count, code: { of: ({ code }: Item) => code, unique: true } },
  };
}

async function itemsIn(store: KvStore, wait?: Parameters<typeof definition>[0], name = 'items') {
  const items = await collection(store, name, definition(wait));
  await items.putMany(['a', 'b'].map((id) => ({ id, count: 0, code: id })));
  return items;
}

/** A client whose commits a test can intercept. */
async function intercepted(wait?: Parameters<typeof definition>[0]) {
  const server = await served({}, { memoryBudget: 2 ** 22, ballastBytes: 0, durability: 'memory' });
  onTestFinished(async () => server[Symbol.asyncDispose]());
  const store = new HttpStore(server.url);
  const items = await itemsIn(store, wait);
  const rival = await collection(server.engine, 'items', definition());
  return { items, rival, send: store.commit.bind(store), commit: vi.spyOn(store, 'commit') };
}

async function compareWithModel(store: KvStore, mayWait: boolean): Promise<void> {
  await forSeeds('shared updates', 2, async (seed) => {
    const random = randomOf(seed);
    const wait = () => (mayWait && random.below(3) === 0 ? setImmediate() : undefined);
    const name = `items${random.below(2 ** 30)}`;
    const objects = [await itemsIn(store, wait, name), await collection(store, name, definition(wait))];
    const items = objects[0]!;
    const watch = items.watch();
    const context = new AsyncLocalStorage<number>();
    const [expected, written, contexts]: [unknown[], Item[], unknown[]] = [[], [], []];
    let model: Item = { id: 'a', count: 0, code: 'a' };
    let expiry: number | undefined;
    const calls = times(60, (index) => {
      const kind = random.below(8);
      const code = kind === 0 ? 'b' : `code ${random.below(3)}`;
      const expiresAt = random.below(6) === 0 ? FAR + index : undefined;
      const change = (item: Item): Item => {
        if (kind === 1) throw new Error(`refused at ${item.count}`);
        return kind === 2 ? { ...item, count: -1 } : { ...raise(item), code: kind < 5 ? code : item.code };
      };
      const failure = ['DOCUMENTS_NOT_UNIQUE', `refused at ${model.count}`, 'DOCUMENTS_INVALID'][kind];
      if (failure === undefined) [model, expiry] = [change(model), expiresAt ?? expiry];
      if (failure === undefined) written.push(model);
      expected.push(failure ?? model);
      const noted = (item: Item): Item => (contexts.push(context.getStore()), change(item));
      const options = { expiresAt, durability: LEVELS[random.below(4)] };
      return context.run(index, () => outcomeOf(objects[index % 2]!.update('a', noted, options)));
    });
    expect(await Promise.all(calls)).toEqual(expected);
    context.disable();
    expect(contexts).toEqual(times(60, (index) => index));
    expect(await items.getEntry('a')).toMatchObject({ value: model, expiresAt: expiry });
    expect(await items.verify()).toEqual([]);
    const seen: unknown[] = [];
    await items.delete('a');
    for await (const change of watch) {
      if (change.type !== 'set') break;
      seen.push(change.value);
    }
    expect(seen).toEqual(written);
  });
}

test.for(LOCATIONS)('in %s, concurrent updates have the results of sequential ones', async (location) => {
  const [db] = await handlesAt(location);
  await compareWithModel(db.store, location === 'a guest' || isRemote(location));
});

test.for(['a shared store', 'a server', 'a cluster'] as const)(
  'over %s, concurrent updates have the results of sequential ones',
  async (kind) => {
    await compareWithModel((await openTwo(kind))[1], true);
  },
);

test.for(LOCATIONS)(
  'in %s, an update finds no value after one that has expired at once',
  async (location) => {
    const [db] = await handlesAt(location);
    const options = [{}, {}, { expiresAt: PAST }, {}, { ttl: -1 }, {}];
    const results = await Promise.all(options.map((each) => outcomeOf(db.update('key', add, each))));
    expect(results).toEqual([1, 2, 3, 1, 'VALIDATION_RANGE', 2]);
  },
);

test.for(LOCATIONS)('in %s, updates follow earlier puts, and close() waits for them', async (location) => {
  const [db, other] = await handlesAt(location);
  void db.put('key', 100);
  const updates = times(600, () => db.update('key', add));
  await db.close();
  expect(await Promise.all(updates)).toEqual(times(600, (index) => 101 + index));
  if (other !== db) expect(await other.get('key')).toBe(700);
});

test.for(LOCATIONS)('in %s, no update of two handles is lost', async (location) => {
  const handles = await handlesAt(location);
  const results: number[] = [];
  const callers = times(16, async (index) => {
    for (let left = 5; left > 0; left -= 1) results.push(await handles[index % 2]!.update('key', add));
  });
  await Promise.all(callers);
  expect(results.toSorted((one, other) => one - other)).toEqual(times(80, (index) => index + 1));
});

test.for(['a guest', ...REMOTE_LOCATIONS] as const)(
  'in %s, a callback can update its own key',
  async (location) => {
    const [db] = await handlesAt(location);
    const inner: Promise<number>[] = [];
    const nested = (count = 0): number => (inner.push(db.update('key', add)), count + 1);
    await Promise.all(times(5, () => db.update('key', nested)));
    expect(await Promise.all(inner)).toEqual([6, 7, 8, 9, 10]);
  },
);

test.for(LOCATIONS)(
  'in %s, the holder of a reservation overtakes the updates that wait for it',
  async (location) => {
    const [db, other] = await handlesAt(location);
    const reserved = Promise.withResolvers<void>();
    const waiting = reserved.promise.then(() => Promise.all(times(2, () => db.update('key', add))));
    const own = await db.transaction(async (tx) => {
      await tx.get('key');
      if (tx.attempt === 3) {
        reserved.resolve();
        await setImmediate();
        return Promise.all(times(2, () => tx.outside(() => db.update('key', add))));
      }
      await tx.put('result', 1);
      await tx.outside(() => other.put('key', 0));
      return [];
    });
    expect(own).toEqual([1, 2]);
    expect(await waiting).toEqual([3, 4]);
  },
);

test.for([
  ['waits for the group of a guest, whose callbacks run once', 3, [1, 2, 3], 100],
  ['does not wait for just two updates of a guest', 2, [101, 102], 102],
] as const)('a write of the owner %s', async ([, size, results, last]) => {
  const [db, other] = await handlesAt('a guest');
  let rival: Promise<void> | undefined;
  const disturbed = (count = 0): number => ((rival ??= other.put('key', 100)), count + 1);
  expect(await Promise.all(times(size, (at) => db.update('key', at === 0 ? add : disturbed)))).toEqual(
    results,
  );
  await rival;
  expect(await db.get('key')).toBe(last);
});

test('a commit has the highest durability of its updates', async () => {
  const { items, commit } = await intercepted();
  const groups = [
    [0, 0],
    [1, 1],
    [1, 2],
    [2, 3],
    [0, 1],
  ];
  for (const group of groups)
    await Promise.all(group.map((level) => items.update('a', raise, { durability: LEVELS[level] })));
  const asked = commit.mock.calls.map(([, options]) => options?.durability);
  expect(asked).toEqual([undefined, 'memory', 'os', 'disk', 'disk']);
});

test.for(['SERVER_BODY_TOO_LARGE', 'STORAGE_NO_SPACE'] as const)(
  '%s fails only the update that causes it',
  async (code) => {
    const { items, commit, send } = await intercepted();
    commit.mockImplementation(async (commands, options) => {
      if (commands.some((each) => each.type === 'set' && each.value.length > 1000))
        throw new CodedError(code, 'refused');
      return send(commands, options);
    });
    const change = (index: number) => (item: Item) => ({
      ...raise(item),
      code: 'x'.repeat(index === 5 ? 2000 : 1),
    });
    const results = await Promise.all(
      times(9, (index) => outcomeOf(items.update('a', change(index)).then(({ count }) => count))),
    );
    expect(results).toEqual([1, 2, 3, 4, 5, code, 6, 7, 8]);
  },
);

test.for([false, true])(
  'a commit that a proxy refuses is divided, unless it was applied: %s',
  async (isApplied) => {
    const { items, commit, send } = await intercepted();
    const cause = new CodedError('CLIENT_NO_STORE', 'forbidden', { details: { status: 403 } });
    commit.mockImplementation(async (commands, options) => {
      if (commands.length <= 5) return send(commands, options);
      if (isApplied) await send(commands, options);
      throw new CodedError('CLIENT_COMMIT_UNKNOWN', 'not the response of a server', { cause });
    });
    const results = await Promise.all(
      times(9, () => outcomeOf(items.update('a', raise).then(({ count }) => count))),
    );
    expect(results).toEqual(times(9, (index) => (isApplied ? 'CLIENT_COMMIT_UNKNOWN' : index + 1)));
    expect((await items.get('a'))?.count).toBe(9);
  },
);

test('updates that wait behind a silent store give up after one timeout, and are not applied later', async () => {
  const { items, commit } = await intercepted();
  const [began, response] = [Promise.withResolvers<void>(), Promise.withResolvers<never>()];
  commit.mockImplementationOnce(() => (began.resolve(), response.promise));
  const sent = outcomeOf(items.update('a', raise));
  await began.promise;
  let now = realTime.now();
  using _ = vi.spyOn(realTime, 'now').mockImplementation(() => now);
  const early = times(600, () => outcomeOf(items.update('a', raise)));
  now += 20_000;
  const late = items.update('a', raise);
  now += 11_000;
  response.reject(new CodedError('CLIENT_UNREACHABLE', 'no response'));
  expect(new Set(await Promise.all([sent, ...early]))).toEqual(new Set(['CLIENT_UNREACHABLE']));
  expect((await late).count).toBe(1);
});

test('updates outwait the timeout behind one that is delayed, but answered', async () => {
  const { items, commit, send } = await intercepted();
  const [began, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  commit.mockImplementationOnce((...given) => (began.resolve(), mayEnd.promise.then(() => send(...given))));
  const sent = items.update('a', raise);
  await began.promise;
  let now = realTime.now();
  using _ = vi.spyOn(realTime, 'now').mockImplementation(() => now);
  const timers = vi.spyOn(realTime, 'whenever').mockReturnValue(() => undefined);
  const waiting = times(600, () => items.update('a', raise));
  now += 100_000;
  for (const [, onTimer] of timers.mock.calls) onTimer();
  timers.mockRestore();
  mayEnd.resolve();
  const counts = (await Promise.all([sent, ...waiting])).map(({ count }) => count);
  expect(counts).toEqual(times(601, (index) => index + 1));
});

test('large documents are committed a few at a time', async () => {
  const { items, commit } = await intercepted();
  const padding = 'x'.repeat(2 ** 19);
  await Promise.all(times(5, () => items.update('a', (item) => ({ ...raise(item), padding }))));
  expect(commit.mock.calls.length).toBeGreaterThanOrEqual(3);
  expect((await items.get('a'))?.count).toBe(5);
});

test('after an unknown outcome no write is repeated, and no error rests on it', async () => {
  const { items, commit } = await intercepted();
  commit.mockRejectedValueOnce(new CodedError('CLIENT_COMMIT_UNKNOWN', 'no response'));
  const refuse = ({ count }: Item): Item => {
    throw new Error(`refused at ${count}`);
  };
  const results = await Promise.all(
    [raise, refuse, raise].map((change) => outcomeOf(items.update('a', change))),
  );
  expect(results).toEqual(['CLIENT_COMMIT_UNKNOWN', 'refused at 0', 'CLIENT_COMMIT_UNKNOWN']);
  expect((await items.get('a'))?.count).toBe(0);
});

test('a commit that waits delays no other key', async () => {
  const { items, commit, send } = await intercepted();
  const [began, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  commit.mockImplementationOnce((...given) => (began.resolve(), mayEnd.promise.then(() => send(...given))));
  const slow = times(2, () => items.update('a', raise));
  await began.promise;
  await Promise.all(times(2, () => items.update('b', raise)));
  mayEnd.resolve();
  expect((await Promise.all(slow)).map(({ count }) => count)).toEqual([1, 2]);
});

test.for([0, 2])('a schema can wait for a later update of its document, beside %i others', async (others) => {
  let later: Promise<Item> | undefined;
  const { items } = await intercepted(({ code }) =>
    code === 'slow' ? (later ??= items.update('a', raise)) : undefined,
  );
  const slow = items.update('a', (item) => ({ ...raise(item), code: 'slow' }));
  await Promise.all([slow, ...times(others, () => items.update('a', raise))]);
  expect(await items.get('a')).toEqual({ id: 'a', count: 2 + others, code: 'slow' });
});

test('a group that keeps losing against another process shrinks', async () => {
  const { items, rival, commit, send } = await intercepted();
  commit.mockImplementation(async (commands, options) => {
    // Two updates make two writes of the document, and three of its entries.
    if (commands.length > 5) await rival.update('a', (item) => item);
    return send(commands, options);
  });
  const results = await Promise.all(times(4, () => items.update('a', raise)));
  expect(results.map(({ count }) => count)).toEqual([1, 2, 3, 4]);
});
