/** A thread for the test of modules that are loaded twice: it loads one twice, and says what came of it. */
import { parentPort, workerData } from 'node:worker_threads';
import { errorOf } from '@htkv/development/results';
import { SingleNodeEngine } from '@htkv/engine';

const load = (version: number): Promise<{ readonly store: SingleNodeEngine }> =>
  import(`./kept-store.ts?version=${version}`) as Promise<{ readonly store: SingleNodeEngine }>;

const [first, second] = [await load(1), await load(2)];
const { message } = errorOf(() => SingleNodeEngine.openSync({ dataDir: String(workerData) }));
await first.store.close();
parentPort?.postMessage(
  { isLoadedTwice: first !== second, isSame: first.store === second.store, message },
  [],
);
