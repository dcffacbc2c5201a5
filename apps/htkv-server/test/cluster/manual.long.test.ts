/**
 * Proves that the steps of "From one node to five" in docs/operate/cluster.md work as they are written. They name ports, so they run in
 * network and process namespaces of their own.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { NATS_SERVER } from '@htkv/development/nats-servers';
import { expect, test } from 'vitest';

import { freshDirectory } from '../program.ts';

const root = join(import.meta.dirname, '../../../..');

test.runIf(NATS_SERVER !== undefined && process.platform === 'linux')(
  'five nodes hold what one was given, and lose one of them',
  async () => {
    const section = /^## From one node to five$[^]*?^## /m.exec(
      readFileSync(join(root, 'docs/operate/cluster.md'), 'utf8'),
    )![0];
    const steps = Array.from(section.matchAll(/^```sh syntax\n([^]*?)^```$/gm), ([, lines]) => lines);
    const cwd = freshDirectory();
    const programs = join(cwd, 'node_modules/.bin');
    mkdirSync(programs, { recursive: true });
    symlinkSync(NATS_SERVER!, join(programs, 'nats-server'));
    for (const name of ['htkv-server', 'htkvctl']) {
      const script = `#!/bin/sh\nexec '${process.execPath}' --no-warnings '${root}/apps/${name}/src/bin.ts' "$@"\n`;
      writeFileSync(join(programs, name), script, { mode: 0o755 });
    }

    const namespaces = ['--map-root-user', '--net', '--pid', '--mount-proc', '--kill-child'];
    const { stdout, stderr } = await promisify(execFile)(
      'unshare',
      [...namespaces, 'bash', '-e', '-o', 'pipefail', '-c', `ip link set lo up\n${steps.join('')}`],
      { cwd, env: { PATH: `${programs}:${process.env['PATH']}` } },
    );
    expect(stdout).toMatch(/^Hello\n?[^]*^node-5\t(running|fetching)[^]*^1000$/m);
    expect(stderr).toContain('node-5 is no longer a member');
  },
);
