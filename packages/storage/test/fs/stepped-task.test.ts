/** Proves when a step is complete: at once, with its syncs, or never, if one of them or the step fails. */
import { expect, test } from 'vitest';

import { SteppedTask, StepSyncs, type Task } from '../../src/fs/stepped-task.ts';

test('a step without syncs has its result at once', () => {
  const syncs = new StepSyncs();
  expect(syncs.run(() => syncs.canWait)).toBe(true);
  expect(syncs.canWait).toBe(false);
});

test('a step has its result when all of its syncs have ended', async () => {
  const syncs = new StepSyncs();
  const ends: (() => void)[] = [];
  let isComplete = false;
  const step = syncs.run(() => {
    for (let count = 0; count < 2; count += 1) syncs.add(new Promise<void>((resolve) => ends.push(resolve)));
    return 'result';
  });
  void Promise.resolve(step).then(() => (isComplete = true));
  ends[0]!();
  await new Promise((resolve) => setImmediate(resolve));
  expect(isComplete).toBe(false);
  ends[1]!();
  expect(await step).toBe('result');
  expect(syncs.isRunning).toBe(false);
});

test('a sync that fails makes the step fail, unless that has failed already', async () => {
  const syncs = new StepSyncs();
  const fail = (): void => syncs.add(Promise.reject(new Error('sync')));
  await expect(syncs.run(fail)).rejects.toThrow('sync');
  const failTwice = (): never => {
    fail();
    throw new Error('step');
  };
  expect(() => syncs.run(failTwice)).toThrow('step');
  // An unhandled rejection would fail this test.
  await new Promise((resolve) => setImmediate(resolve));
  expect(syncs.isRunning).toBe(false);
});

test('a task announces its commits, is stopped by a failed sync, and then begins again', async () => {
  const events: string[] = [];
  const task = new SteppedTask(function* (syncs): Task {
    try {
      events.push('begun');
      yield 'commit';
      syncs.add(Promise.reject(new Error('the sync failed')));
      yield;
      events.push('not reached');
    } finally {
      events.push('cleaned up');
    }
  });
  expect([task.step(), task.commitsNext]).toEqual([true, true]);
  await expect(task.inBackground(() => task.step())).rejects.toThrow('the sync failed');
  expect([events, task.commitsNext]).toEqual([['begun', 'cleaned up'], false]);
  task.step();
  expect(events).toEqual(['begun', 'cleaned up', 'begun']);
});
