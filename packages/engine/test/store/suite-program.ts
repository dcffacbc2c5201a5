/** The program of a {@link SuiteThread}: runs the test that it is sent, and replies with its error. */
import { parentPort, workerData } from 'node:worker_threads';

import { loadEngine } from '../threads/load-engine.ts';
import type { EngineHandle } from './suite-thread.ts';

const { SingleNodeEngine } = await loadEngine(workerData as boolean);
const { storeSuite } = await import('@htkv/engine/testing');

let handle: EngineHandle;
const tests = new Map<string, () => Promise<void>>();
storeSuite(
  () => SingleNodeEngine.attach(handle),
  (name, body) => void tests.set(name, body),
);

interface Task {
  readonly name: string;
  readonly handle: EngineHandle;
}

parentPort!.on('message', (task: Task) => void run(task));

async function run(task: Task): Promise<void> {
  handle = task.handle;
  try {
    await tests.get(task.name)!();
    parentPort!.postMessage(undefined);
  } catch (error) {
    parentPort!.postMessage(error);
  }
}
