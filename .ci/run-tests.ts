/**
 * The test command. With arguments, such as a folder, it runs those tests on the sources. Without any it builds first, and runs on
 * `dist` every test that can: a thread or a program that loads a few bundles starts in a fifth of the time, and the tests start hundreds.
 */
import { spawnSync } from 'node:child_process';

import { root, runCommand, runScript } from './run-command.ts';

await runScript(() => {
  const words = process.argv.slice(2);
  if (words.length === 0) runCommand('pnpm', ['build']);
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', ...(words.length === 0 ? ['--mode=all'] : words)];
  process.exitCode = spawnSync(process.execPath, vitest, { cwd: root, stdio: 'inherit' }).status ?? 1;
});
