/** Proves that a server without `CLUSTER_SERVERS` does not load the client of NATS, by making every import of it fail. */
import { expect, test } from 'vitest';

import { addressOf, freshDirectory, run, start } from '../program.ts';

const HOOK = `import { registerHooks } from 'node:module';
registerHooks({
  resolve(name, context, next) {
    if (name.startsWith('@nats-io/')) throw new Error('NATS is loaded');
    return next(name, context);
  },
});`;

test('a plain server serves without NATS, and a node needs it', async () => {
  const NODE_OPTIONS = `${process.env['NODE_OPTIONS'] ?? ''} --import=data:text/javascript,${encodeURIComponent(HOOK)}`;
  const url = await addressOf(start([], { NODE_OPTIONS, DATA_DIR: freshDirectory() }));
  expect((await fetch(`${url}/values/k`, { method: 'PUT', body: 'v' })).status).toBe(201);

  const node = await run([], {
    NODE_OPTIONS,
    DATA_DIR: freshDirectory(),
    CLUSTER_SERVERS: 'nats://log.invalid',
  });
  expect(node).toMatchObject({ code: 1, stderr: expect.stringContaining('NATS is loaded') });
});
