/**
 * Gate: what is built does what its sources do. Runs the tests of what bundling can break on `dist`, on Node 22: entry points, classes
 * of errors across packages, the code of worker threads, the files of the console, and the programs. With the argument
 * `everywhere` it runs all tests on every supported Node.
 */
import { globSync } from 'node:fs';

import { nodeRuntimes } from './node-runtimes.ts';
import { root, runCommand, runScript } from './run-command.ts';

/** Below `packages` and `apps`. Each has to match a file. */
const BREAKABLE = [
  'htkvctl/test/scenarios/*',
  'htkv-server/test/scenarios/*',
  'adapters/test/keyv/htkv-keyv',
  'adapters/test/level/htkv-level',
  'adapters/test/unstorage/htkv-driver',
  'auth/test/scenarios/worker-threads',
  'client/test/connection',
  'crypto/test/hash-threads',
  'engine/test/lifetime/ends-by-itself',
  'engine/test/scenarios/bad-input',
  'engine/test/store/engine-is-a-store',
  'engine/test/threads/durable-in-every-thread',
  'namespaces/test/rkvs/faults',
  'server/test/console/console.isolated',
  'server/test/threads/threads',
  'sharding/test/threads/threads',
  'tiering/test/s3/s3-objects',
];

/** Threads and processes that tests start take what is published as well. Counts are not what this gate is about. */
const environment = { ...process.env, NODE_OPTIONS: '--conditions=built', HTKV_SCALE: '0.1' };

function filesOf(pattern: string): string[] {
  const files = globSync(`{packages,apps}/${pattern}.test.ts`, { cwd: root });
  if (files.length === 0) throw new Error(`expected a test file for ${pattern}`);
  return files;
}

await runScript(() => {
  // The tests are TypeScript, which the very oldest does not run.
  const runtimes = nodeRuntimes().slice(1);
  const isEverywhere = process.argv[2] === 'everywhere';
  const options = ['--mode=built', '--reporter=dot', ...(isEverywhere ? [] : BREAKABLE.flatMap(filesOf))];
  for (const { version, path } of isEverywhere ? runtimes : runtimes.slice(0, 1)) {
    console.log(`Node ${version}`);
    runCommand(path, ['node_modules/vitest/vitest.mjs', 'run', ...options], {
      environment: isEverywhere ? { ...environment, HTKV_SCALE: '1' } : environment,
      show: true,
    });
  }
});
