/**
 * Writes, reads and moves values until it is killed, by itself at a chosen step or by its parent, and keeps a ledger of what
 * was begun and acknowledged. First it compares the store with the ledger of those before it: each key has its last acknowledged
 * value, or one that was begun after it. Arguments: a directory, a seed, the number of the step at which it ends, and
 * `shards` for a tier over shards that are resized all the time.
 */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { argv, exit, kill, pid, stdout } from 'node:process';
import { setImmediate } from 'node:timers/promises';

import { FileObjects } from '@htkv/development/file-objects';
import { SingleNodeEngine } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { TieredStore } from '@htkv/tiering';

const [directory, seed, endAt, below] = argv.slice(2) as [string, string, string, string];
const KEYS = 120;
const LANES = 4;
/** For the value of an absent key. */
const ABSENT = '';

let state = Number(seed) * 7919 + 1;
function random(below: number): number {
  state = (Math.imul(state, 1103515245) + 12345) & 0x7fffffff;
  return Math.floor((state / 0x80000000) * below);
}

let steps = 0;
function onStep(name: string): void {
  steps += 1;
  if (steps !== Number(endAt)) return;
  appendFileSync(join(directory, 'ends'), `${name}\n`);
  kill(pid, 'SIGKILL');
  // The signal comes at once, but not at this instruction.
  for (;;);
}

function fail(message: string): never {
  appendFileSync(join(directory, 'failures'), `seed ${seed}: ${message}\n`);
  exit(3);
}

/** What may be there: the value that was acknowledged, and those that were begun since. */
interface Known {
  acknowledged: string;
  begun: string[];
}

const ledgerPath = join(directory, 'ledger');
const ledger = new Map<string, Known>();
for (let key = 0; key < KEYS; key += 1) ledger.set(`key ${key}`, { acknowledged: ABSENT, begun: [] });
if (existsSync(ledgerPath)) {
  for (const line of readFileSync(ledgerPath, 'utf8').split('\n')) {
    const [what, key = '', value = ''] = line.split('\t');
    const known = ledger.get(key);
    if (known === undefined) continue;
    if (what === 'begun') known.begun.push(value);
    if (what === 'done') Object.assign(known, { acknowledged: value, begun: [] });
  }
}

mkdirSync(join(directory, 'objects'), { recursive: true });
const open = (index: number): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open({
    dataDir: join(directory, `store ${index}`),
    maxSegmentSize: 64 * 1024,
    compactionIntervalMs: 50,
    tombstoneGraceMs: 20,
    memoryBudget: 2 ** 21,
  });
const engine = await open(0);
const shards = below === 'shards' ? await ShardedStore.open([engine], { open }) : undefined;
const objects = new FileObjects(join(directory, 'objects'));
const store = await TieredStore.open(shards ?? engine, {
  objects,
  intervalMs: 0,
  migrationAgeMs: 0,
  keepGarbageMs: 0,
  valueBytesMin: 0,
  objectBytes: 4_000,
  keep: [],
  onStep,
});
const text = new TextDecoder();

const ranged = new Map<string, string>();
for await (const [key, value] of store.entries()) ranged.set(text.decode(key), text.decode(value));
for (const [key, known] of ledger) {
  const value = await store.get(key);
  const found = value === undefined ? ABSENT : text.decode(value);
  if (![known.acknowledged, ...known.begun].includes(found)) {
    fail(
      `${key} is '${found}', acknowledged was '${known.acknowledged}', begun '${known.begun.join("', '")}'`,
    );
  }
  if ((ranged.get(key) ?? ABSENT) !== found)
    fail(`${key} is '${found}', and '${ranged.get(key)}' in a range`);
  ledger.set(key, { acknowledged: found, begun: [] });
}
const { damages } = await store.tier.verify();
if (damages.length > 0) fail(damages.join());
writeFileSync(
  ledgerPath,
  [...ledger].map(([key, { acknowledged }]) => `done\t${key}\t${acknowledged}\n`).join(''),
);
const lines = openSync(ledgerPath, 'a');
stdout.write('ready\n');

/** One writer for each key. */
async function write(lane: number): Promise<never> {
  for (let count = 0; ; count += 1) {
    const key = `key ${random(KEYS / LANES) * LANES + lane}`;
    const known = ledger.get(key)!;
    if (random(2) === 0) {
      const value = await store.get(key);
      const found = value === undefined ? ABSENT : text.decode(value);
      if (found !== known.acknowledged)
        fail(`${key} is '${found}' and not '${known.acknowledged}' while running`);
      await setImmediate();
      continue;
    }
    const value = random(4) === 0 ? ABSENT : `${seed} ${lane} ${count} ${'v'.repeat(random(300))}`;
    writeSync(lines, `begun\t${key}\t${value}\n`);
    if (value === ABSENT) await store.delete(key);
    else await store.put(key, value);
    writeSync(lines, `done\t${key}\t${value}\n`);
    known.acknowledged = value;
  }
}

async function move(): Promise<never> {
  for (;;) {
    await store.tier.migrate();
    await store.tier.collectGarbage();
    if (random(6) === 0) await store.tier.fetchAll();
  }
}

async function resize(): Promise<void> {
  if (shards === undefined) return;
  for (;;) await shards.resize(1 + random(3));
}

const lanes = Array.from({ length: LANES }, (_, lane) => write(lane));
await Promise.all([...lanes, move(), resize()]).catch((error: unknown) => fail(String(error)));
