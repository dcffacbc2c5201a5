/**
 * The example of the README of RKVS, line by line: namespaces, single keys, batches, more shards, snapshots.
 *
 *     node examples/namespaces.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { StorageManager } from 'hightower-kv/namespaces';

const directory = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-namespaces-'));
const text = (value: Uint8Array | undefined): string =>
  value === undefined ? 'nothing' : String(Buffer.from(value));

// 1, 2. A storage with snapshots, which saves everything every five minutes.
const storage = await StorageManager.open({
  dataDir: join(directory, 'data'),
  snapshotDir: join(directory, 'snapshots'),
  managerAutosave: { intervalMs: 300_000, filename: 'full_db_snapshot.bin' },
});

// 3. A namespace.
const name = 'my_application_data';
await storage.createNamespace(name, { maxKeys: 10_000, shardCount: 4 });
const namespace = storage.namespace(name);

// 4. Single keys.
console.log(`before 'Alice' there was ${text(await namespace.set('user:1', 'Alice'))}`);
console.log(`user:1 is ${text(await namespace.get('user:1'))}`);
console.log(`before 'Alicia' there was ${text(await namespace.update('user:1', 'Alicia'))}`);
console.log(
  `consumed ${text(await namespace.consume('user:1'))}; exists: ${await namespace.exists('user:1')}`,
);
await namespace.set('user:1', 'Bob');
await namespace.set('user:2', 'Charlie');
await namespace.set('user:3', 'David');
console.log(`deleted user:2: ${await namespace.delete('user:2')}`);

// 5. Batches.
const users = [
  ['user:1', 'Bobby'],
  ['user:4', 'Eve'],
] as const;
const set = await namespace.setMultiple(users, 'bestEffort');
console.log(`set ${set.totalProcessed} items`);
const got = await namespace.getMultiple(['user:1', 'non_existent_key'], 'allOrNothing');
console.log(`all or nothing: ${got.data === undefined ? 'nothing' : 'all'}, ${got.errors?.[0]?.message}`);
const deleted = await namespace.deleteMultiple(['user:3', 'non_existent_key_2'], 'bestEffort');
console.log(`deleted ${deleted.data?.length}, failed ${deleted.errors?.length}`);

// 6. More shards, while the namespace is in use.
await namespace.resizeShards(namespace.config.shardCount * 2);
console.log(`${namespace.config.shardCount} shards`);

// 7, 8. Snapshots, by hand and every minute.
await storage.saveAll('manual_full_snapshot.bin');
await storage.saveNamespace(name, 'my_app_snapshot.bin');
await storage.addNamespaceAutosaveTask({
  namespaceName: name,
  intervalMs: 60_000,
  filenamePattern: 'ns_{ns}_snapshot_{ts}.bin',
});

// 9. The end.
await storage.deleteNamespace(name);
await storage.close();
console.log(`The storage is in ${directory}`);
