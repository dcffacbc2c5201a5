/**
 * A program of its own: opens and closes stores one after the other, keeps the closed engines, and starts a process in the end.
 * Says what address space that took, in MiB: all (`VmSize`), or what can be written (`VmData`). Without a store, it
 * measures a minimal thread instead.
 */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

import { SingleNodeEngine } from '@htkv/engine';

const [directory = '', count = '', field = ''] = process.argv.slice(2);

function addressSpace(): number {
  const found = new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(readFileSync('/proc/self/status', 'utf8'));
  return Number(found![1]) / 1024;
}

const before = addressSpace();
const sizes: number[] = [];
const closed: SingleNodeEngine[] = [];
if (count === '0') {
  const resourceLimits = { codeRangeSizeMb: 16, maxYoungGenerationSizeMb: 2 };
  const thread = new Worker('setInterval(() => {}, 1000)', { eval: true, execArgv: [], resourceLimits });
  await once(thread, 'online');
  sizes.push(addressSpace() - before);
  thread.unref();
}
for (let store = 0; store < Number(count); store += 1) {
  const engine = SingleNodeEngine.openSync({ dataDir: directory });
  engine.putSync(`key ${store}`, 'value');
  // The commit thread reserves address space as it starts. The later stores do not yield to the event loop.
  while (store === 0 && engine.stats().commitThread.state === 'starting') await setImmediate();
  sizes.push(addressSpace() - before);
  engine.closeSync();
  closed.push(engine);
}
const { status } = spawnSync(process.execPath, ['--version']);
const engine = await SingleNodeEngine.open({ dataDir: directory });
for (let write = 0; write < 5; write += 1) await engine.put('last', `${write}`);
const keys = engine.size;
await engine.close();
process.stdout.write(JSON.stringify({ first: sizes[0], most: Math.max(...sizes), status, keys }));
