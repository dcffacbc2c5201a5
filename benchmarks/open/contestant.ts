/** The process of one store, as the tables on `open` drive it. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import type { Measurement } from '../workloads/run-store.ts';
import type { Step } from './program.ts';
import type { Timing } from './runner.ts';

export interface Contestant extends AsyncDisposable {
  run(step: Step): Promise<Timing>;
  serveQuietly(): Promise<Measurement[]>;
}

const PROGRAM = join(import.meta.dirname, 'program.ts');

export function startContestant(store: string, directory: string, keys: number): Contestant {
  const child = fork(PROGRAM, [store, directory, String(keys)]);
  const exit = once(child, 'exit');
  const ask = async <Answer>(step: Step): Promise<Answer> => {
    child.send(step);
    const answer = await Promise.race([once(child, 'message'), exit.then(() => undefined)]);
    if (answer === undefined) throw new Error(`${store} failed in the workload ${step.workload}`);
    return answer[0] as Answer;
  };
  return {
    run: ask,
    serveQuietly: () => ask({ workload: 'quiet' }),
    async [Symbol.asyncDispose]() {
      if (!child.connected) return;
      child.disconnect();
      const [code] = await exit;
      if (code !== 0) throw new Error(`${store} failed to close`);
    },
  };
}
