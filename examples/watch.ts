/**
 * Maintains a copy of a store: loads a snapshot, applies changes from a watch, resumes after a restart, and
 * reloads if compaction has removed the changes that it missed.
 *
 *     node examples/watch.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { errorCode, SingleNodeEngine, type Change } from 'hightower-kv';

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-watch-'));
const config = { dataDir, maxSegmentSize: 64 * 1024 };
const decoder = new TextDecoder();

/** The copied entries, and their position in the log. */
const copy = new Map<string, string>();
let place = 0;

function apply(change: Change): void {
  const key = decoder.decode(change.key);
  if (change.type === 'set') copy.set(key, decoder.decode(change.value));
  else copy.delete(key);
}

/** Loads the current state. */
function begin(engine: SingleNodeEngine): void {
  copy.clear();
  place = engine.readWith((view) => {
    for (const [key, value] of view.entries({ prefix: 'price:' }))
      copy.set(decoder.decode(key), decoder.decode(value));
    return view.sequence;
  });
  console.log(`Entries at the beginning: ${copy.size}`);
}

/** Applies the durable changes after `place`. */
async function catchUp(engine: SingleNodeEngine): Promise<void> {
  const changes = engine.commitLog.read({ prefix: 'price:', from: place + 1 });
  let count = 0;
  try {
    for await (const change of changes) {
      apply(change);
      count += 1;
    }
    place = Math.max(place, changes.position);
    console.log(`Changes caught up with: ${count}`);
  } catch (error) {
    if (errorCode(error) !== 'ENGINE_SEQUENCE_COMPACTED') throw error;
    console.log('Compaction has removed what was missed');
    begin(engine);
  }
}

let engine = await SingleNodeEngine.open(config);
await engine.clear();
await engine.put('price:lamp', '30');
begin(engine);

// Follow changes in the background until the engine is closed.
const watch = engine.watch({ prefix: 'price:', since: place });
const following = (async () => {
  for await (const change of watch) apply(change);
})();
await engine.put('price:chair', '80');
await engine.submitBatch([
  { type: 'set', key: 'price:lamp', value: '25' },
  { type: 'set', key: 'price:table', value: '200' },
]);
while (watch.position < engine.latestSequence()) await new Promise((resolve) => setImmediate(resolve));
console.log(`Following: ${[...copy].map(([key, value]) => `${key} ${value}`).join(', ')}`);
await engine.close();
await following;
place = watch.position;

// Write while no watch is open.
engine = await SingleNodeEngine.open(config);
await engine.delete('price:chair');
await catchUp(engine);

// Write enough for compaction to discard some history.
for (let round = 0; round < 200; round += 1) engine.putSync('report', 'x'.repeat(4000));
await engine.put('price:lamp', '20');
await engine.runCompactionNow();
await catchUp(engine);
console.log(`In the end: ${[...copy].map(([key, value]) => `${key} ${value}`).join(', ')}`);

await engine.close();
console.log(`The store is in ${dataDir}`);
