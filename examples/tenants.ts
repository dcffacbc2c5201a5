/**
 * Tenants with quotas, and sessions that expire and then no longer count against them.
 *
 *     node examples/tenants.ts [directory]
 */
import { randomUUID } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import { errorCode } from '@htkv/engine';
import { StorageManager, type Namespace } from '@htkv/namespaces';

const SESSION_MS = 1_000;
const PLANS = {
  free: { maxKeys: 2, maxTotalSize: 1_000 },
  paid: { maxKeys: 100_000, maxTotalSize: 1_000_000_000 },
};

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-tenants-'));
const storage = await StorageManager.open({ dataDir });

async function tenantOf(name: string, plan: keyof typeof PLANS): Promise<Namespace> {
  if (storage.listNamespaces().includes(name)) return storage.namespace(name);
  return storage.createNamespace(name, { ...PLANS[plan], shardCount: 1 });
}

/** Returns the id for the cookie, or undefined if the tenant has used up its quota. */
async function signIn(tenant: Namespace, user: string): Promise<string | undefined> {
  const id = randomUUID();
  try {
    await tenant.set(`session:${id}`, user, { ttl: SESSION_MS });
    return id;
  } catch (error) {
    if (errorCode(error) === 'NAMESPACES_FULL') return undefined;
    throw error;
  }
}

for (const tenant of [await tenantOf('bakery', 'free'), await tenantOf('airline', 'paid')]) {
  const ids = await Promise.all(['ada', 'alan', 'grace'].map((user) => signIn(tenant, user)));
  console.log(`${tenant.name}: ${ids.filter((id) => id !== undefined).length} of 3 signed in`);
}

await delay(SESSION_MS + 100);
for (const [name, { keyCount, totalSize }] of Object.entries(await storage.stats()))
  console.log(`${name}, after the sessions have ended: ${keyCount} keys, ${totalSize} bytes`);
await storage.close();
