/**
 * Runs every gate except the tests of the sources, and goes on after a failure, so that one run tells everything. Ends
 * with a line `N passed, N failed`. Names of gates as arguments run just those; `--release` runs those of platforms and
 * packaging, and the slow ones, which run each night and before a release: `npx -y pnpm@12 test:release`.
 *
 * The build comes first and alone, then what several gates share: the tarballs, and their tools. All other gates only read the checkout, and run side by side: those that take longest begin.
 * `--serial` runs them one at a time, as `.ci/run` does beside the tests.
 */

import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { changedFiles, isAffected } from '../packages/repo-tests/runner/affected.ts';
import { type EndedProgram, type Program, runSideBySide } from './side-by-side.ts';

interface Gate extends Program {
  /** What it looks at. */
  readonly of: 'sources' | 'build' | 'tarballs';
  /** Whether it checks a platform or the packaging, or takes too long for every change. */
  readonly isForRelease?: boolean;
  /** If set, it runs unasked only when the change since `HTKV_BASE` can affect one of these packages. */
  readonly subjects?: readonly string[];
}

const build: Program = { name: 'build', command: ['pnpm', 'build'] };
const pack: Program = { name: 'pack', command: ['node', '.ci/pack-packages.ts'] };
/** What several gates install; two of them would disturb each other. */
const tools: Program = {
  name: 'tools',
  command: ['node', '.ci/install-tools.ts', 'node', 'loaders'],
};

const gates: readonly Gate[] = [
  { name: 'released', of: 'build', command: ['node', '.ci/check-released.ts'] },
  {
    name: 'browser',
    of: 'build',
    subjects: ['packages/cli', 'packages/server'],
    command: ['pnpm', 'exec', 'vitest', 'run', '--mode', 'browser'],
  },
  { name: 'tidy', of: 'build', command: ['pnpm', 'exec', 'vitest', 'run', '--mode', 'tidy'] },
  {
    name: 'path-length',
    of: 'build',
    command: ['node', '--conditions=built', 'benchmarks/path-length/check.ts'],
  },
  // Without `skipLibCheck`: a signature may name an internal member, which the declarations lack.
  {
    name: 'declarations',
    of: 'build',
    command: ['pnpm', 'exec', 'tsc', '-p', '.ci/tsconfig.declarations.json'],
  },
  { name: 'lint', of: 'sources', command: ['pnpm', 'lint'] },
  { name: 'types', of: 'sources', command: ['pnpm', 'types'] },
  { name: 'boundaries', of: 'sources', command: ['pnpm', 'boundaries'] },
  { name: 'format', of: 'sources', command: ['pnpm', 'format:check'] },
  { name: 'start', of: 'sources', command: ['pnpm', 'start'] },

  {
    name: 'nats',
    of: 'sources',
    isForRelease: true,
    command: ['node', 'packages/repo-tests/runner/install-nats-server.ts'],
  },
  {
    name: 'postgres',
    of: 'sources',
    isForRelease: true,
    command: ['node', 'packages/repo-tests/runner/install-postgres.ts'],
  },
  { name: 'windows', of: 'build', isForRelease: true, command: ['node', '.ci/check-windows.ts'] },
  { name: 'built', of: 'build', isForRelease: true, command: ['node', '.ci/test-built.ts'] },
  { name: 'smoke', of: 'tarballs', isForRelease: true, command: ['node', '.ci/smoke.ts'] },
  { name: 'packages', of: 'tarballs', isForRelease: true, command: ['node', '.ci/check-packages.ts'] },
  { name: 'install', of: 'sources', isForRelease: true, command: ['node', '.ci/check-install.ts'] },
  {
    name: 'slow',
    of: 'sources',
    isForRelease: true,
    command: ['pnpm', 'exec', 'vitest', 'run', '--mode', 'release'],
  },
  {
    name: 'benchmarks',
    of: 'build',
    isForRelease: true,
    command: ['pnpm', 'exec', 'vitest', 'run', '--mode', 'benchmarks'],
  },
  { name: 'memory', of: 'build', isForRelease: true, command: ['node', '.ci/check-memory.ts'] },
  { name: 'kubernetes', of: 'sources', isForRelease: true, command: ['node', '.ci/check-kubernetes.ts'] },
  { name: 's3', of: 'sources', isForRelease: true, command: ['node', '.ci/test-s3.ts'] },
  {
    name: 'runtimes',
    of: 'sources',
    isForRelease: true,
    command: ['node', '.ci/check-install.ts', 'everywhere'],
  },
  { name: 'windows-all', of: 'build', isForRelease: true, command: ['node', '.ci/check-windows.ts', 'all'] },
  { name: 'rehearsal', of: 'sources', isForRelease: true, command: ['node', '.ci/rehearse-release.ts'] },
  { name: 'reference', of: 'sources', isForRelease: true, command: ['node', '.ci/reference.ts'] },
  { name: 'bundlers', of: 'tarballs', isForRelease: true, command: ['node', '.ci/check-bundlers.ts'] },
  { name: 'integrations', of: 'sources', isForRelease: true, command: ['node', '.ci/check-integrations.ts'] },
  {
    name: 'built-all',
    of: 'build',
    isForRelease: true,
    command: ['node', '.ci/test-built.ts', 'everywhere'],
  },
];

const { values, positionals: wanted } = parseArgs({
  options: { release: { type: 'boolean', default: false }, serial: { type: 'boolean', default: false } },
  allowPositionals: true,
});
const names = [build, ...gates].map(({ name }) => name);
const unknown = wanted.filter((name) => !names.includes(name));
if (unknown.length > 0) throw new RangeError(`expected ${names.join(', ')}, got ${unknown.join(', ')}`);

const changed = changedFiles();
const chosen = gates.filter(({ name, isForRelease = false, subjects }) =>
  wanted.length === 0
    ? isForRelease === values.release && subjects?.some((folder) => isAffected(folder, changed)) !== false
    : wanted.includes(name),
);
const needsBuild = wanted.includes(build.name) || chosen.some((gate) => gate.of !== 'sources');
const preparations = [
  ...(chosen.some((gate) => gate.of === 'tarballs') ? [pack] : []),
  ...(chosen.filter(({ isForRelease }) => isForRelease).length > 1 ? [tools] : []),
];
// Those for a release have the machine to themselves; of the others some wait for the disk most of the time.
const lanes =
  values.serial || chosen.length === 1 || chosen.some(({ isForRelease }) => isForRelease)
    ? 1
    : availableParallelism() + 1;
const verdicts: EndedProgram[] = [
  ...(needsBuild ? await runSideBySide([build], 1) : []),
  ...(await runSideBySide(preparations, 2)),
  ...(await runSideBySide(chosen, lanes)),
];

console.log('\n=== gates');
for (const { name, passed, seconds, cpuSeconds } of verdicts) {
  console.log(
    `${passed ? 'passed' : 'FAILED'}  ${name.padEnd(12)}  ${seconds.toFixed(1).padStart(6)} s, ${cpuSeconds.toFixed(1).padStart(6)} CPU s`,
  );
}
const failed = verdicts.filter(({ passed }) => !passed).length;
console.log(`${verdicts.length - failed} passed, ${failed} failed`);
if (failed > 0) process.exitCode = 1;
