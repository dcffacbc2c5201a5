/** Proves that a real API server accepts the manifests of `k8s/`, and that scaling makes pods. `k8s/check.sh` says how. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { freePorts } from '@htkv/development/free-ports';
import { expect, test } from 'vitest';

test('the manifests are accepted under Pod Security "restricted"', async () => {
  const env = { ...process.env, PORTS: (await freePorts(3)).join(' ') };
  const { stdout } = await promisify(execFile)(join(import.meta.dirname, '../../../../k8s/check.sh'), {
    env,
  });
  expect(stdout).toMatch(/^htkv-4 .*Pending[^]*^the manifests are accepted$/m);
});
