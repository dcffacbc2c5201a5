/**
 * Three candidates, of which one leads at a time. The same works with a client or a node of a cluster as the store.
 *
 *     node examples/leader-election.ts [directory]
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { acquireLock, lockHolder } from '@htkv/coordination';
import { SingleNodeEngine } from '@htkv/engine';

const dataDir = process.argv[2] ?? mkdtempSync(join(tmpdir(), 'htkv-leader-'));
const store = await SingleNodeEngine.open({ dataDir });

async function stand(name: string): Promise<void> {
  const lock = await acquireLock(store, 'leader', { value: name });
  try {
    // A real leader works until `lock.signal` aborts. Its commits are refused once another one leads.
    await lock.commit([{ type: 'set', key: 'plan', value: `the plan of ${name}` }]);
    console.log(`${(await lockHolder(store, 'leader'))?.value} leads, with token ${lock.token}`);
  } finally {
    await lock.release();
  }
}

await Promise.all(['a', 'b', 'c'].map(stand));

await store.close();
console.log(`The store is in ${dataDir}`);
