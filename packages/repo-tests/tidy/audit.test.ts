/** Proves that the audit queries every library of an inventory, and fails on an advisory or an error. The registry is a mock. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { createGunzip } from 'node:zlib';

import { expect, test } from 'vitest';

import { inventoryOf } from '../../build/inventory.ts';

const ROOT = join(import.meta.dirname, '../../..');
const LIBRARIES = [
  ['@scope/one', '1.0.0'],
  ['two', '1.0.0'],
  ['two', '2.0.0'],
  ['two', '2.0.0'],
] as const;
const ADVISORY = { id: 1, title: 'a flaw', severity: 'low', vulnerable_versions: '<2.0.0' };

test.for([
  { status: 200, advisories: {}, exitCode: 0 },
  { status: 200, advisories: { two: [ADVISORY] }, exitCode: 1 },
  { status: 403, advisories: {}, exitCode: 1 },
])('status $status with $advisories gives exit code $exitCode', async ({ status, advisories, exitCode }) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'htkv-inventory-'));
  const modules = LIBRARIES.map(([name, version], index) => {
    const directory = join(folder.path, `${index}/node_modules/${name}`);
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'package.json'), JSON.stringify({ name, version, license: 'MIT' }));
    return join(directory, 'lib/index.js');
  });
  const file = join(folder.path, 'sbom.cdx.json');
  writeFileSync(file, inventoryOf(ROOT, modules));

  let queried: unknown;
  await using registry = createServer((request, response) => {
    if (!request.url!.endsWith('/advisories/bulk')) {
      response.writeHead(404).end('{}');
      return;
    }
    void json(request.pipe(createGunzip())).then((body) => {
      queried = body;
      return response.writeHead(status).end(JSON.stringify(advisories));
    });
  }).listen(0, '127.0.0.1');
  await once(registry, 'listening');
  const { address, port } = registry.address() as AddressInfo;
  const env = {
    PATH: process.env['PATH'],
    HOME: folder.path,
    npm_config_registry: `http://${address}:${port}`,
    npm_config_update_notifier: 'false',
  };
  const audit = execFile(process.execPath, [join(ROOT, '.ci/audit.ts'), file], { env });
  await once(audit, 'exit');

  expect(queried).toEqual({ '@scope/one': ['1.0.0'], two: ['1.0.0', '2.0.0'] });
  expect(audit.exitCode).toBe(exitCode);
});
