import { spawnSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';

import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';

import { CpuTimeReporter } from './packages/repo-tests/runner/cpu-time-reporter.ts';
import { LongFilesFirst } from './packages/repo-tests/runner/long-files-first.ts';
import { reachesSources } from './packages/repo-tests/runner/reaches-sources.ts';
import { TUNING } from './packages/repo-tests/runner/run-command.ts';

/** The group with a process for each file: tests that replace modules by others, or measure the memory of their process. */
const ISOLATED = 'isolated';

/** Modes that run something else than the tests of packages and apps. */
const OTHERS: Readonly<Record<string, string>> = {
  tidy: 'packages/repo-tests/tidy/**/*.test.ts',
  benchmarks: 'benchmarks/test/**/*.test.ts',
};

/**
 * Without it, V8 collects the whole heap for every 64 MB of buffers, which is every few stores: opening one takes four times as
 * long. Not every version of Node has the option.
 */
const COUNT_BUFFERS_AS_HEAP = '--external-memory-accounted-in-global-limit';

/**
 * For tests that measure memory. While a compiler thread of V8 works, it keeps objects alive, and the pages that it has reserved
 * count as used: two readings of an unchanged heap differ by up to a megabyte.
 */
const COMPILE_IN_MAIN_THREAD = '--no-concurrent-recompilation';

/** Node 22 does not know `await using`. */
const RUNS_TESTS_ITSELF = Number.parseInt(process.versions.node, 10) >= 24;

/** Puts `dist` behind the names of the packages. */
const BUILT = '--conditions=built';
const BUILT_FOR_VITE = { resolve: { conditions: ['built', 'node'] } };

/** The group that takes `HTKV_SAMPLE` as its scale. CI tries a part of its cases for each commit, and the nightly runs try all. */
const SAMPLED = 'sampled';
const SAMPLED_FILES = [
  'sweep',
  'corruption/every-bit',
  'storage/test/threads/repair',
  'every-answer-is-true',
  'engine-is-a-store',
  'sharding/test/store-suite',
  'cluster/http-store',
];
/** Never part of that group. */
const EXHAUSTIVE = ['storage/test/crash/', 'storage/test/checkpoint/crash', 'engine/test/races/'];

/** Each group has processes of its own, which load its code once and take file after file. So none of them grows large. */
const GROUPS = {
  [ISOLATED]: /\.isolated\.test\.ts$/,
  // They replace typed arrays by proxies, which leaves the engine's code slow for the rest of the process.
  interleaved: /^packages\/engine\/test\/races\/reads/,
  [SAMPLED]: new RegExp(`^(?!.*(${EXHAUSTIVE.join('|')})).*(${SAMPLED_FILES.join('|')})\\.test\\.ts$`),
  // These two open tens of thousands of stores, which takes up to twice as long in a process that has run other files.
  races: /^packages\/engine\/test\/races\/writes/,
  crashes: /^packages\/storage\/test\/(\w+\/)?crash\b/,
  storage: /^packages\/(base|replication|state|storage)\//,
  engine: /^packages\/(adapters|engine|namespaces|sharding|store)\//,
  cli: /^(packages\/cli|apps)\//,
  above: /^/,
};

/** The kinds of files that a mode runs instead of the usual ones. */
const KINDS: Readonly<Record<string, string>> = {
  long: '{long,sweep}.test.ts',
  release: 'release.test.ts',
  browser: 'browser.test.ts',
};

/**
 * One run covers every package and every app. `HTKV_SCALE` says how much the simulations try; see `packages/repo-tests/development/trials.ts`.
 *
 * `--mode all`      runs on `dist` the tests that import no source by its path; `packages/repo-tests/runner/run-tests.ts` builds it first.
 * `--mode tidy`     runs the tests of the repository itself instead, which need a build, and `--mode benchmarks` those of the benchmarks.
 * `--mode long`     runs the files named `*.long.test.ts` and `*.sweep.test.ts` in the same way; `packages/repo-tests/runner/run-long.ts` gives each its time.
 * `--mode release`  runs those named `*.release.test.ts`, one after the other: they take minutes, or need a quiet machine.
 * `--mode browser`  runs those named `*.browser.test.ts` on `dist`: they need Chromium.
 * `--mode built`    runs the given tests with `dist` behind the names of the packages, so that what is published is what
 *                   was tested. `.ci/test-built.ts` does so, and in the threads that tests start.
 */
export default defineConfig(({ mode }) => {
  const kind = KINDS[mode];
  const files = globSync(`{packages,apps}/*/test/**/*.${kind ?? 'test.ts'}`, { cwd: import.meta.dirname })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => kind !== undefined || !/\.(long|release|browser)\.test\.ts$/.test(path));
  const groups = Array.from(
    Map.groupBy(files, (path) => {
      const [group] = Object.entries(GROUPS).find(([, pattern]) => pattern.test(path))!;
      // Storage starts few threads, and half of its tests look inside.
      if (!['all', 'long', 'browser'].includes(mode) || ['storage', 'crashes'].includes(group)) return group;
      if (!reachesSources(join(import.meta.dirname, path))) return `${group}, built`;
      // These are few and short, and each further process would load all sources again.
      return ['engine', 'cli', 'above'].includes(group) ? 'sources' : group;
    }),
    ([name, include]) => project(name, include, name.endsWith('built')),
  );
  // What hangs is told from what is slow on a machine that is busy with other things. The long run has a clock of its own.
  const timeoutMs = kind === undefined || mode === 'browser' ? 600_000 : 24 * 3_600_000;
  return {
    ssr: mode === 'built' ? BUILT_FOR_VITE : {},
    test: {
      env: {
        HTKV_SEED: process.env['HTKV_SEED'] ?? commit(),
        ...TUNING,
      },
      execArgv: hasOption(COUNT_BUFFERS_AS_HEAP) ? [COUNT_BUFFERS_AS_HEAP] : [],
      // Under Wine, the packages of the workspace are folders in `node_modules`; tests replace modules in them too.
      server: { deps: { inline: [/node_modules\/@htkv\//] } },
      // Some tests wait for the disk or for a process.
      maxWorkers: mode === 'release' ? 1 : availableParallelism() + 1,
      sequence: { sequencer: LongFilesFirst },
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      expect: { poll: { timeout: timeoutMs, interval: 5 } },
      // Only the verbose one tells of a failed test before its file has ended.
      reporters: [new CpuTimeReporter(), mode === 'long' ? 'verbose' : 'default'],
      coverage: {
        include: ['packages/*/src/**/*.ts'],
        reporter: ['text-summary', 'html', 'lcovonly'],
        reportOnFailure: true,
      },
      setupFiles: [
        'packages/repo-tests/runner/measure-file.ts',
        'packages/repo-tests/runner/compare-bytes.ts',
      ],
      projects: mode in OTHERS ? [project(mode, [OTHERS[mode]!], false)] : groups,
    },
  };
});

function project(name: string, include: string[], isBuilt: boolean): TestProjectInlineConfiguration {
  const sample = process.env['HTKV_SAMPLE'];
  return {
    extends: true,
    ...(isBuilt && { ssr: BUILT_FOR_VITE }),
    test: {
      name,
      include,
      ...(!name.startsWith(ISOLATED) && {
        isolate: false,
        setupFiles: ['packages/repo-tests/runner/free-memory.ts'],
      }),
      // Node's own loader: that of Vite turns each use of an import into a call of a getter. Only Vite's replaces modules.
      ...(RUNS_TESTS_ITSELF &&
        name !== ISOLATED && { experimental: { viteModuleRunner: false, nodeLoader: false } }),
      execArgv: [...(isBuilt ? [BUILT] : []), ...(name.startsWith(ISOLATED) ? [COMPILE_IN_MAIN_THREAD] : [])],
      env: {
        ...(isBuilt && { NODE_OPTIONS: BUILT, MODE: 'built' }),
        ...(name.startsWith(SAMPLED) && sample !== undefined && { HTKV_SCALE: sample }),
      },
    },
  };
}

function hasOption(option: string): boolean {
  return spawnSync(process.execPath, ['--v8-options'], { encoding: 'utf8' }).stdout.includes(`${option} `);
}

/** What chooses the crashes that are tried; see `packages/repo-tests/development/trials.ts`. */
function commit(): string {
  const { stdout } = spawnSync('git', ['rev-parse', '--short=12', 'HEAD'], { encoding: 'utf8' });
  return stdout?.trim() || 'no commit';
}
