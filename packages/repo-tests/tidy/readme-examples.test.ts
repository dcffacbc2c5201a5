/**
 * Proves that every TypeScript example of a page compiles under the rules of the workspace and runs. Each is put into a copy of
 * the package that it belongs to.
 */

import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { blocksOf, forWorkspace, tutorialSteps } from './manual-programs.ts';
import { listFiles, workspacePackages } from './repository.ts';
import { TrialWorkspace } from './trial-workspace.ts';

const members = workspacePackages().filter(({ directory }) => /^(packages|apps)\//.test(directory));

/** The package that a page or an example belongs to, so that it finds what it imports. */
function homeOf(page: string, text: string): string {
  const member = members.find(({ directory }) => page === `${directory}/README.md`);
  const name = /from '@htkv\/(?!engine|state|crypto)([\w-]+)/.exec(text)?.[1] ?? 'engine';
  const directory = member?.directory ?? `packages/${name}`;
  // The server's tests depend on both `coordination` and the engine, and on both `open` and the layers beside it.
  const hasLayer = directory === 'packages/open' && /@htkv\/(adapters|namespaces)/.test(text);
  return directory === 'packages/coordination' || hasLayer ? 'packages/server' : directory;
}

/** The tutorial's blocks are fragments, so its examples are the whole program after each step. */
function examplesOf(page: string): string[] {
  return page === 'docs/start.md' ? tutorialSteps().map(({ text }) => text) : blocksOf(page, 'ts');
}

const examples = listFiles((path) =>
  /^(?:README\.md|docs\/.*\.md|(?:packages|apps)\/[^/]+\/README\.md)$/.test(path),
).flatMap((page) =>
  examplesOf(page).map((example, index) => {
    const text = forWorkspace(example);
    const directory = homeOf(page, text);
    return {
      name: `${page}, example ${index + 1}`,
      path: `${directory}/src/example-${index + 1}-of-${page.replaceAll(/\W/g, '-').toLowerCase()}.ts`,
      text,
    };
  }),
);

beforeAll(() => {
  vi.stubEnv('HTKV_MASTER_KEY', '01'.repeat(32));
  return () => void vi.unstubAllEnvs();
});
let trial: TrialWorkspace;

beforeAll(() => {
  trial = new TrialWorkspace(
    members.map(({ label }) => label),
    { isBuilt: true },
  );
  for (const { path, text } of examples) trial.write(path, text);
});

afterEach(() => {
  for (const directory of [
    'data',
    'kv-data',
    'kv-backup',
    'kv-restored',
    'namespaces',
    'shards',
    'snapshots',
  ])
    trial.remove(directory);
});

afterAll(() => trial[Symbol.dispose]());

test('there are examples, and the tutorial and the recipes are among them', () => {
  expect(examples.map(({ name }) => name)).toContain('docs/start.md, example 5');
  expect(examples.map(({ name }) => name)).toContain('docs/recipes/list-page.md, example 1');
  expect(examples.length).toBeGreaterThanOrEqual(5);
});

test('the oldest Node can parse them: it has no `using`', () => {
  expect(examples.filter(({ text }) => /^\s*(await )?using /m.test(text)).map(({ name }) => name)).toEqual(
    [],
  );
});

test('all of them compile', () => {
  const files = examples.map(({ path }) => path);
  trial.write('examples.json', JSON.stringify({ extends: './tsconfig.tests.json', include: files }));
  expect(trial.typescript('examples.json')).toEqual({ passed: true, output: '' });
});

// The tutorial and the recipes run in `manual-programs.test.ts`, which also compares what they print.
test.for(examples.filter(({ name }) => !/^docs\/(start\.md|recipes\/)/.test(name)))(
  '$name runs',
  ({ path }) => {
    const { passed, output } = trial.node(path);
    expect(output).not.toBe('');
    expect(passed, output).toBe(true);
  },
);
