/** Proves each promise of repeating jobs under a fake clock. `model/schedules.test.ts` adds kills and clock changes. */
import {
  openQueue,
  type AddOptions,
  type JobContext,
  type Queue,
  type Repeat,
  type WorkOptions,
} from '@htkv/coordination';
import { QueueBrowser } from '@htkv/coordination/internal';
import { systemTime } from '@htkv/development/real-time';
import { errorCode } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { expect, test } from 'vitest';

import { fakeTime } from './fake-time.ts';

const START = Date.parse('2027-01-15T08:00:00Z');
const HOUR_MS = 3_600_000;
const NONE = { waiting: 0, delayed: 0, running: 0, dead: 0 };
const EACH_SECOND = { id: 'tick', repeat: { everyMs: 1_000 } };

/** Each run as its data and the milliseconds from {@link START} to its occurrence. */
function record(
  queue: Queue<string>,
  handle?: (data: string, job: JobContext) => unknown,
  options?: WorkOptions,
): string[] {
  const runs: string[] = [];
  queue.work((data, job) => {
    const { scheduledAt } = job;
    runs.push(scheduledAt === undefined ? data : `${data} ${scheduledAt - START}`);
    return handle?.(data, job);
  }, options);
  return runs;
}

test('an interval keeps its phase, and one run makes up for downtime', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails');
  await queue.add('a', EACH_SECOND);
  await queue.add('b', { id: 'delayed', repeat: { everyMs: 5_000 }, delay: 300 });
  expect(await queue.counts()).toEqual({ ...NONE, delayed: 2 });
  await pass(4_500);
  expect(await queue.counts()).toEqual({ ...NONE, waiting: 2 });
  const runs = record(queue);
  await pass(1_500, 15);
  expect(runs).toEqual(['b 300', 'a 1000', 'a 5000', 'b 5300', 'a 6000']);
  expect([await queue.cancel('tick'), await queue.cancel('delayed')]).toEqual([true, true]);
  await pass(5_000);
  expect([runs.length, await queue.counts()]).toEqual([5, NONE]);
});

test('a long run is followed by one more, and can be cancelled', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails');
  await queue.add('a', EACH_SECOND);
  const ends: (() => void)[] = [];
  const runs = record(queue, () => new Promise<void>((end) => ends.push(end)), { concurrency: 4 });
  await pass(4_500, 9);
  expect(runs).toEqual(['a 1000']);
  const browser = new QueueBrowser(engine, 'mails');
  expect(await browser.nextRunAt()).toBe(START + 2_000);
  await queue.add('b', { id: 'other', repeat: { everyMs: 500 } });
  expect([await browser.nextRunAt(), await queue.cancel('other')]).toEqual([START + 5_000, true]);
  ends[0]!();
  await pass(0);
  expect(await queue.cancel('tick')).toBe(true);
  ends[1]!();
  await pass(9_000, 9);
  expect([runs, await queue.counts()]).toEqual([['a 1000', 'a 2000'], NONE]);
  expect(
    [...engine.keys()].map((key) => new TextDecoder().decode(key)).filter((key) => !key.includes('/counts/')),
  ).toEqual([]);
});

test('a run that exhausts its attempts leaves a dead letter, which runs once if retried', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails', { attempts: 2, backoffMs: 100 });
  await queue.add('a', EACH_SECOND);
  const runIds: unknown[] = [];
  const fail = (_: string, { runId }: JobContext): void => {
    if (runIds.push(runId) <= 2) throw new Error('no');
  };
  const runs = record(queue, fail, { onError: () => undefined });
  await pass(2_000, 20);
  const id = 'tick@2027-01-15T08:00:01.000Z';
  expect(await queue.deadJobs()).toMatchObject([{ id, data: 'a', attempts: 2, error: 'no' }]);
  expect(await queue.counts()).toEqual({ ...NONE, delayed: 1, dead: 1 });
  await queue.retry(id);
  await pass(1_000);
  expect(runs).toEqual(['a 1000', 'a 1000', 'a 2000', 'a 1000', 'a 3000']);
  expect(runIds).toEqual([id, id, 'tick@2027-01-15T08:00:02.000Z', id, 'tick@2027-01-15T08:00:03.000Z']);
});

test('a schedule that is cancelled and added again during a run starts afresh after it', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails');
  await queue.add('a', EACH_SECOND);
  const first = Promise.withResolvers<void>();
  const runs = record(queue, () => first.promise, { concurrency: 2 });
  await pass(1_200, 6);
  const add = async (data: string): Promise<boolean> => (await queue.add(data, EACH_SECOND)).added;
  expect([await add('b'), await queue.cancel('tick'), await add('c'), await add('d')]).toEqual([
    false,
    true,
    true,
    false,
  ]);
  await pass(1_500, 5);
  expect(runs).toEqual(['a 1000']);
  first.resolve();
  await pass(500, 5);
  expect([runs, await queue.counts()]).toEqual([['a 1000', 'c 2200', 'c 3200'], { ...NONE, delayed: 1 }]);
});

test('another schedule replaces one, and only replace changes its data', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'replaced');
  const add = async (data: string, options: AddOptions): Promise<boolean> =>
    (await queue.add(data, { ...EACH_SECOND, ...options })).added;
  expect([await add('a', {}), await add('b', {})]).toEqual([true, false]);
  await pass(1_500);
  expect([await add('a', { replace: true }), await add('c', { replace: true })]).toEqual([false, true]);
  const runs = record(queue);
  await pass(500);
  expect(await add('d', { repeat: { everyMs: 300 } })).toBe(true);
  await pass(600, 2);
  await add('once', { replace: true, repeat: undefined });
  await pass(2_000, 2);
  expect([runs, await queue.counts()]).toEqual([['c 1000', 'c 2000', 'd 2300', 'd 2600', 'once'], NONE]);
});

test('a schedule does not take the id of an ordinary job', async () => {
  const queue = openQueue<string>(fakeTime(START).engine, 'mails');
  await queue.add('once', { id: 'tick' });
  await expect(queue.add('a', EACH_SECOND)).rejects.toMatchObject({ code: 'COORDINATION_ID_TAKEN' });
  expect(await queue.counts()).toEqual({ ...NONE, waiting: 1 });
});

test('a new schedule for a running job starts from its first replacement', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails');
  await queue.add('a', { id: 'tick' });
  const first = Promise.withResolvers<void>();
  const runs = record(queue, () => first.promise);
  for (const data of ['b', 'b', 'c']) {
    await pass(100);
    await queue.add(data, { ...EACH_SECOND, replace: true });
  }
  first.resolve();
  await pass(1_800, 18);
  expect([runs, await queue.counts()]).toEqual([['a', 'c 1100', 'c 2100'], { ...NONE, delayed: 1 }]);
});

test('a schedule commits with its transaction, also if the call is not awaited', async () => {
  const { engine } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails');
  const add = (...crons: string[]): Promise<void> =>
    engine.transaction((tx) => {
      for (const cron of crons) void queue.in(tx).add('a', { id: cron, repeat: { cron } });
    });
  await expect(add('@daily', '61 * * * *')).rejects.toThrow(RangeError);
  expect(engine.size).toBe(0);
  await add('@daily', '@daily', '@hourly');
  expect(await queue.counts()).toEqual({ ...NONE, delayed: 2 });
});

test('a schedule runs and is counted beside long backlogs', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails');
  const addMany = (count: number, delay: number): Promise<void> =>
    engine.transaction((tx) => {
      for (let job = 0; job < count; job += 1) void queue.in(tx).add('other', { delay });
    });
  await addMany(1_010, HOUR_MS);
  await queue.add('a', EACH_SECOND);
  await queue.add('b', { id: 'later', repeat: { everyMs: HOUR_MS } });
  await addMany(5, 1_500);
  await pass(1_500);
  expect(await queue.counts()).toEqual({ ...NONE, waiting: 6, delayed: 1_011 });
  const runs = record(queue);
  await pass(0);
  expect([runs[0], runs.length]).toEqual(['a 1000', 6]);
});

test.for([
  // In Berlin, 2:00 becomes 3:00 at 1:00 UTC on 28 March, and 3:00 becomes 2:00 at 1:00 UTC on 31 October.
  ['30 2 * * *', 'Europe/Berlin', '03-27T00:00', '03-27T01:30 03-28T01:00 03-29T00:30'],
  ['30 2 * * *', 'Europe/Berlin', '10-30T00:00', '10-30T00:30 10-31T00:30 11-01T01:30'],
  ['30 2,14 * * *', 'Europe/Berlin', '03-28T00:00', '03-28T01:00 03-28T12:30'],
  ['30 2,14 * * *', 'Europe/Berlin', '10-31T00:00', '10-31T00:30 10-31T13:30'],
  ['30 2 * * *', 'Europe/Berlin', '10-31T01:10', '11-01T01:30'],
  ['30 * * * *', 'Europe/Berlin', '03-28T00:00', '03-28T00:30 03-28T01:30 03-28T02:30'],
  ['30 * * * *', 'Europe/Berlin', '10-31T00:00', '10-31T00:30 10-31T01:30 10-31T02:30'],
  // Its clocks change by half an hour.
  ['45 1 * * *', 'Australia/Lord_Howe', '04-03T00:00', '04-03T14:45 04-04T15:15'],
  ['0 0 * * *', 'America/Santiago', '09-04T00:00', '09-04T04:00 09-05T04:00 09-06T03:00'],
  // Stored expressions must keep their meaning when the library is upgraded.
  ['0 9 1 * MON', undefined, '03-28T00:00', '03-29T09:00 04-01T09:00 04-05T09:00'],
  ['0 9 1 * +MON', undefined, '03-28T00:00', '11-01T09:00'],
  ['0 0 L,15W * ?', undefined, '05-01T00:00', '05-14T00:00 05-31T00:00'],
  ['0 0 * * 5#2,7#L', undefined, '05-01T00:00', '05-14T00:00 05-30T00:00'],
  ['0 10-50/20 3 * feb *', undefined, '02-01T00:00', '02-01T03:10 02-01T03:30 02-01T03:50 02-02T03:10'],
  ['@weekly', undefined, '05-01T00:00', '05-02T00:00 05-09T00:00'],
] as const)('%s in %s from %s', async ([cron, timeZone, from, expected]) => {
  const timeOf = (text: string): number => Date.parse(`2027-${text}Z`);
  const { engine, pass } = fakeTime(timeOf(from));
  const queue = openQueue<string>(engine, 'mails');
  await queue.add('a', { id: 'cron', repeat: { cron, timeZone } });
  const runs = record(queue);
  const times = expected.split(' ').map(timeOf);
  for (const time of times) await pass(time - systemTime());
  expect(runs).toEqual(times.map((time) => `a ${time - START}`));
});

test.for([
  [1_000, TypeError, 'must be an object'],
  [{}, TypeError, 'either everyMs or cron'],
  [{ everyMs: 1, cron: '@daily' }, TypeError, 'either everyMs or cron'],
  [{ every: 1 }, TypeError, 'every'],
  [{ everyMs: 1, timeZone: 'UTC' }, TypeError, 'requires repeat.cron'],
  [{ everyMs: 0 }, RangeError, 'everyMs'],
  [{ everyMs: 1.5 }, RangeError, 'everyMs'],
  [{ cron: 5 }, TypeError, 'must be a string'],
  ...['', ' ', '* * *', '60 * * * *', '0 0 0 1 1 * 2030', '@reboot', '2030-01-01T00:00:00', '2030-01-01'].map(
    (cron) => [{ cron }, RangeError, 'repeat.cron is invalid'] as const,
  ),
  [{ cron: '* * * *' }, RangeError, 'five fields, or six'],
  [{ cron: '0 0 30 2 *' }, RangeError, 'no future date'],
  [{ cron: '@daily', timeZone: 'Europe/Nowhere' }, RangeError, 'not a known time zone'],
  [{ cron: '@daily', timeZone: '' }, RangeError, 'not a known time zone'],
] as const)('repeat: %j is refused', async ([repeat, kind, message]) => {
  const { engine } = fakeTime(START);
  const adding = openQueue(engine, 'mails').add('a', { id: 'a', repeat: repeat as Repeat });
  await expect(adding).rejects.toThrow(kind);
  await expect(adding).rejects.toThrow(message);
  expect(engine.size).toBe(0);
});

test('a schedule needs an id that leaves room for the time of a dead run', async () => {
  const queue = openQueue(fakeTime(START).engine, 'mails');
  await expect(queue.add('a', { ...EACH_SECOND, id: undefined })).rejects.toThrow('repeat requires an id');
  await expect(queue.add('a', { ...EACH_SECOND, id: 'x'.repeat(488) })).rejects.toThrow('at most 487');
});

test.for([{ maxKeys: 12 }, { maxTotalSize: 80 }])('at the limit %o, a schedule goes on', async (limits) => {
  const { engine, pass } = fakeTime(START);
  await using storage = await StorageManager.open({ store: engine });
  const { store } = await storage.createNamespace('app', limits);
  const queue = openQueue<string>(store, 'mails', { attempts: 2, backoffMs: 0 });
  await queue.add('a', EACH_SECOND);
  const errors = new Set<unknown>();
  const fail = (): unknown => systemTime() === START + 2_000 && Promise.reject(new Error('no'));
  const runs = record(queue, fail, { onError: (error) => errors.add(String(error)) });
  for (let second = 0, fillers = 0; second < 3; second += 1) {
    while (await store.put(String((fillers += 1)), 'x').catch(() => false));
    await pass(1_000);
  }
  expect([runs, [...errors]]).toEqual([['a 1000', 'a 2000', 'a 2000', 'a 3000'], ['Error: no']]);
  expect(await queue.add('a', { ...EACH_SECOND, replace: true })).toMatchObject({ added: false });
  expect(await queue.counts()).toEqual({ ...NONE, delayed: 1 });
  expect([await queue.cancel('tick'), await queue.counts()]).toEqual([true, NONE]);
});

test('a schedule that a worker cannot read is reported, and waits for one that can', async () => {
  const { engine, pass } = fakeTime(START);
  const queue = openQueue<string>(engine, 'mails', { attempts: 1 });
  await queue.add('a', EACH_SECOND);
  const key = 'queues/mails/data/tick';
  const value = new TextDecoder().decode(engine.get(key));
  expect(value).toBe('{"everyMs":1000}\n"a"');
  await engine.put(key, '{"everyMs":1000,"jitterMs":5}\n"a"');
  const errors: unknown[] = [];
  const runs = record(queue, undefined, { onError: (error) => errors.push(errorCode(error)) });
  await pass(2_000, 2);
  expect([runs, errors]).toEqual([[], ['STATE_RECORD_UNSUPPORTED']]);
  await engine.put(key, value);
  await pass(60_000, 60);
  expect(runs).toEqual(['a 1000', 'a 62000']);
});
