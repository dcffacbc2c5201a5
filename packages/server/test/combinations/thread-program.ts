/** The worker of `AttachedThread`. */
import { once } from 'node:events';
import { parentPort, workerData } from 'node:worker_threads';

import { SingleNodeEngine, type EngineHandle } from '@htkv/engine';

import { runCell } from './cell.ts';
import { FEATURES } from './features.ts';

const port = parentPort!;
const store = SingleNodeEngine.attach(workerData as EngineHandle);

async function maintain(): Promise<void> {
  port.postMessage('maintain');
  await once(port, 'message');
}

port.on('message', (message: 'maintained' | { name: keyof typeof FEATURES; directory: string }) => {
  if (message === 'maintained') return;
  void runCell(FEATURES[message.name], { store, directory: message.directory, maintain })
    .catch((error: Error) => new Error(error.stack))
    .then((outcome) => port.postMessage(outcome));
});
