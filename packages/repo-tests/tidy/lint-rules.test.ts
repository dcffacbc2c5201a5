/**
 * Proves that the lint rules on imports and purity bite. A copy of the workspace is made in the temporary folder with the real
 * configuration; one test sees the linter pass, and the others each break one rule and see it fail for that reason.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { TrialWorkspace } from './trial-workspace.ts';

const deep =
  "import { CodedError } from '@htkv/base/src/coded-error.ts';\n\nexport const error: typeof CodedError = CodedError;\n";

let trial: TrialWorkspace;

beforeAll(() => {
  trial = new TrialWorkspace(['base', 'state', 'storage', 'replication']);
});

afterAll(() => trial[Symbol.dispose]());

describe('lint', () => {
  const cases: readonly { name: string; path: string; text: string; rule: string }[] = [
    {
      name: 'an arrow that points up',
      path: 'packages/replication/src/trial.ts',
      text: "import { name } from '@htkv/storage';\n\nexport const copy: string = name;\n",
      rule: 'no-restricted-imports',
    },
    { name: 'a deep import', path: 'packages/state/src/trial.ts', text: deep, rule: 'no-restricted-imports' },
    {
      name: 'a module of Node in a pure folder',
      path: 'packages/state/src/trial.ts',
      text: "import { hostname } from 'node:os';\n\nexport const host: string = hostname();\n",
      rule: 'no-restricted-imports',
    },
    {
      name: 'a clock in a pure folder',
      path: 'packages/state/src/trial.ts',
      text: 'export const now: number = Date.now();\n',
      rule: 'no-restricted-globals',
    },
    {
      name: 'a clock by its constructor',
      path: 'packages/replication/src/trial.ts',
      text: 'export const now: number = new Date().getTime();\n',
      rule: 'no-restricted-globals',
    },
    {
      name: 'randomness in a pure folder',
      path: 'packages/replication/src/trial.ts',
      text: 'export const dice: number = Math.random();\n',
      rule: 'no-restricted-properties',
    },
    {
      name: 'randomness of the platform in a pure folder',
      path: 'packages/state/src/trial.ts',
      text: 'export const id: string = crypto.randomUUID();\n',
      rule: 'no-restricted-globals',
    },
    {
      name: 'a timer in the pure format folder',
      path: 'packages/storage/src/format/trial.ts',
      text: 'export const later: unknown = setTimeout(String, 1);\n',
      rule: 'no-restricted-globals',
    },
    {
      name: 'the file system beside the file-system seam',
      path: 'packages/storage/src/log/trial.ts',
      text: "import { openSync } from 'node:fs';\n\nexport const open: typeof openSync = openSync;\n",
      rule: 'no-restricted-imports',
    },
    {
      name: 'a global that Node 22 lacks',
      path: 'packages/state/test/trial.ts',
      text: 'export const stack: unknown = new AsyncDisposableStack();\n',
      rule: 'no-restricted-globals',
    },
    {
      name: 'such a global in a pure folder',
      path: 'packages/state/src/trial.ts',
      text: 'export const stack: unknown = new DisposableStack();\n',
      rule: 'no-restricted-globals',
    },
    {
      name: 'a default export',
      path: 'packages/state/src/trial.ts',
      text: "const name = 'trial';\nexport default name;\n",
      rule: 'no-default-export',
    },
  ];

  test('a file that breaks no rule passes in each of those places', () => {
    const paths = new Set(cases.map(({ path }) => path));
    for (const path of paths) trial.write(path, 'export const fine: number = 1;\n');
    const result = trial.lint(...paths);
    for (const path of paths) trial.remove(path);
    expect(result).toMatchObject({ passed: true });
  });

  test.for(cases)('$name is refused', ({ path, text, rule }) => {
    trial.write(path, text);
    const result = trial.lint(path);
    trial.remove(path);
    expect(result.passed).toBe(false);
    expect(result.output).toContain(rule);
  });

  test.for(['packages/storage/src/fs/node-trial.ts', 'packages/storage/src/fs/lock/directory-lock.ts'])(
    'the file system is allowed in %s',
    (path) => {
      trial.write(
        path,
        "import { openSync } from 'node:fs';\n\nexport const open: typeof openSync = openSync;\n",
      );
      const result = trial.lint(path);
      trial.remove(path);
      expect(result).toMatchObject({ passed: true });
    },
  );

  test('a cycle inside a package is refused', () => {
    trial.write('packages/state/src/left.ts', "export { right as left } from './right.ts';\n");
    trial.write('packages/state/src/right.ts', "export { left as right } from './left.ts';\n");
    const result = trial.lint('packages/state/src/left.ts');
    trial.remove('packages/state/src/left.ts');
    trial.remove('packages/state/src/right.ts');
    expect(result.passed).toBe(false);
    expect(result.output).toContain('no-cycle');
  });
});
