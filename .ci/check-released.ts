/**
 * Gate: the data of every release opens with what is built, and the last release's manual and processes work with it. Runs the checks of
 * `packages/repo-tests/released` side by side; its README says what each of them holds.
 */

import { globSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root, runScript } from '../packages/repo-tests/runner/run-command.ts';
import { runSideBySide } from './side-by-side.ts';

const folder = join(root, 'packages/repo-tests/released');
const NODE_OPTIONS = ['--conditions=built', `--import=${pathToFileURL(join(folder, 'lib/source.mjs')).href}`];

await runScript(async () => {
  const releases = globSync('*/stores', { cwd: folder }).map((path) => dirname(path));
  // The longest come first.
  const checks = [
    ['last/check-examples.mjs', 'shell'],
    ['last/check-examples.mjs', 'programs'],
    ...releases
      .toSorted()
      .toReversed()
      .map((release) => ['check-data.mjs', release]),
    ['last/check-processes.mjs'],
    ['last/check-interfaces.mjs'],
  ].map(([script = '', ...names]) => ({
    name: [script, ...names].join(' '),
    command: [process.execPath, ...NODE_OPTIONS, join(folder, script), ...names],
  }));
  const ended = await runSideBySide(checks, availableParallelism(), { HTKV_SRC: root });
  for (const { name, cpuSeconds } of ended)
    console.log(`${cpuSeconds.toFixed(1).padStart(6)} CPU s  ${name}`);
  const failed = ended.filter(({ passed }) => !passed).map(({ name }) => name);
  if (failed.length > 0)
    throw new Error(`\nfailed: ${failed.join('; ')}. See packages/repo-tests/released/README.md`);
});
