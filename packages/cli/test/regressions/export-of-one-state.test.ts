/** An export with `--url` read each page from the present state, and so contained half of a commit. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { expect, test, vi } from 'vitest';

import { runCommand, type Completed } from '../captured-io.ts';

const KEYS = Array.from({ length: 2100 }, (_, index) => `k${String(index).padStart(4, '0')}`);

/** Exports a server's keys, and calls `between` before the request for the second page. */
async function exported(
  between: (store: SingleNodeEngine, url: URL) => Promise<unknown>,
): Promise<Completed> {
  await using store = await SingleNodeEngine.open({ dataDir: freshDirectory(), memoryBudget: 2 ** 22 });
  await store.putMany(KEYS.map((key) => [key, 'old']));
  await using server = await serveStore({ store, port: 0, logLevel: 'silent' });
  const send = fetch;
  let pages = 0;
  using _ = vi.spyOn(globalThis, 'fetch').mockImplementation(async (target, init) => {
    const url = new URL(target);
    if (url.searchParams.get('limit') === '1000' && (pages += 1) === 2) await between(store, url);
    return send(target, init);
  });
  return await runCommand(['export', '--url', server.url]);
}

test('an export from a server shows one state', async () => {
  const { code, stdout } = await exported((store) => store.putMany(KEYS.map((key) => [key, 'new'])));
  expect([code, stdout.match(/"old"/g)?.length]).toEqual([0, KEYS.length]);
});

test('an export that loses its state fails', async () => {
  const { code, stderr } = await exported((_, { origin, searchParams }) =>
    fetch(`${origin}/snapshots/${searchParams.get('snapshot')}`, { method: 'DELETE' }),
  );
  expect(code).not.toBe(0);
  expect(stderr).toMatch(/the export is incomplete.*\(ENGINE_SNAPSHOT_LOST\)/s);
});
