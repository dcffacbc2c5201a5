/**
 * Copies `repository` from the root's package.json, the one place where an owner sets it, into the manifest of every published
 * package. Runs before packing: a registry accepts provenance only for a package that names the repository it was built in.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { readManifest } from '../packages/build/manifest.ts';
import { root, runScript } from '../packages/repo-tests/runner/run-command.ts';
import { workspacePackages } from '../packages/repo-tests/tidy/repository.ts';

await runScript(() => {
  const url = readManifest(root).repository?.url;
  if (url === undefined) {
    throw new Error('package.json has no "repository" URL; see docs/develop/releasing.md');
  }
  for (const { directory, manifest } of workspacePackages()) {
    if (manifest.private === true) continue;
    const text = JSON.stringify({ ...manifest, repository: { type: 'git', url, directory } }, undefined, 2);
    writeFileSync(join(root, directory, 'package.json'), `${text}\n`);
  }
});
