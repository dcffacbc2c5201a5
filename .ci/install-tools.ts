/**
 * Tools that only gates need, such as other versions of Node. They are no part of the workspace, so `pnpm start` and `pnpm test`
 * never fetch them. Each folder of `.ci/tools` is one set: a package.json with exact versions, its lockfile, and a
 * pnpm-workspace.yaml with the supply-chain rules of the root.
 *
 *     const folder = installTools('node');            // the absolute path of .ci/tools/node, installed
 *     join(folder, 'node_modules/node26/bin/node')    // what package.json there names
 *
 *     node .ci/install-tools.ts node loaders          // several, before gates that run side by side ask for them
 *
 * A set that is installed already takes a tenth of a second. To add one, copy `.ci/tools/node/{package.json,pnpm-workspace.yaml}`,
 * change the dependencies and the `allowBuilds`, run `npx -y pnpm@12 install` in the new folder, and commit the lockfile.
 */

import { join } from 'node:path';
import { root, runCommand } from '../packages/repo-tests/runner/run-command.ts';

export function installTools(name: string): string {
  const folder = join(root, '.ci/tools', name);
  runCommand('pnpm', ['install', '--frozen-lockfile', '--silent'], { directory: folder });
  return folder;
}

if (import.meta.main) for (const name of process.argv.slice(2)) installTools(name);
