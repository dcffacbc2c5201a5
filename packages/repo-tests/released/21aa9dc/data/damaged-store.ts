/** A store with one damaged key. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { SingleNodeEngine, type StoreConfig } from 'hightower-kv';

/** Creates a closed store with the keys `a`, `b` and `c`, and flips one bit in the value of `b`. */
export async function createDamagedStore(dataDir: string, config: Partial<StoreConfig> = {}): Promise<string> {
  {
    await using engine = await SingleNodeEngine.open({ dataDir, workerThreads: 0, ballastBytes: 0, ...config });
    for (const key of ['a', 'b', 'c']) await engine.put(key, `value of ${key}`);
    engine.keys().toArray();
    await engine.checkpoint();
  }
  for (const name of globSync('*', { cwd: dataDir })) {
    const bytes = readFileSync(join(dataDir, name));
    const offset = bytes.indexOf('value of b');
    if (offset === -1) continue;
    bytes[offset]! ^= 1;
    writeFileSync(join(dataDir, name), bytes);
    return dataDir;
  }
  throw new Error('no file contains the value to damage');
}
