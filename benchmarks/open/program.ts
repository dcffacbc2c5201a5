/**
 * The process of one store: `program.ts STORE DIRECTORY RECORDS`. It answers each {@link Step} from its parent with its
 * figures, and closes the store when the parent disconnects.
 */
import { on } from 'node:events';

import type { OpenApplication } from './application.ts';
import { Runner } from './runner.ts';
import { COLD_WORKLOADS, WORKLOADS } from './workloads.ts';

export interface Step {
  readonly workload: string;
  /** Absent for a first second, and for the workload `quiet`. */
  readonly turn?: number;
}

/** A process loads only the store that it measures. */
const APPLICATIONS: Readonly<Record<string, () => Promise<{ readonly open: OpenApplication }>>> = {
  htkv: () => import('./htkv.ts'),
  lmdb: () => import('./lmdb.ts'),
  SQLite: () => import('./sqlite.ts'),
};

const steps = on(process, 'message', { close: ['disconnect'] }) as AsyncIterable<[Step]>;
const [store, directory, records] = process.argv.slice(2);
const { open } = await APPLICATIONS[store!]!();
const runner = new Runner(open, directory!, Number(records));

for await (const [step] of steps) process.send!(await run(step));
await runner.close();

function run({ workload, turn }: Step): Promise<object> {
  const isNamed = ({ name }: { readonly name: string }): boolean => name === workload;
  if (workload === 'quiet') return runner.serveQuietly();
  return turn === undefined
    ? runner.runFirstSecond(COLD_WORKLOADS.find(isNamed)!)
    : runner.runTurn(WORKLOADS.find(isNamed)!, turn);
}
