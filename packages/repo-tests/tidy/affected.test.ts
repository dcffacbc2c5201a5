/** Proves that CI skips the slow tests of a package only if a change cannot affect them. */
import { expect, test } from 'vitest';

import { changedFiles, isAffected } from '../runner/affected.ts';

const FOLDERS = [
  'packages/storage',
  'packages/engine',
  'packages/coordination',
  'packages/cli',
  'apps/htkvctl',
];

test.for([
  ['docs/guide/queues.md', []],
  ['packages/engine/test/read/long-reads.test.ts', ['packages/engine']],
  ['packages/cli/src/index.ts', ['packages/cli', 'apps/htkvctl']],
  // Only the tests of coordination depend on the engine.
  ['packages/engine/src/index.ts', FOLDERS.slice(1)],
  ['packages/base/src/bytes.ts', FOLDERS],
  ['packages/build/bundle.ts', FOLDERS],
  ['packages/repo-tests/development/trials.ts', FOLDERS],
  ['packages/deleted/src/index.ts', FOLDERS],
  ['pnpm-lock.yaml', FOLDERS],
] as const)('a change of %s', ([path, affected]) => {
  expect(FOLDERS.filter((folder) => isAffected(folder, [path]))).toEqual(affected);
});

test.for(['', '0'.repeat(40)])('everything is affected if the base is %j', (base) => {
  expect(isAffected('packages/storage', changedFiles(base))).toBe(true);
});
