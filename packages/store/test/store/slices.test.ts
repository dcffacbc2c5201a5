/** Proves, on a simulated clock, how long work and the program share the event loop. */
import { setImmediate } from 'node:timers/promises';

import { Slices, type SliceClock } from '@htkv/store/internal';
import { expect, test } from 'vitest';

const STEP_MS = 0.25;

class EventLoop implements SliceClock {
  now = 0;
  /** For each turn, the milliseconds that the jobs have taken. */
  readonly slicesMs: number[] = [];
  #tasks: (() => void)[] = [];

  readonly monotonicTime = (): number => this.now;
  readonly soon = (task: () => void): void => void this.#tasks.push(task);

  /** Starts a job that never ends. */
  start(urgency = 0, stepMs = STEP_MS): { steps: number } {
    const job = { steps: 0 };
    const slices = Slices.ofLongWork(this);
    const run = async (): Promise<never> => {
      for (;;) {
        if (slices.isOver) await slices.pause(urgency);
        this.now += stepMs;
        job.steps += 1;
      }
    };
    void run();
    return job;
  }

  async run(turns: number, programMs: number): Promise<void> {
    for (let turn = 0; turn < turns; turn += 1) {
      const beganAt = (this.now += programMs);
      for (const task of this.#tasks.splice(0)) {
        task();
        await setImmediate();
      }
      this.slicesMs.push(this.now - beganAt);
    }
  }
}

test.for([
  { programMs: 0, urgency: 0, sliceMs: 2 },
  { programMs: 20, urgency: 0, sliceMs: 12 },
  { programMs: 1000, urgency: 0, sliceMs: 32 },
  { programMs: 0, urgency: 1, sliceMs: 8 },
  { programMs: 10, urgency: 0.5, sliceMs: 15 },
  { programMs: 10, urgency: 7, sliceMs: 24 },
  { programMs: 1000, urgency: 1, sliceMs: 32 },
])(
  'beside turns of $programMs ms, a job of urgency $urgency has slices of $sliceMs ms',
  async ({ programMs, urgency, sliceMs }) => {
    const loop = new EventLoop();
    loop.start(urgency);
    await loop.run(6, programMs);
    expect(loop.slicesMs.slice(3)).toEqual([sliceMs, sliceMs, sliceMs]);
  },
);

test('one long turn, as of a garbage collection, makes no long slice', async () => {
  const loop = new EventLoop();
  loop.start();
  await loop.run(2, 0);
  await loop.run(1, 500);
  await loop.run(2, 0);
  expect(loop.slicesMs).toEqual([2, 2, 5, 3.75, 2.75]);
});

test('many jobs share one slice, and take turns', async () => {
  const loop = new EventLoop();
  const jobs = Array.from({ length: 7 }, () => loop.start());
  await loop.run(21, 5);
  expect(new Set(loop.slicesMs)).toEqual(new Set([3]));
  expect(jobs.map(({ steps }) => steps)).toEqual(jobs.map(() => (3 * 3) / STEP_MS));
});

test('a job whose layers each have their slices uses the whole slice', async () => {
  const loop = new EventLoop();
  const layers = [new Slices(loop), Slices.ofLongWork(loop)];
  const run = async (): Promise<never> => {
    for (let step = 0; ; step += 1) {
      loop.now += STEP_MS;
      await layers[step % 2]!.afterStep();
    }
  };
  void run();
  await setImmediate();
  await loop.run(6, 20);
  expect(loop.slicesMs.slice(3)).toEqual([12, 12, 12]);
});

test('slices shrink again when the program is quiet, also beside steps that exceed them', async () => {
  const loop = new EventLoop();
  loop.start(0, 0.5);
  loop.start(0, 3);
  await loop.run(5, 5000);
  await loop.run(20, 0);
  expect(Math.max(...loop.slicesMs.slice(-4))).toBe(3);
});

test('time in which no job waits is not taken for a turn of the program', async () => {
  const loop = new EventLoop();
  await loop.run(1, 60_000);
  loop.start();
  await loop.run(1, 0);
  expect(loop.slicesMs).toEqual([0, 2]);
});

test('with a clock that stands still, each job takes one step in each turn', async () => {
  const loop = new EventLoop();
  const jobs = [loop.start(0, 0), loop.start(1, 0)];
  await loop.run(5, 0);
  expect(jobs).toEqual([{ steps: 5 }, { steps: 5 }]);
});

test('a call that is usually short waits only after a slice of its own', () => {
  const loop = new EventLoop();
  const slices = new Slices(loop);
  let items = 1;
  for (; !slices.isOverAfterItem(); items += 1) loop.now += 0.01;
  expect(items).toBe(256);
});

test.for([
  ['computes', [false, true, true]],
  ['awaits I/O', [false, false, false]],
] as const)('a slow loop body that %s ends the slice: %j', async ([body, expected]) => {
  const loop = new EventLoop();
  const slices = new Slices(loop);
  for (const isOver of expected) {
    if (body === 'computes') loop.now += 20;
    else await loop.run(1, 20);
    expect(slices.isOverAfterBody()).toBe(isOver);
  }
});

test('a check before the first run of a body does not take the body for a quick one', () => {
  const loop = new EventLoop();
  const slices = new Slices(loop);
  for (const isOver of [false, false, true]) {
    expect(slices.isOverAfterBody()).toBe(isOver);
    loop.now += 20;
  }
});
