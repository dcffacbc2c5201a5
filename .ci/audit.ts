/**
 * Runs `npm audit` on the libraries of a CycloneDX inventory: `node .ci/audit.ts FILE`. Exits with 1 if one has an
 * advisory, or if the registry cannot be queried.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { Component } from '../packages/build/inventory.ts';

const { components } = JSON.parse(readFileSync(process.argv[2]!, 'utf8')) as { components: Component[] };
const dependencies: Record<string, string> = {};
const packages: Record<string, object> = { '': { dependencies } };
for (const { name, version } of components) {
  // An alias, because a library can be bundled in several versions.
  const alias = `${name}-${version}`;
  dependencies[alias] = `npm:${name}@${version}`;
  packages[`node_modules/${alias}`] = { name, version };
}

using project = mkdtempDisposableSync(join(tmpdir(), 'htkv-audit-'));
writeFileSync(join(project.path, 'package.json'), JSON.stringify({ dependencies }));
writeFileSync(join(project.path, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages }));
console.log(`auditing ${components.length} bundled libraries`);
process.exitCode =
  spawnSync('npm', ['audit', '--audit', '--package-lock-only'], { cwd: project.path, stdio: 'inherit' })
    .status ?? 1;
