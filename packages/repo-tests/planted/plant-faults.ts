/**
 * Proves that the tests find things: runs them with each fault of this folder in turn, at the scale of CI, and expects a
 * failure. Words as arguments choose the faults whose names contain one; `--minutes` stops in time, and begins with other
 * faults for each commit. Ends with 1 if a fault survives.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';

import { root, runCommand } from '../runner/run-command.ts';
import { plantedFaults, type PlantedFault } from './faults.ts';

const { values, positionals: words } = parseArgs({
  options: { minutes: { type: 'string', default: 'Infinity' } },
  allowPositionals: true,
});
const endsAt = Date.now() + Number(values.minutes) * 60_000;
if (!(endsAt > Date.now())) throw new RangeError(`expected --minutes above 0, got ${values.minutes}`);

/** The first test that fails; undefined if none does before the time is up. */
function firstFailure({ name, tests }: PlantedFault): string | undefined {
  const loader = pathToFileURL(join(root, 'packages/repo-tests/planted/load-with-fault.ts'));
  const vitest = join(root, 'node_modules/vitest/vitest.mjs');
  const { stdout, stderr } = spawnSync(process.execPath, [vitest, 'run', '--bail=1', ...tests], {
    cwd: root,
    env: {
      ...process.env,
      NO_COLOR: '1',
      HTKV_SCALE: '1',
      HTKV_PLANTED: name,
      NODE_OPTIONS: `--import=${loader.href}`,
    },
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    ...(endsAt < Infinity && { timeout: Math.max(1, Math.ceil(endsAt - Date.now())) }),
  });
  // A file that cannot be loaded has no test name after it, and proves nothing.
  return /^ FAIL .*?(\S+\.test\.ts) > /m.exec(stdout + stderr)?.[1];
}

const chosen = plantedFaults().filter(
  ({ name }) => words.length === 0 || words.some((word) => name.includes(word)),
);
if (chosen.length === 0)
  throw new RangeError(`expected part of the name of a fault, got ${words.join(', ')}`);
const first = Number.parseInt(runCommand('git', ['rev-parse', '--short=8', 'HEAD']), 16) % chosen.length;
let [found, survived] = [0, 0];
for (const fault of [...chosen.slice(first), ...chosen.slice(0, first)]) {
  const failure = firstFailure(fault);
  if (failure === undefined && Date.now() >= endsAt) break;
  if (failure === undefined) survived += 1;
  else found += 1;
  console.log(failure === undefined ? `SURVIVED  ${fault.name}` : `found     ${fault.name} (${failure})`);
}
const untried = chosen.length - found - survived;
console.log(`found ${found} of ${chosen.length} planted faults; ${survived} survived, ${untried} not tried`);
if (survived > 0) process.exitCode = 1;
