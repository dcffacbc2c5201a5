/** What can happen between two holds of the writer lock by one call. */
import { codeOf } from '@htkv/development/results';
import type { Fault } from '@htkv/storage/testing';

import type { SimulatedThread, SimulatedThreads } from './simulated-threads.ts';

export interface WriteScene {
  readonly threads: SimulatedThreads;
  /** The thread that makes the call. */
  readonly own: SimulatedThread;
  /** The main thread if that is not `own`, else a worker; undefined if the store is not shared. */
  readonly other: SimulatedThread | undefined;
}

export interface WriteEvent {
  readonly name: string;
  readonly needsOther?: boolean;
  readonly act: (scene: WriteScene) => void;
}

const NO_DESCRIPTORS: Fault = { at: 1, kinds: ['open', 'create'], code: 'EMFILE', isSticky: true };
const NO_SPACE: Fault = { at: 1, kinds: ['write'], code: 'ENOSPC', isSticky: true, effect: 'prefix' };
const FAILED_SYNC: Fault = { at: 1, kinds: ['sync'], code: 'EIO' };
const FAULTS = { 'no descriptors': NO_DESCRIPTORS, 'no space': NO_SPACE, 'a failed sync': FAILED_SYNC };

export const EVENTS: readonly WriteEvent[] = [
  { name: 'the job of the commit thread ends', act: ({ threads }) => threads.runJob() },
  ...Object.entries(FAULTS).map(([name, fault]): WriteEvent => ({
    name: `the job of the commit thread ends, and every thread has ${name}`,
    act: ({ threads }) => {
      for (const faults of [threads.commitFaults, ...threads.machines.map((each) => each.faults)])
        faults.plan(fault);
      threads.runJob();
    },
  })),
  ...Object.entries(FAULTS).map(([name, fault]): WriteEvent => ({
    name: `the commit of another thread has ${name}`,
    needsOther: true,
    act: (scene) => failCommit(scene, fault),
  })),
  {
    name: 'another thread rolls back, and commits a later write',
    needsOther: true,
    act: (scene) => {
      failCommit(scene, NO_SPACE);
      commit(scene, 'disk');
    },
  },
  {
    name: 'another thread rolls back, commits, and rolls back again',
    needsOther: true,
    act: (scene) => {
      failCommit(scene, NO_SPACE);
      commit(scene, 'disk');
      failCommit(scene, NO_SPACE);
    },
  },
  {
    name: 'another thread commits, and rolls back a later write',
    needsOther: true,
    act: (scene) => {
      commit(scene, 'disk');
      failCommit(scene, NO_SPACE);
    },
  },
  ...(['os', 'disk'] as const).flatMap((level) =>
    [NO_DESCRIPTORS, NO_SPACE].map((fault): WriteEvent => ({
      name: `another thread commits to level ${level} and writes on, and this one has ${fault.code}`,
      needsOther: true,
      act: (scene) => {
        commit(scene, level);
        commit(scene, 'memory');
        for (const faults of [scene.own.machine.faults, scene.threads.commitFaults]) faults.plan(fault);
      },
    })),
  ),
  {
    name: 'another thread closes its engine',
    needsOther: true,
    act: ({ other }) => void codeOf(() => other!.engine.closeSync()),
  },
];

function commit({ other }: WriteScene, durability: 'memory' | 'os' | 'disk'): void {
  // After a full device, writes resume at the next check of its space.
  other!.machine.now += 60_000;
  codeOf(() => other!.engine.putSync('other', 'value', { durability }));
}

function failCommit(scene: WriteScene, fault: Fault): void {
  const all = [scene.other!.machine.faults, scene.threads.commitFaults];
  commit(scene, 'memory');
  for (const faults of all) faults.plan(fault);
  commit(scene, 'disk');
  for (const faults of all) faults.heal();
}
