/** Proves that a request at the holder of a read lease needs no barrier, and that a revoked key is refused there at once. */
import { until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { keyAt, servedPair } from './served-cluster.ts';

test('a holder checks the token and reads under its lease', async () => {
  const { a, b } = await servedPair({ readLeases: true });
  const { keyId, headers } = await keyAt(a, 'admin');
  await keyAt(a, 'read');
  await a.cluster.put('k', 'v');
  await until(async () => {
    expect((await b.send('GET /values/k', undefined, headers)).status).toBe(200);
    return b.cluster.stats().leaseReads > 0;
  });
  expect((await b.send('GET /metrics', undefined, headers)).text).toMatch(
    /^htkv_cluster_lease_reads_total [1-9]/m,
  );
  await a.auth.revokeApiKey(keyId);
  expect((await b.send('GET /values/k', undefined, headers)).status).toBe(401);
});
