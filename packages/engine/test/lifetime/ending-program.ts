/**
 * A program that uses a store and has nothing left to do then, or ends in the way that its first argument names. One that
 * has nothing left to do prints what still keeps it alive.
 */
import { writeSync } from 'node:fs';
import { argv, exit, getActiveResourcesInfo, kill, pid } from 'node:process';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { AT_MEMORY } from '@htkv/development/durability';
import { jitterSync, until } from '@htkv/development/real-time';
import { SingleNodeEngine, type EngineHandle } from '@htkv/engine';

const [ending = '', dataDir = ''] = argv.slice(2);

/** The task that asks, and the standard streams, which hold no process while nothing is written. */
const IDLE = new Set(['Immediate', 'PipeWrap', 'TTYWrap']);

/** Prints what the event loop waits for, once all that the program has begun is done. */
function last(): void {
  setImmediate(() => {
    const resources = getActiveResourcesInfo().filter((kind) => !IDLE.has(kind));
    // A call to the disk that is under way, such as the sync of the ballast, ends by itself.
    if (resources.includes('FSReqCallback')) last();
    else writeSync(1, JSON.stringify(resources));
  });
}

/** The number of keys that another process finds. */
function writtenKeys(): number {
  const reader = SingleNodeEngine.openSync({ dataDir, readOnly: true });
  const { size } = reader;
  reader.closeSync();
  return size;
}

async function putMany(engine: SingleNodeEngine, count = 9): Promise<void> {
  for (let index = 0; index < count; index += 1) await engine.put(`${index}`, 'v');
}

function putSync(engine: SingleNodeEngine): void {
  for (let index = 0; index < 9; index += 1) engine.putSync(`${index}`, 'v', AT_MEMORY);
}

const endings: Record<string, () => Promise<void>> = {
  async opened() {
    await SingleNodeEngine.open({ dataDir });
    last();
  },
  async awaited() {
    await putMany(await SingleNodeEngine.open({ dataDir }));
    last();
  },
  async 'not awaited'() {
    const engine = await SingleNodeEngine.open({ dataDir });
    await putMany(engine, 8);
    void engine.put('8', 'v').then(last);
  },
  async 'without a commit thread'() {
    await putMany(await SingleNodeEngine.open({ dataDir, workerThreads: 0 }));
    last();
  },
  async 'with a snapshot and an iterator open'() {
    const engine = await SingleNodeEngine.open({ dataDir });
    await putMany(engine);
    engine.snapshot();
    await engine.entries()[Symbol.asyncIterator]().next();
    last();
  },
  async 'in a thread of its own'() {
    if (!isMainThread) return putMany(await SingleNodeEngine.open({ dataDir }));
    new Worker(new URL(import.meta.url), { argv: [ending, dataDir] }).on('exit', last);
  },
  async 'with a thread that has joined'() {
    if (!isMainThread) return putMany(SingleNodeEngine.attach(workerData as EngineHandle));
    const engine = await SingleNodeEngine.open({ dataDir });
    const thread = new Worker(new URL(import.meta.url), {
      argv: [ending, dataDir],
      workerData: engine.share(),
    });
    thread.on('exit', last);
  },
  async 'after a refused write'() {
    const engine = await SingleNodeEngine.open({ dataDir });
    await putMany(engine);
    await engine.put(new Uint8Array(70_000), 'v').catch(() => undefined);
    last();
  },
  async 'killed while it computes'() {
    const engine = await SingleNodeEngine.open({ dataDir });
    engine.putSync('0', 'v', AT_MEMORY);
    await until(() => engine.stats().commitThread.state === 'running');
    putSync(engine);
    // The event loop never turns again.
    while (writtenKeys() < 9) jitterSync(25);
    kill(pid, 'SIGKILL');
  },
  async 'process.exit'() {
    putSync(await SingleNodeEngine.open({ dataDir }));
    exit();
  },
  async 'process.exit with a commit under way'() {
    const engine = await SingleNodeEngine.open({ dataDir });
    // Writes until the commit thread takes over the commits.
    while (engine.stats().commits < 50) await engine.put('0', 'v');
    void engine.put('0', 'v');
    setImmediate(() =>
      setImmediate(() => {
        putSync(engine);
        exit();
      }),
    );
  },
  async 'process.exit, and another listener writes'() {
    const engine = await SingleNodeEngine.open({ dataDir });
    process.on('exit', () => putSync(engine));
    exit();
  },
  async 'an uncaught error'() {
    putSync(await SingleNodeEngine.open({ dataDir }));
    throw new Error('of the test');
  },
  async 'process.exit in a thread of its own'() {
    if (isMainThread) {
      void new Worker(new URL(import.meta.url), { argv: [ending, dataDir] });
      return;
    }
    putSync(await SingleNodeEngine.open({ dataDir }));
    exit();
  },
  async 'an uncaught error in a thread of its own'() {
    if (isMainThread) {
      const thread = new Worker(new URL(import.meta.url), { argv: [ending, dataDir] });
      thread.on('error', () => undefined);
      return;
    }
    putSync(await SingleNodeEngine.open({ dataDir }));
    throw new Error('of the test');
  },
  async 'process.exit in a thread that has joined'() {
    if (!isMainThread) {
      putSync(SingleNodeEngine.attach(workerData as EngineHandle));
      exit();
    }
    const engine = await SingleNodeEngine.open({ dataDir });
    const thread = new Worker(new URL(import.meta.url), {
      argv: [ending, dataDir],
      workerData: engine.share(),
    });
    thread.on('exit', () => {
      exit();
    });
  },
};

await endings[ending]!();
