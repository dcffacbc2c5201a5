/** This store with a continuous backup to a directory beside it. A workload ends when its writes are there too. */
import { join } from 'node:path';

import { continuousBackup } from '@htkv/backup';
import { SingleNodeEngine } from '@htkv/engine';

import { LEVEL, storeOf } from './htkv.ts';
import type { Encoding, Store } from './store.ts';

export async function open(directory: string, encoding: Encoding): Promise<Store> {
  const engine = await SingleNodeEngine.open({ ...LEVEL, dataDir: join(directory, 'store') });
  const backup = await continuousBackup(engine, { to: join(directory, 'backup') });
  const store = storeOf(engine, encoding);
  return {
    ...store,
    async sync() {
      await store.sync();
      await backup.flush();
    },
    async close() {
      await backup.close();
      await store.close();
    },
  };
}
