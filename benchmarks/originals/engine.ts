/** The scenarios of Hightower KV in Rust and of rskv. A sample of writes ends when they are on disk. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

import { SingleNodeEngine } from '@htkv/engine';

import type { Scenario } from './scenario.ts';
import { putAll, randomKeys, type WriterStart } from './writer.ts';

export const HIGHTOWER: readonly Scenario[] = [
  puts('puts of 64 B', 260_000, 1024, 16, 64),
  puts('puts of 512 B', 140_000, 1024, 16, 512),
  puts('puts of 4 KB', 40_000, 1024, 32, 4096),
  gets('gets of 4,096 keys', 2_900_000, false),
  gets('the same after reopening', 3_200_000, true),
  {
    title: 'compaction of 20,000 puts and 4,000 deletes',
    published: 118,
    async prepare(dataDir, stack) {
      let engine: SingleNodeEngine | undefined;
      stack.defer(() => engine?.close());
      return {
        async before() {
          await engine?.close();
          engine = await SingleNodeEngine.open({ dataDir: `${dataDir}/${crypto.randomUUID()}` });
          const keys = randomKeys(20_000, 16);
          await putAll(engine, keys, randomBytes(256));
          for (const key of keys.slice(0, 4000)) engine.deleteSync(key, { durability: 'memory' });
          await engine.flush();
        },
        run: async () => assert.ok((await engine!.runCompactionNow({ whole: true })).segmentsRemoved > 0),
      };
    },
  },
  prefix('prefix with 1,000 of 10,000 keys', 11.3, (engine) => engine.getPrefix('app:user:')),
  prefix('the same by a full scan', 13.1, (engine) =>
    [...engine.entries()].filter(([key]) => key.length === 'app:user:00000000'.length),
  ),
  puts('puts of 256 B, no worker', 400_000, 4096, 32, 256, 0),
  writers(1, 256, 220_000),
  writers(2, 256, 330_000),
  writers(4, 256, 510_000),
  writers(8, 256, 470_000),
];

export const RSKV: readonly Scenario[] = [
  writers(1, 1024, 27_700),
  writers(4, 1024, 109_000),
  writers(8, 1024, 169_000),
];

function puts(
  title: string,
  published: number,
  operations: number,
  keyBytes: number,
  valueBytes: number,
  workerThreads = 1,
): Scenario {
  return {
    title,
    published,
    operations,
    async prepare(dataDir, stack) {
      const engine = stack.use(await SingleNodeEngine.open({ dataDir, workerThreads }));
      const value = randomBytes(valueBytes);
      return { run: () => putAll(engine, randomKeys(operations, keyBytes), value) };
    },
  };
}

function gets(title: string, published: number, reopens: boolean): Scenario {
  const keys = randomKeys(4096, 16);
  return {
    title,
    published,
    operations: keys.length,
    async prepare(dataDir, stack) {
      let engine = await SingleNodeEngine.open({ dataDir });
      stack.defer(() => engine.close());
      await putAll(engine, keys, randomBytes(256));
      return {
        async before() {
          if (!reopens) return;
          await engine.close();
          engine = await SingleNodeEngine.open({ dataDir });
        },
        run: () => assert.ok(keys.every((key) => engine.get(key)?.length === 256)),
      };
    },
  };
}

function prefix(
  title: string,
  published: number,
  query: (engine: SingleNodeEngine) => readonly unknown[],
): Scenario {
  return {
    title,
    published,
    async prepare(dataDir, stack) {
      const engine = stack.use(await SingleNodeEngine.open({ dataDir }));
      const users = Array.from({ length: 1000 }, (_, user) =>
        Buffer.from(`app:user:${String(user).padStart(8, '0')}`),
      );
      await putAll(engine, [...users, ...randomKeys(9000, 24)], randomBytes(128));
      return { run: () => assert.equal(query(engine).length, users.length) };
    },
  };
}

/** Worker threads that share one engine and divide the puts among them. */
function writers(threads: number, valueBytes: number, published: number): Scenario {
  const operations = 4096;
  return {
    title: `puts of ${valueBytes.toLocaleString('en')} B, ${threads} ${threads === 1 ? 'worker' : 'workers'}`,
    published,
    operations,
    // Each thread compiles the engine by itself.
    warmUpMs: 1_000 * threads,
    async prepare(dataDir, stack) {
      const engine = stack.use(await SingleNodeEngine.open({ dataDir }));
      const workers = Array.from({ length: threads }, () => {
        const workerData: WriterStart = { handle: engine.share(), puts: operations / threads, valueBytes };
        return stack.use(new Worker(new URL('./writer.ts', import.meta.url), { workerData }));
      });
      return {
        run() {
          for (const worker of workers) worker.postMessage('put');
          return Promise.all(workers.map((worker) => once(worker, 'message')));
        },
      };
    },
  };
}
