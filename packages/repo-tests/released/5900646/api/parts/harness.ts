/** That of the first release's program, and what the parts here need besides. */
import { SingleNodeEngine, type StoreConfig } from 'hightower-kv';

import { freshPath, text } from '../../../api/parts/harness.ts';

export { codeOf, counts, freshPath, holds, is, text } from '../../../api/parts/harness.ts';

export const FAR = Date.UTC(2200, 0, 1);

export const bytes = (value: string): Uint8Array => new TextEncoder().encode(value);

export function openEngine(config: Partial<StoreConfig> = {}): Promise<SingleNodeEngine> {
  return SingleNodeEngine.open({ dataDir: freshPath(), workerThreads: 0, ballastBytes: 0, memoryBudget: 8 * 1024 ** 2, ...config });
}

export async function texts(items: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<(string | undefined)[]> {
  const found = [];
  for await (const item of items) found.push(text(item));
  return found;
}
