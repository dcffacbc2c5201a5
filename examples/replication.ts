/**
 * Three replicas of one log. Two apply it from the start, and the third starts from a snapshot. All end with
 * the same digest.
 *
 *     node examples/replication.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { SingleNodeEngine } from 'hightower-kv';
import { LocalReplication, type ReplicationHandle } from 'hightower-kv/replication';
import { digestState, utf8 } from 'hightower-kv/state';

import { OrderedLog } from './ordered-log.ts';

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-replication-'));
const open = (name: string): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open({ dataDir: join(dataDir, name) });

// The log knows its replicas only as ReplicationHandle, not as engines.
const [first, second] = [await open('first'), await open('second')];
const replicas: ReplicationHandle[] = [new LocalReplication(first), new LocalReplication(second)];
const log = new OrderedLog();

// The order of the log alone decides which versions win and which conditions hold.
const opened = Date.now();
log.append({ type: 'set', key: utf8('stock:apples'), value: utf8('12') }, opened);
log.append({ type: 'set', key: utf8('stock:pears'), value: utf8('7') }, opened + 1);
log.append({ type: 'set', key: utf8('stock:apples'), value: utf8('99'), ifAbsent: true }, opened + 2);
log.append({ type: 'set', key: utf8('offer'), value: utf8('pears'), expiresAt: opened + 1_000 }, opened + 3);
log.append({ type: 'delete', key: utf8('stock:pears') }, opened + 4);

let place = 0;
for (const replica of replicas) place = await log.bringUpToDate(replica, 0);
console.log(`After ${place} commands`);
showDigests(replicas);

// Seed a third store from a snapshot, a byte stream that could also be sent over a network.
const third = await open('third');
const snapshot = await first.takeSnapshot();
const { entries, tombstones } = await third.installSnapshot(snapshot);
snapshot[Symbol.dispose]();
console.log(`The third starts from a snapshot: ${entries} entries, and ${tombstones} delete to remember`);
replicas.push(new LocalReplication(third));

// An atomic batch records an order. A stale write of pears follows, which the third store also ignores,
// because the snapshot included their tombstone.
log.append(
  {
    type: 'batch',
    atomic: 'allOrNothing',
    commands: [
      { type: 'set', key: utf8('stock:apples'), value: utf8('10'), ifPresent: true },
      { type: 'set', key: utf8('order:1'), value: utf8('2 apples'), ifAbsent: true },
    ],
  },
  opened + 5,
);
log.append({ type: 'set', key: utf8('stock:pears'), value: utf8('7'), version: 2 }, opened + 6);

for (const replica of replicas) await log.bringUpToDate(replica, place);
console.log(`After ${log.length} commands`);
showDigests(replicas);

for (const engine of [first, second, third]) await engine.close();
console.log(`The stores are in ${dataDir}`);

/** The digest covers all entries and tombstones, with versions, timestamps and expiry times. */
function showDigests(handles: readonly ReplicationHandle[]): void {
  const digests = handles.map((handle) => digestState(handle.latestSnapshot(), { tombstones: true }));
  const names = ['first', 'second', 'third'];
  for (const [index, digest] of digests.entries()) console.log(`  ${names[index]!.padEnd(6)} ${digest}`);
  if (new Set(digests).size === 1) console.log('  the same state');
  else throw new Error('expected the same state everywhere');
}
