/**
 * The longest time for which durable batches of 1,000, each awaited, stop the event loop: in a new store, and over old
 * values. An idle loop, watched for as long, shows what the machine itself adds.
 */
import { rmSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout } from 'node:timers/promises';

import { Htkv } from '../contestants/htkv.ts';
import type { Stage } from '../stage.ts';
import { median } from '../statistics.ts';
import type { Row } from '../table.ts';
import { KeyWalk } from '../workload.ts';
import { VALUE, writeInBatches } from './batches.ts';
import type { Question } from './question.ts';

export const stops: Question = {
  name: 'stops',
  async ask(stage: Stage): Promise<readonly Row[]> {
    const old = await stage.htkv();
    const times = { fresh: [] as number[], old: [] as number[], idle: [] as number[] };
    for (let round = 0; round <= stage.rounds; round += 1) {
      const directory = stage.newDirectory();
      const one = await Htkv.open(directory);
      const walk = KeyWalk.over(stage.keys, stage.newOrder());
      const start = performance.now();
      const fresh = await longestStop(() => writeInBatches(stage, walk, one, VALUE));
      const elapsedMs = performance.now() - start;
      await one.close();
      rmSync(directory, { recursive: true });
      const over = await longestStop(() => writeInBatches(stage, walk, old, VALUE));
      const idle = await longestStop(() => setTimeout(elapsedMs));
      // The first round warms up.
      if (round === 0) continue;
      times.fresh.push(fresh);
      times.old.push(over);
      times.idle.push(idle);
    }
    const idle = median(times.idle);
    return [
      row('into a new store', median(times.fresh), idle),
      row('over old values', median(times.old), idle),
    ];
  },
};

/** Milliseconds between two turns of a timer that is due each millisecond. */
async function longestStop(work: () => Promise<unknown>): Promise<number> {
  const delay = monitorEventLoopDelay({ resolution: 1 });
  delay.enable();
  await work();
  // The last stop is known with the next turn.
  await setTimeout(2);
  delay.disable();
  return delay.max / 1e6;
}

function row(name: string, ours: number, idle: number): Row {
  return {
    question: `longest stop by batches ${name}`,
    ours: `${ours.toFixed(1)} ms`,
    against: `idle loop ${idle.toFixed(1)} ms`,
    figure: ours,
    unit: 'ms',
    target: { atMost: 5 },
  };
}
