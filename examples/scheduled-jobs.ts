/**
 * Typed jobs that are due at a time. Workers claim each once, in a transaction, and sleep until the next one is due or added.
 *
 *     node examples/scheduled-jobs.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { structured } from '@htkv/documents';
import { encoded, prefixed, SingleNodeEngine, tuple } from '@htkv/engine';

interface Job {
  readonly task: string;
}

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-scheduled-'));
const engine = await SingleNodeEngine.open({ dataDir });

const waiting = encoded(prefixed(engine, 'waiting/'), {
  key: tuple<[due: Date, id: string]>(),
  value: structured<Job>(),
});
const running = encoded(prefixed(engine, 'running/'), { key: 'text', value: structured<Job>() });

/** Moves the first job that is due, in one step. */
function claim(): Promise<[id: string, job: Job] | undefined> {
  return engine.transaction(async (tx) => {
    for await (const [key, job] of waiting.in(tx).entries({ through: [new Date()], limit: 1 })) {
      waiting.in(tx).delete(key);
      running.in(tx).put(key[1], job);
      return [key[1], job];
    }
    return undefined;
  });
}

/** Resolves when the jobs have changed, or the first is due. */
async function nextChance(): Promise<void> {
  const changes = waiting.watch();
  const [first] = waiting.keys({ limit: 1 });
  const timer = setTimeout(
    () => void changes.return(),
    Math.max(0, (first?.[0].getTime() ?? 0) - Date.now()),
  );
  await changes.next();
  clearTimeout(timer);
  await changes.return();
}

async function work(name: string): Promise<void> {
  while (waiting.count({ limit: 1 }) > 0) {
    const claimed = await claim();
    if (claimed === undefined) await nextChance();
    else {
      console.log(`${name}: ${claimed[1].task}`);
      await running.delete(claimed[0]);
    }
  }
}

const add = (task: string, inMs: number): Promise<unknown> =>
  waiting.put([new Date(Date.now() + inMs), crypto.randomUUID()], { task });

await Promise.all([add('send the reminder', 100), add('resize a.png', 0), add('resize b.png', 0)]);
await Promise.all([work('first'), work('second')]);

await engine.close();
console.log(`The store is in ${dataDir}`);
