/**
 * Proves what becomes of errors in the background: expected ones lead to another try, others are reported as well, and a
 * failed assertion reaches the process.
 */
import { CodedError, InvariantError } from '@htkv/state';
import { expect, test } from 'vitest';

import { BackgroundTasks, type Rest } from '../../src/maintenance/background-tasks.ts';
import { SimulatedMachine } from '../simulated-machine.ts';

const OPEN_STORE = { hasEnded: false, poison: undefined, endWriting: (): void => undefined };

/** Tasks on a machine whose time and event loop the test drives. */
function newTasks(): { machine: SimulatedMachine; tasks: BackgroundTasks } {
  const machine = new SimulatedMachine({ isManual: true });
  return { machine, tasks: new BackgroundTasks(OPEN_STORE, machine.environment) };
}

/** A step that throws `error` each time, and the times at which it did. */
function failing(machine: SimulatedMachine, error: unknown): { step: () => Rest; times: number[] } {
  const times: number[] = [];
  const begin = machine.now;
  const step = (): Rest => {
    times.push(machine.now - begin);
    throw error;
  };
  return { step, times };
}

function advanceTo(machine: SimulatedMachine, seconds: number): void {
  for (let second = 0; second < seconds; second += 1) machine.advance(1000);
}

test('a task continues after the rest that each step asks for, and ends with a step that asks for none', () => {
  const { machine, tasks } = newTasks();
  const rests: Rest[] = [5, 20, undefined];
  const task = tasks.add('test', () => rests.shift());
  task.start(10);
  task.start(1);
  machine.advance(9);
  expect(rests).toHaveLength(3);
  machine.advance(1);
  machine.advance(5);
  expect(rests).toHaveLength(1);
  machine.advance(20);
  expect(rests).toHaveLength(0);
  machine.advance(60_000);
  expect(machine.timers).toBe(0);
});

test.each(['STORAGE_BUSY', 'STORAGE_NO_SPACE', 'ENGINE_CLOSED'])(
  '%s is expected: the task waits longer and longer between its tries, and reports nothing',
  (code) => {
    const { machine, tasks } = newTasks();
    const { step, times } = failing(machine, new CodedError(code, 'for the moment'));
    tasks.add('test', step).start(1000);
    advanceTo(machine, 200);
    expect(times).toEqual([1, 2, 4, 8, 16, 32, 64, 124, 184].map((seconds) => seconds * 1000));
    expect(tasks.stats).toEqual({ failures: 0, lastFailure: undefined });
  },
);

test('another error is reported, and the task tries again', async () => {
  const { machine, tasks } = newTasks();
  const { step, times } = failing(machine, new CodedError('STORAGE_IO', 'cannot read'));
  // Steps may take longer than a turn of the event loop.
  tasks.add('test', async () => step()).start(1000);
  machine.advance(1000);
  await machine.turn();
  machine.advance(1000);
  await machine.turn();
  expect(times).toEqual([1000, 2000]);
  const lastFailure = { task: 'test', code: 'STORAGE_IO', message: 'cannot read', at: machine.now };
  expect(tasks.stats).toEqual({ failures: 2, lastFailure });
});

test('a failed assertion ends writing and the task, but not the process', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const reasons: string[] = [];
  const store = { ...OPEN_STORE, endWriting: (error: unknown) => void reasons.push(String(error)) };
  const tasks = new BackgroundTasks(store, machine.environment);
  const { step, times } = failing(machine, new InvariantError('one is one'));
  const task = tasks.add('test', step);
  task.start(1000);
  machine.advance(1000);
  await machine.turn();
  expect(reasons).toEqual([expect.stringContaining('one is one')]);
  expect(tasks.stats.lastFailure).toMatchObject({ task: 'test', code: 'INVARIANT_VIOLATED' });
  task.start(1000);
  machine.advance(60_000);
  expect(times).toHaveLength(1);
});

test('tasks that were stopped begin nothing', async () => {
  const { machine, tasks } = newTasks();
  const { step, times } = failing(machine, new Error('not expected'));
  tasks.add('later', step).start(1000);
  tasks.add('soon', step).start(0);
  tasks.stop();
  tasks.add('after the end', step).start(1);
  await machine.turn();
  machine.advance(1000);
  expect(times).toEqual([]);
});
