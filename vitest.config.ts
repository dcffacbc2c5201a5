import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';

import { defineConfig } from 'vitest/config';

import { CpuTimeReporter } from './.ci/cpu-time-reporter.ts';

/** Tests that replace modules by others, or measure the memory of their process. */
const ALONE = '{packages,apps}/*/test/**/*.isolated.test.ts';

/** Tests of the benchmarks, and of what holds for the repository as a whole. */
const TIDY = ['benchmarks/test/**/*.test.ts', '.ci/tidy/**/*.test.ts'];

/**
 * One run covers every package and every app.
 *
 * `--mode tidy`   runs the tests of the repository itself and of the benchmarks instead.
 * `--mode long`   runs the files named `*.long.test.ts` instead: more seeds, minutes instead of seconds.
 * `--mode built`  runs the packages' tests with `dist` behind the names of the packages, so that what is published is what
 *                 was tested. `.ci/test-built.ts` does so on every supported Node, and in the threads that tests start.
 */
export default defineConfig(({ mode }) => {
  const long = mode === 'long';
  const built = mode === 'built';
  const packageTests = '{packages,apps}/*/test/**';
  const include = mode === 'tidy' ? TIDY : [`${packageTests}/*.${long ? '{long,sweep}.' : ''}test.ts`];
  const exclude = ['**/node_modules/**', ...(long ? [] : ['**/*.long.test.ts', ALONE])];
  return {
    ssr: built ? { resolve: { conditions: ['built', 'node'] } } : {},
    test: {
      env: {
        HTKV_SEED: process.env['HTKV_SEED'] ?? commit(),
        // Programs that tests start take half of the time to load.
        NODE_COMPILE_CACHE: join(import.meta.dirname, 'node_modules/.cache/compiled'),
      },
      // As `until` of `.ci/development/real-time.ts`, a poll ends only with its test.
      expect: { poll: { timeout: 240_000, interval: 5 } },
      // Some tests wait for the disk or for a process.
      maxWorkers: availableParallelism() + 1,
      // What hangs is told from what is slow on a machine that is busy with other things.
      testTimeout: long ? 600_000 : 240_000,
      hookTimeout: 120_000,
      reporters: [new CpuTimeReporter(), 'default'],
      setupFiles: ['.ci/measure-file.ts'],
      passWithNoTests: long,
      projects: [
        // A process for file after file, which loads the sources once.
        {
          extends: true,
          test: {
            name: 'shared',
            include,
            exclude,
            isolate: false,
            setupFiles: ['.ci/free-memory.ts'],
            experimental: { viteModuleRunner: false, nodeLoader: false },
          },
        },
        { extends: true, test: { name: 'isolated', include: long || mode === 'tidy' ? [] : [ALONE] } },
      ],
    },
  };
});

/** What chooses the crashes that are tried; see `.ci/development/trials.ts`. */
function commit(): string {
  const { stdout } = spawnSync('git', ['rev-parse', '--short=12', 'HEAD'], { encoding: 'utf8' });
  return stdout?.trim() || 'no commit';
}
