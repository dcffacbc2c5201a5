/** A program that writes indexed documents, and kills itself at a given step. */
import { SingleNodeEngine } from '@htkv/engine';

import { writeAtRandom } from './document-writers.ts';

const [dataDir, seed, lastStep] = process.argv.slice(2) as [string, string, string];
const engine = await SingleNodeEngine.open({ dataDir });
let steps = 0;
const onStep = (): void => void ((steps += 1) > Number(lastStep) && process.kill(process.pid, 'SIGKILL'));
await Promise.all(
  [0, 1, 2, 3].map((writer) =>
    writeAtRandom(engine, `${seed} ${writer}`, { steps: 100, clears: false, onStep }),
  ),
);
