/** Builds the log server of a cluster's tests from its makers' sources, once for each machine. Needs Go, and a minute and a half of CPU. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { NATS_FOLDER, NATS_VERSION } from '../development/nats-servers.ts';
import { runCommand, runScript } from './run-command.ts';

await runScript(() => {
  if (existsSync(join(NATS_FOLDER, 'nats-server'))) return;
  const source = `github.com/nats-io/nats-server/v2@${NATS_VERSION}`;
  runCommand('go', ['install', source], { environment: { ...process.env, GOBIN: NATS_FOLDER } });
});
