/** Attaches to an engine, and compacts it with the options of each message until it gets `null`. */
import { parentPort, workerData } from 'node:worker_threads';

import { SingleNodeEngine, type EngineHandle } from '@htkv/engine';

const engine = SingleNodeEngine.attach(workerData as EngineHandle);
const port = parentPort!;
port.on('message', (options: Parameters<SingleNodeEngine['runCompactionNow']>[0] | null) => {
  if (options === null) void engine.close().then(() => port.close());
  else void engine.runCompactionNow(options).then(() => port.postMessage('compacted', []));
});
