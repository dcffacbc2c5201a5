/** A store in a directory of one test's own. */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine, type BytesLike } from '@htkv/engine';

/** The directory of a store with these entries that was closed in good order. */
export async function storeOf(
  entries: Iterable<readonly [key: BytesLike, value: BytesLike]>,
  maxSegmentSize?: number,
): Promise<string> {
  const dataDir = join(freshDirectory(), 'store');
  const engine = await SingleNodeEngine.open({ dataDir, maxSegmentSize });
  for (const [key, value] of entries) engine.putSync(key, value);
  await engine.close();
  return dataDir;
}
