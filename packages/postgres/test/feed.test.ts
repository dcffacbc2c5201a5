/** The watches of a process, which share one feed. */
import { randomOf } from '@htkv/development/damage';
import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import { systemTime, until } from '@htkv/development/real-time';
import { text } from '@htkv/development/text';
import { forSeeds } from '@htkv/development/trials';
import type { Position, WatchOptions } from '@htkv/store';
import { realTime } from '@htkv/store/internal';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

import { newPlace, Observer } from './observed.ts';

const KEYS = Array.from({ length: 200 }, (_, index) => String(index).padStart(3, '0'));

/** The delays of the timers that do not keep the process alive, as they are started. */
function recordTimers(): { delayMs: number; isActive: boolean }[] {
  const timers: { delayMs: number; isActive: boolean }[] = [];
  const { whenever } = realTime;
  const spy = vi.spyOn(realTime, 'whenever').mockImplementation((delayMs, task) => {
    const timer = { delayMs, isActive: true };
    timers.push(timer);
    const cancel = whenever(delayMs, () => ((timer.isActive = false), task()));
    return () => ((timer.isActive = false), cancel());
  });
  onTestFinished(() => spy.mockRestore());
  return timers;
}

describe.runIf(HAS_POSTGRES)('in PostgreSQL', () => {
  test('each of many watches gets its changes once and in order, at its own pace and across resumptions', async () => {
    await forSeeds('feed', 3, async (seed) => {
      const { openStore } = await newPlace();
      const random = randomOf(seed);
      const [reader, other] = [await openStore(new Observer().options), await openStore()];
      const written: { key: string; version: number }[] = [];
      const write = async (keys: readonly string[]): Promise<void> => {
        // The large values fill several replies.
        const value = 'x'.repeat(random.below(10) === 0 ? 200_000 : 1);
        const commands = keys.map((key) => ({ type: 'set', key, value }) as const);
        const { versions } = await random.pick([reader, other]).commit(commands);
        written.push(...keys.map((key, at) => ({ key, version: versions[at]! })));
      };
      const ended = Promise.withResolvers<void>();
      // More than the feed has spans for.
      const watching = Array.from({ length: 100 }, async () => {
        const first = random.below(KEYS.length);
        const keys = KEYS.slice(first, first + random.pick([1, 1, 1, 3]));
        const bounds: WatchOptions<Position> = { gte: keys[0], lte: keys.at(-1) };
        const [isLate, seen] = [random.below(5) === 0, [] as typeof written];
        let watch = reader.watch(bounds);
        if (isLate) await ended.promise;
        for (;;) {
          const change = (await watch.next()).value!;
          seen.push({ key: text(change.key), version: change.version });
          if (change.type === 'set' && change.value.length === 0 && text(change.key) === keys.at(-1)) break;
          if (random.below(4) > 0) continue;
          await watch.return();
          watch = reader.watch({ ...bounds, since: random.pick([watch.position, change.sequence]) });
        }
        await watch.return();
        return { keys, seen };
      });
      await reader.get('after the start of the watches');
      const writer = async (): Promise<void> => {
        for (let count = 0; count < 20; count += 1)
          await write(Array.from({ length: 5 }, () => random.pick(KEYS)));
      };
      await Promise.all([writer(), writer(), writer()]);
      const { versions } = await other.commit(KEYS.map((key) => ({ type: 'set', key, value: '' })));
      written.push(...KEYS.map((key, at) => ({ key, version: versions[at]! })));
      ended.resolve();
      written.sort((left, right) => left.version - right.version);
      for (const { keys, seen } of await Promise.all(watching))
        expect(seen).toEqual(written.filter(({ key }) => keys.includes(key)));
    });
  });

  test('an idle handle has no timer that sends, and an idle watch is woken by a notification', async () => {
    const { openStore } = await newPlace();
    const observer = new Observer();
    const [store, other] = [await openStore(observer.options), await openStore()];
    await store.put('key', '');
    const timers = recordTimers();
    expect(await observer.during(() => store.get('key'))).toEqual(['get']);
    const next = store.watch().next();
    const isResting = (): boolean => timers.every(({ isActive, delayMs }) => !isActive || delayMs > 5000);
    await until(() => observer.sent.includes('listen') && observer.sent.at(-1) === 'changes' && isResting());
    // Without polls, only a notification can start another query.
    vi.mocked(realTime.whenever).mockImplementation((delayMs, task) =>
      delayMs > 5000 ? () => undefined : realTime.later(delayMs, task),
    );
    await until(async () => (await realTime.nextTurn(), isResting()));
    await other.put('key', 'new');
    expect((await next).value).toMatchObject({ type: 'set' });
  });

  test('a commit whose writer has died before its flush is reported only after another flush', async () => {
    const { openStore, sql } = await newPlace();
    const store = await openStore();
    const { sequence } = await store.commit([{ type: 'set', key: 'key', value: '' }]);
    await store.close();
    await sql(`delete from htkv_flushes; insert into htkv_flushes values (0)`);
    const observer = new Observer();
    const change = await (await openStore(observer.options)).watch({ since: 0 }).next();
    expect([change.value?.sequence, observer.sent.filter((each) => each === 'await')]).toEqual([
      sequence,
      ['await'],
    ]);
  });

  test('a position that the store never had is refused, without ending other watches', async () => {
    const store = await (await newPlace()).openStore();
    const { sequence } = await store.commit([{ type: 'set', key: 'first', value: '' }]);
    const [unknown, future, valid] = [5, 2 * (sequence as number), sequence].map((since) =>
      store.watch({ since }).next(),
    );
    await Promise.all(
      [unknown, future].map((next) =>
        expect(next).rejects.toMatchObject({ code: 'ENGINE_SEQUENCE_COMPACTED' }),
      ),
    );
    await store.put('second', '');
    expect(text((await valid!).value?.key)).toBe('second');
  });

  test('a read-only handle reports expiry without writing', async () => {
    const { openStore } = await newPlace();
    const observer = new Observer();
    const writer = await openStore();
    const reader = await openStore({ ...observer.options, readOnly: true });
    const watch = reader.watch({ expiry: true });
    await reader.get('after the start of the watch');
    await writer.put('key', '', { ttl: 20 });
    const types = [(await watch.next()).value?.type, (await watch.next()).value?.type];
    expect([types, await reader.get('key'), observer.sent.includes('commit')]).toEqual([
      ['set', 'expire'],
      undefined,
      false,
    ]);
  });

  test('a resumed watch reports more expired entries than fit in one reply', async () => {
    const store = await (await newPlace()).openStore();
    const keys = Array.from({ length: 10_001 }, (_, index) => String(index));
    const expiresAt = systemTime() - 1000;
    const { sequence } = await store.commit(keys.map((key) => ({ type: 'set', key, value: '', expiresAt })));
    await using watch = store.watch({ since: `${sequence}@${expiresAt}`, expiry: true });
    const { value } = await watch.batches().next();
    expect(value!.map(({ key }) => text(key)).toSorted()).toEqual(keys.toSorted());
  });
});
