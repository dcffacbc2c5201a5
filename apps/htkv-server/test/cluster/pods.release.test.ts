/**
 * Proves that the manifests of `k8s/` and the manual's procedures for them work, by running the pods as processes in
 * namespaces. Builds the log server, and the program from the sources and from the commit of 0.9.0. Requires user
 * namespaces, iproute2, Go, npm and the git history.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { has } from '@htkv/development/platform';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';

import { freshDirectory } from '../program.ts';

const root = join(import.meta.dirname, '../../../..');
/** Commands that print a tar archive of the sources. */
const SOURCES = {
  current: 'git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T -',
  released: 'git archive d4cbd00a',
};
/** The steps of the Dockerfile, without the S3 client. */
const BUILD =
  'npm install --no-package-lock --no-audit --prefer-offline && mkdir app && mv dist package.json app';

describe.runIf(has('linux'))('the shipped manifests', () => {
  const checkouts: string[] = [];
  let directory = '';

  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'htkv-images-'));
    execFileSync(process.execPath, [join(root, 'packages/repo-tests/runner/install-nats-server.ts')]);
    for (const [name, archive] of Object.entries(SOURCES)) {
      const checkout = join(directory, name);
      mkdirSync(checkout);
      const script = `${archive} | tar -x -C "$0" && cd "$0" && ${BUILD}`;
      execFileSync('bash', ['-o', 'pipefail', '-c', script, checkout], { cwd: root, stdio: 'pipe' });
      checkouts.push(checkout);
    }
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  test.for([
    ['start, restart and scale under writes', 'operate'],
    ['take new passwords with any characters', 'passwords'],
    ['restore a backup although the empty pods start first', 'restore'],
    ['upgrade 0.9.0 under writes', 'upgrade'],
  ] as const)('%s', async ([, scenario]) => {
    // All pods end with the PID namespace.
    const namespaces = ['--map-root-user', '--net', '--pid', '--mount-proc', '--kill-child'];
    const main = [process.execPath, join(import.meta.dirname, 'pods/main.ts'), scenario, ...checkouts];
    const program = spawn('setpriv', ['--pdeathsig=KILL', 'unshare', ...namespaces, ...main], {
      cwd: freshDirectory(),
      env: { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin` },
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    onTestFinished(() => void program.kill('SIGKILL'));
    expect(await once(program, 'exit')).toEqual([0, null]);
  });
});
