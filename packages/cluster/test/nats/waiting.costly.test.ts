/** Proves that a process stays alive while it waits for log servers that accept connections, but do not greet yet. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, onTestFinished, test } from 'vitest';

test('opening outlasts the diagnosis of a failed connection', async () => {
  let connections = 0;
  // The first connection is the client's, the second the diagnosis, and the third the next attempt.
  const log = createServer((socket) => {
    socket.on('error', () => undefined);
    connections += 1;
    if (connections === 1) socket.destroy();
    if (connections === 3) child.kill('SIGKILL');
  });
  await once(log.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void log.close());
  const options = {
    dataDir: freshDirectory(),
    servers: [`nats://127.0.0.1:${(log.address() as AddressInfo).port}`],
  };
  const program = `import { ClusterStore } from '@htkv/cluster'; await ClusterStore.open(${JSON.stringify(options)});`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', program], {
    cwd: import.meta.dirname,
    stdio: 'ignore',
  });
  await once(child, 'exit');
  expect(connections).toBe(3);
});
