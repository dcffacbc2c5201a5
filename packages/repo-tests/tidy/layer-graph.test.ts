/**
 * Proves that sources, manifests and TypeScript references follow the drawing of the layers, by reading them all, and that the
 * comparison notices each kind of difference, by changing one of them at a time in memory.
 */

import { describe, expect, test } from 'vitest';
import { disagreements, parseDrawing, reachable, type Workspace } from './layer-graph.ts';
import {
  isSource,
  listFiles,
  parseJson,
  read,
  workspacePackages,
  type WorkspacePackage,
} from './repository.ts';

const isProgram = (path: string): boolean => /^(benchmarks|examples)\/(?!test\/).*\.ts$/.test(path);
const sources = listFiles((path) => isSource(path) || isProgram(path));
const typescript = parseJson(read('tsconfig.json')) as { references: { path: string }[] };

const real: Workspace = {
  drawing: parseDrawing(read('docs/internals/architecture.md')),
  sources: new Map(sources.map((path) => [path, read(path)])),
  packages: workspacePackages(),
  rootReferences: typescript.references
    .map(({ path }) => path)
    // Neither are the tests a package, nor what a package has for browsers.
    .filter((path) => path !== 'tsconfig.tests.json' && !path.includes('/src/')),
};

test('the drawing, the imports, the manifests and the TypeScript references agree', () => {
  expect(disagreements(real)).toEqual([]);
});

test('the drawing shows the layers that are promised', () => {
  const reaches = (label: string): string[] => [...reachable(real.drawing, label)].toSorted();
  expect(reaches('base')).toEqual([]);
  expect(reaches('state')).toEqual(['base']);
  expect(reaches('storage')).toEqual(['base']);
  expect(reaches('crypto')).toEqual(['base']);
  expect(reaches('replication')).toEqual(['base', 'state']);
  expect(reaches('client')).toEqual(['base', 'replication', 'state', 'store']);
  expect(reaches('engine')).toEqual(['base', 'replication', 'state', 'storage', 'store']);
  expect(reaches('auth')).not.toContain('cli');
});

describe('a difference is noticed', () => {
  const edit = (label: string, change: (each: WorkspacePackage) => WorkspacePackage): Workspace => ({
    ...real,
    packages: real.packages.map((each) => (each.label === label ? change(each) : each)),
  });

  test('an arrow that is drawn and not used', () => {
    const drawing = new Map(real.drawing).set('replication', new Set(['state', 'storage']));
    const found = disagreements({ ...real, drawing });
    expect(found).toContain(
      'imports of packages/replication: expected [state, storage] as drawn, got [state]',
    );
    expect(found).toContain(
      'dependencies of packages/replication: expected [state, storage] as drawn, got [state]',
    );
  });

  test('a dependency that is declared and not drawn, unless only tests have it', () => {
    const declare = (kind: 'peerDependencies' | 'devDependencies'): Workspace =>
      edit('replication', (each) => ({
        ...each,
        manifest: { ...each.manifest, [kind]: { '@htkv/storage': 'workspace:^' } },
      }));
    expect(disagreements(declare('peerDependencies'))).toEqual([
      'dependencies of packages/replication: expected [state] as drawn, got [state, storage]',
    ]);
    expect(disagreements(declare('devDependencies'))).toEqual([]);
  });

  test('a source that imports what is not drawn, even a type', () => {
    const text = "import type { LogStore } from '@htkv/storage/testing';";
    const changed = new Map(real.sources).set('packages/replication/src/trial.ts', text);
    expect(disagreements({ ...real, sources: changed })).toEqual([
      'imports of packages/replication: expected [state] as drawn, got [state, storage]',
    ]);
  });

  test('a cycle that only a dependency of tests closes', () => {
    const changed = edit('base', (each) => ({
      ...each,
      manifest: { ...each.manifest, devDependencies: { '@htkv/state': 'workspace:^' } },
    }));
    expect(() => disagreements(changed)).toThrow('a cycle');
  });

  test('a TypeScript reference that was forgotten', () => {
    expect(disagreements(edit('state', (each) => ({ ...each, references: [] })))).toEqual([
      'references of packages/state/tsconfig.json: expected [packages/base] as drawn, got []',
    ]);
    expect(disagreements({ ...real, rootReferences: real.rootReferences.slice(1) })).toHaveLength(1);
  });

  test('a package that is missing from the drawing', () => {
    const [first] = real.packages;
    const stray: WorkspacePackage = {
      ...first!,
      directory: 'packages/stray',
      label: 'stray',
      references: undefined,
      manifest: { name: '@htkv/stray', version: '0.0.0' },
    };
    expect(disagreements({ ...real, packages: [...real.packages, stray] })).toEqual([
      'packages/stray is missing from the drawing',
    ]);
  });

  test('a cycle, and a line that is no arrow', () => {
    const page = (lines: string): string => ['```layers', lines, '```'].join('\n');
    const cyclic = parseDrawing(page('a -> b\nb -> a'));
    expect(() => reachable(cyclic, 'a')).toThrow('a cycle: a -> b -> a');
    expect(() => parseDrawing(page('a => b'))).toThrow('expected "a, b -> c, d"');
    expect(() => parseDrawing('no block')).toThrow('expected a ```layers block');
  });
});
