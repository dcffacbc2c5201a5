/**
 * Runs a writing call once for each point at which it is exposed, with an event there, and compares what the call reports
 * with the fate of its write. The points are before each hold of the writer lock, and between the turns of the event loop
 * while the call waits.
 */
import { rejectionOf } from '@htkv/development/results';
import type { Durability, SingleNodeEngine } from '@htkv/engine';
import { SeededRandom, type MemoryFileSystem } from '@htkv/storage/testing';
import { strict as assert } from 'node:assert';

import { SimulatedThreads } from './simulated-threads.ts';
import { KEY, VALUE_BEFORE, type WriteCall } from './write-calls.ts';
import type { WriteEvent, WriteScene } from './write-events.ts';
import { fateOn, type WriteFate } from './write-fate.ts';

export interface WriteRace {
  readonly call: WriteCall;
  readonly level: Durability;
  /** Whether the call also fails for the writes of other threads, or for reasons of its own, as `close` does. */
  readonly isForStore: boolean;
  /** Whether it is one of `DEPENDENT_CALLS`. */
  readonly isDependent: boolean;
  /** A worker shares the store with the main thread; `alone` is a main thread that has only its commit thread. */
  readonly thread: 'alone' | 'worker';
  /** The awaited writes of its thread when the call begins. If they are partly written, the call commits the rest first. */
  readonly earlier: 'none' | 'in a job' | 'partly written';
  /** Whether the call is the first in its millisecond. Later single writes take a shorter path. */
  readonly isFirst: boolean;
  readonly event: WriteEvent;
}

const UNKNOWN = 'ENGINE_COMMIT_UNKNOWN';
const LIMITS = { indexBytesMax: 2 ** 16, orderedBytesMax: 2 ** 18 };

/** Returns what the call has reported at each point: `returned`, or the code of its error. */
export async function interruptEverywhere(race: WriteRace): Promise<string[]> {
  const reports: string[] = [];
  for (let point = 1; ; point += 1) {
    const report = await interruptAt(race, point);
    if (report === undefined) return reports;
    reports.push(report);
  }
}

/** Undefined if the call has ended before that point. */
async function interruptAt(race: WriteRace, point: number): Promise<string | undefined> {
  const { level, event } = race;
  const scene = await newScene(race);
  const { threads, own, other } = scene;
  let left = point;
  const reach = (): void => {
    if ((left -= 1) === 0) event.act(scene);
  };
  onEachHold(own.engine, reach);
  /** The disk at the moment at which the call has ended. */
  let disk!: MemoryFileSystem;
  const call = async (): Promise<void> => {
    try {
      const result = race.call(own.engine, { durability: level });
      if (result instanceof Promise) await result;
    } finally {
      disk =
        level === 'disk'
          ? threads.disk.crashed({ random: new SeededRandom(''), keep: 'none' })
          : threads.disk.killed();
    }
  };
  const code = await threads.runUntil(rejectionOf(call()), reach);
  const wasReached = left <= 0;
  left = 0;

  for (const faults of [threads.commitFaults, ...threads.machines.map((each) => each.faults)]) faults.heal();
  const flushed = await threads.runUntil(rejectionOf(own.engine.flush()));
  for (const thread of [own, other]) await rejectionOf(thread?.engine.close() ?? Promise.resolve());
  const place = `at point ${point}`;
  let fate: WriteFate | undefined;
  const afterClosing = (): WriteFate => (fate ??= fateOn(threads.disk.killed()));
  if (code === undefined && level !== 'memory') {
    assert.ok(
      fateOn(disk).isMade,
      `the call has returned, but its write has not reached its level, ${place}`,
    );
  } else if (code === undefined && flushed === undefined) {
    assert.ok(afterClosing().isMade, `the write is lost, and flush has not reported that, ${place}`);
  } else if (code !== undefined && code !== UNKNOWN && !race.isForStore) {
    assert.ok(!afterClosing().isMade, `the call has failed with ${code}, but its write was made, ${place}`);
  }
  if (race.isDependent && afterClosing().isMade) {
    const { hasSource } = afterClosing();
    assert.ok(hasSource, `the write was made, but the one that it has read was rolled back, ${place}`);
  }
  return wasReached ? (code ?? 'returned') : undefined;
}

async function newScene({ thread, earlier, isFirst }: WriteRace): Promise<WriteScene> {
  const threads = new SimulatedThreads();
  const main = threads.open({ maxSegmentSize: 2 ** 20, inlineSync: false, fsyncIntervalMs: 60_000 }, LIMITS);
  main.engine.putSync(KEY, VALUE_BEFORE, { durability: 'disk' });
  // The first commit of a segment opens files in every thread.
  const { store } = main.engine.parts;
  store.expectCommits();
  store.withLock(() => store.log.seal(false));
  const own = thread === 'alone' ? main : threads.attach(main.engine.share());
  const write = (): void => void rejectionOf(own.engine.put('earlier', ''));
  if (earlier !== 'none') write();
  if (earlier === 'in a job') await own.machine.turn();
  // The write after the first commit of a segment takes the longer path, and notices that commit.
  for (let round = 0; round < 2 && earlier === 'partly written'; round += 1) {
    store.commit(false);
    write();
  }
  if (isFirst) own.machine.now += 1;
  else write();
  return { threads, own, other: thread === 'alone' ? undefined : main };
}

function onEachHold(engine: SingleNodeEngine, listener: () => void): void {
  const { session } = engine.parts.store.context;
  for (const name of ['enter', 'tryEnter'] as const) {
    const enter = session[name].bind(session);
    Reflect.set(session, name, () => {
      if (!session.isEntered) listener();
      return enter();
    });
  }
}
