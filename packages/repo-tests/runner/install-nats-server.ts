/** Builds the log server of a cluster's tests from its makers' sources, once for each machine. Needs Go, and a minute of CPU. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { NATS_FOLDER, NATS_VERSION } from '../development/nats-servers.ts';
import { runCommand, runScript } from './run-command.ts';

await runScript(() => {
  if (existsSync(join(NATS_FOLDER, 'nats-server'))) return;
  const source = `github.com/nats-io/nats-server/v2@${NATS_VERSION}`;
  // Without C code and symbols for a debugger, and with fewer collections in the compiler, the build takes a quarter less time.
  runCommand('go', ['install', '-gcflags=all=-dwarf=false', '-ldflags=-s -w', source], {
    environment: { ...process.env, GOBIN: NATS_FOLDER, CGO_ENABLED: '0', GOGC: '400' },
  });
});
