/**
 * Gate: what is built does what its sources do. Runs the tests of what bundling can break on `dist`, on Node 22: entry points, classes
 * of errors across packages, the code of worker threads, the files of the console, and the programs. On the newest Node it runs those
 * of streams and buffers, which change between versions.
 *
 * With the argument `everywhere` it runs all tests on every supported Node, each on `dist` unless it imports a source by its path: such
 * a test would otherwise change one copy of a module, and run another.
 */
import { globSync } from 'node:fs';

import { nodeRuntimes, type NodeRuntime } from './node-runtimes.ts';
import { root, runCommand, runScript } from '../packages/repo-tests/runner/run-command.ts';

/** Below `packages` and `apps`. Each has to match a file. */
const BREAKABLE = [
  'htkvctl/test/scenarios/{exit-codes,separate-processes,threads}',
  'htkv-server/test/scenarios/first-steps',
  'adapters/test/{keyv/htkv-keyv,level/htkv-level,unstorage/htkv-driver}',
  'client/test/connection/connection',
  'crypto/test/hash/hash-threads',
  'engine/test/{lifetime/ends-by-itself,scenarios/bad-input,threads/durable-in-every-thread}',
  'server/test/{access/slow-clients,console/address,threads/threads}',
  'sharding/test/threads/threads',
];

const OF_STREAMS_AND_BUFFERS = [
  'backup/test/{backup,piece}',
  'client/test/connection/connection',
  'server/test/{access/request-bodies,routes/batches,routes/transfers}',
];

/** Threads and processes that tests start take what is published as well. Counts are not what this gate is about. */
const environment = { ...process.env, NODE_OPTIONS: '--conditions=built', HTKV_SCALE: '0.1' };

/** The test files that a pattern such as those above names, from the root. Throws if there is none. */
function testFilesOf(pattern: string): string[] {
  const files = globSync(`{packages,apps}/${pattern}{,.costly}.test.ts`, { cwd: root });
  if (files.length === 0) throw new Error(`expected a test file for ${pattern}`);
  return files;
}

function runTests(
  { version, path }: NodeRuntime,
  options: readonly string[],
  variables: NodeJS.ProcessEnv,
): void {
  console.log(`Node ${version}`);
  runCommand(path, ['node_modules/vitest/vitest.mjs', 'run', '--reporter=dot', ...options], {
    environment: variables,
    show: true,
  });
}

function runAllTests(runtime: NodeRuntime): void {
  // The counts of the simulations do not depend on the version, so one version tries them in full.
  const sample = runtime.version === process.version ? '1' : '0.1';
  runTests(runtime, ['--mode=all'], {
    ...process.env,
    HTKV_SCALE: '1',
    HTKV_SAMPLE: sample,
    HTKV_SKIP_NOTHING: '1',
  });
}

await runScript(async () => {
  // The tests are TypeScript, which the very oldest does not run.
  const runtimes = nodeRuntimes().slice(1);
  if (process.argv[2] === 'everywhere') {
    // Each is a script of its own, so that a failure does not skip the rest. The newest is the likeliest to fail.
    for (const runtime of runtimes.toReversed()) await runScript(() => runAllTests(runtime));
    return;
  }
  runTests(runtimes[0]!, ['--mode=built', ...BREAKABLE.flatMap(testFilesOf)], environment);
  runTests(runtimes.at(-1)!, ['--mode=built', ...OF_STREAMS_AND_BUFFERS.flatMap(testFilesOf)], environment);
});
