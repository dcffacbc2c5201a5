/** One of the two processes of a store: `program.ts STORE DIRECTORY RECORDS`. It answers each {@link Step} with a rate per second. */
import { on } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import { emailOf, userOf, valueKeyOf } from '../open/documents.ts';
import { batchesOf, rangeOf } from '../open/workloads.ts';
import { SHARED_STORES } from './stores.ts';

export type Step =
  | { readonly type: 'load' }
  /** Overwrites random values at this rate until the next such step. */
  | { readonly type: 'write'; readonly perSecond: number }
  /** One pass reads each record once. */
  | { readonly type: 'get' | 'byEmail'; readonly passes: number };

/** A prime, so that a pass visits the records in a scattered order. */
const STRIDE = 1_000_003;

const steps = on(process, 'message', { close: ['disconnect'] }) as AsyncIterable<[Step]>;
const [name, directory] = process.argv.slice(2);
const records = Number(process.argv[4]);
const store = await SHARED_STORES[name!]!(directory!);
const ids = rangeOf(0, records).map((index) => (index * STRIDE) % records);
let writer = { isStopped: true, done: Promise.resolve() };

for await (const [step] of steps) {
  let rate = 0;
  if (step.type === 'load') {
    for (const batch of batchesOf(rangeOf(0, records)))
      await store.load(batch.map((id) => userOf(id, records)));
  } else if (step.type === 'write') {
    writer.isStopped = true;
    await writer.done;
    const next = (writer = { isStopped: step.perSecond === 0, done: Promise.resolve() });
    next.done = write(step.perSecond, next);
  } else rate = await read(step.type, step.passes);
  process.send!(rate);
}
await store.close();

async function read(type: 'get' | 'byEmail', passes: number): Promise<number> {
  const keys = ids.map((id) => (type === 'get' ? valueKeyOf(id) : emailOf(id, records)));
  const start = performance.now();
  for (let count = 0; count < passes * records; count += 1) {
    const answer = store[type](keys[count % records]!);
    const user = answer instanceof Promise ? await answer : answer;
    if (user?.id !== ids[count % records]) throw new Error(`${name} returned the wrong user`);
  }
  return (1000 * passes * records) / (performance.now() - start);
}

async function write(perSecond: number, state: { readonly isStopped: boolean }): Promise<void> {
  const start = performance.now();
  for (let written = 0; !state.isStopped;) {
    if (written >= ((performance.now() - start) * perSecond) / 1000) await sleep(1);
    else {
      const id = Math.floor(Math.random() * records);
      await store.put(valueKeyOf(id), { ...userOf(id, records), balance: (written += 1) });
    }
  }
}
