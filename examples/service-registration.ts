/**
 * Instances of a service register their addresses for as long as they live, and others look them up.
 *
 *     node examples/service-registration.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { acquireLock, lockHolder, type Lock } from '@htkv/coordination';
import { encoded, prefixed, SingleNodeEngine } from '@htkv/engine';

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-services-'));
const store = await SingleNodeEngine.open({ dataDir });

/** The entry renews itself, and expires five seconds after its process has died. */
function register(service: string, instance: string, address: string): Promise<Lock> {
  return acquireLock(store, `${service}/${instance}`, { value: address, ttl: 5_000, wait: false });
}

async function addressesOf(service: string): Promise<string[]> {
  const instances = encoded(prefixed(store, `locks/${service}/`), { key: 'text' })
    .keys()
    .toArray();
  const holders = await Promise.all(instances.map((instance) => lockHolder(store, `${service}/${instance}`)));
  return holders.flatMap((holder) => holder?.value ?? []);
}

const first = await register('api', 'first', '127.0.0.1:8001');
const second = await register('api', 'second', '127.0.0.1:8002');
console.log(`api is at ${(await addressesOf('api')).join(' and ')}`);

await first.release();
console.log(`api is at ${(await addressesOf('api')).join(' and ')}`);

await second.release();
await store.close();
console.log(`The store is in ${dataDir}`);
