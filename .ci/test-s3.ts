/**
 * Release gate: the cold tier and continuous backup work with versitygw, a real server of S3. Go builds it, which takes minutes, once for each machine.
 */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

import { runCommand, runScript, runTool } from '../packages/repo-tests/runner/run-command.ts';

const VERSION = 'v1.8.0';

await runScript(() => {
  const folder = join(
    process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'),
    `htkv/versitygw-${VERSION}`,
  );
  const program = join(folder, 'versitygw');
  if (!existsSync(program)) {
    const source = `github.com/versity/versitygw/cmd/versitygw@${VERSION}`;
    runCommand('go', ['install', source], { environment: { ...process.env, GOBIN: folder } });
  }
  const environment = { ...process.env, HTKV_VERSITYGW: program };
  runTool('vitest/vitest.mjs', ['run', 'packages/backup/test/s3/real-server'], { environment, show: true });
});
