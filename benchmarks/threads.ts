/** Two threads that share a store beside one, at random gets and puts. This file is also the program of those threads. */
import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

import { SingleNodeEngine, type EngineHandle } from '@htkv/engine';

import type { Row, Table } from './report/results.ts';
import { alternate, mediansOf } from './rounds.ts';
import { keyOf, makeValues, seededRandom, VALUE_COUNT } from './workloads/data.ts';

type Work = 'gets' | 'puts';

interface Start {
  readonly handle: EngineHandle;
  readonly keys: number;
  readonly seed: number;
}

const THREADS: Readonly<Record<string, number>> = { 'two threads': 2, 'one thread': 1 };
const OPERATIONS_PER_TURN = 10_000;
/** Passes over the keys, so that a row takes some seconds. */
const PASSES: Readonly<Record<Work, number>> = { gets: 10, puts: 3 };

export async function measureThreads(dataDir: string, keys = 300_000, rounds = 3): Promise<Table> {
  await using engine = await SingleNodeEngine.open({ dataDir, durability: 'memory' });
  const values = makeValues('text');
  for (let key = 0; key < keys; key += 1) engine.putSync(keyOf(key, 'text'), values[key % VALUE_COUNT]!);
  const workers = [1, 2].map((seed) => {
    const start: Start = { handle: engine.share(), keys, seed };
    return new Worker(import.meta.filename, { workerData: start });
  });
  const rate = async (work: Work, threads: number): Promise<number> => {
    const start = performance.now();
    const active = workers.slice(0, threads);
    for (const worker of active) worker.postMessage(work);
    await Promise.all(active.map((worker) => once(worker, 'message')));
    return (threads * keys * PASSES[work]) / ((performance.now() - start) / 1000);
  };
  const rows: Row[] = [];
  for (const work of ['gets', 'puts'] as const) {
    // Warms up.
    await rate(work, workers.length);
    const rates = await alternate(rounds, Object.keys(THREADS), (name) => rate(work, THREADS[name]!));
    rows.push({ title: `uniform ${work}`, unit: '/s', figures: mediansOf(rates, Number) });
  }
  for (const worker of workers) worker.postMessage('close');
  await Promise.all(workers.map((worker) => once(worker, 'exit')));
  return { keys, rounds, rows, comparesEach: true };
}

async function serve({ handle, keys, seed }: Start): Promise<void> {
  await using engine = SingleNodeEngine.attach(handle);
  const random = seededRandom(seed);
  const chosen = Array.from({ length: keys }, () => keyOf(Math.floor(random() * keys), 'text'));
  const values = makeValues('text');
  for (;;) {
    const [work] = (await once(parentPort!, 'message')) as [Work | 'close'];
    if (work === 'close') return;
    for (let index = 0; index < keys * PASSES[work]; index += 1) {
      if (work === 'gets') engine.getString(chosen[index % keys]!);
      else engine.putSync(chosen[index % keys]!, values[index % VALUE_COUNT]!);
      if (index % OPERATIONS_PER_TURN === 0) await nextTurn();
    }
    await engine.flush();
    parentPort!.postMessage('done');
  }
}

if (!isMainThread) await serve(workerData as Start);
