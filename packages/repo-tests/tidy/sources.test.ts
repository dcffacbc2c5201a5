/**
 * Proves that every published source file opens by saying what it is, stays short, and knows nothing of the layers
 * above it, not even in a comment.
 */

import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { type LayerGraph, parseDrawing, reachable } from './layer-graph.ts';
import { isSource, listFiles, read, workspacePackages } from './repository.ts';

const linesMax = 600;
const sources = listFiles(isSource);

function opensWithComment(text: string): boolean {
  return /^(#!.*\n)?\/\*\*\n? \*?/.test(text);
}

test('there are sources to look at', () => {
  expect(sources.length).toBeGreaterThan(10);
});

test('each source file opens with a module comment', () => {
  expect(sources.filter((path) => !path.endsWith('/index.ts') && !opensWithComment(read(path)))).toEqual([]);
  expect(opensWithComment('/**\n * What it is.\n */\n')).toBe(true);
  expect(opensWithComment('#!/usr/bin/env node\n/** What it is. */\n')).toBe(true);
  expect(opensWithComment("import { a } from './a.ts';\n/** Not at the top. */\n")).toBe(false);
});

test(`no source file is longer than ${linesMax} lines`, () => {
  const lengths = sources.map((path) => ({ path, lines: read(path).trimEnd().split('\n').length }));
  expect(lengths.filter(({ lines }) => lines > linesMax)).toEqual([]);
});

/** Each calls it once for a restore or a search, not for every request. */
const MAY_COMBINE_SIGNALS = /^packages\/(backup\/src\/restore|server\/src\/console\/page)\//;

test('sources use LinkedAbort instead of AbortSignal.any, which leaks on Node 22 and 24', () => {
  const found = sources.filter((path) => read(path).includes('AbortSignal.any('));
  expect(found.filter((path) => !MAY_COMBINE_SIGNALS.test(path))).toEqual([]);
});

test('no source declares a variable with `using`, which Node 22 cannot parse', () => {
  const declaration = /^ *(?:for (?:await )?\()?(?:await )?using \w+ (?:=|of) /m;
  expect(sources.filter((path) => declaration.test(read(path)))).toEqual([]);
  expect(declaration.test('{\n  await using db = await open();')).toBe(true);
});

test('no source file names a package above its own', () => {
  const drawing = parseDrawing(read('docs/internals/architecture.md'));
  for (const { directory, label, manifest } of workspacePackages()) {
    const below = new Set([...reachable(drawing, label), label]);
    const above = [...drawing.keys()].filter((each) => !below.has(each) && !each.includes('/'));
    const names = new RegExp(`@htkv/(${above.join('|')})\\b`);
    const found = sources.filter((path) => path.startsWith(`${directory}/`) && names.test(read(path)));
    expect(found, `${manifest.name} names a package that it may not know`).toEqual([]);
  }
});

/** A package of at most this many files needs no folders. */
const flatFilesMax = 14;

const isAtRoot = (path: string): boolean => dirname(path).endsWith('/src');
/** The folder of a file. A file at the root of `src` counts as a folder of its own. */
const folderOf = (path: string): string => (isAtRoot(path) ? path : dirname(path));
/** The same, with subfolders counted as part of their top folder. */
const topFolderOf = (path: string): string => /^.*?\/src\/[^/]+/.exec(path)?.[0] ?? path;

/** Which folders import which, types included. Entry points only re-export, and are left out. */
function folderGraph(files: ReadonlyMap<string, string>, folder: (path: string) => string): LayerGraph {
  const graph = new Map<string, Set<string>>();
  for (const [path, text] of files) {
    if (path.endsWith('/index.ts')) continue;
    for (const [, target = ''] of text.matchAll(/(?: from |import\()'(\.[^']+)'/g)) {
      const [from, to] = [folder(path), folder(join(dirname(path), target))];
      if (from !== to) graph.set(from, (graph.get(from) ?? new Set()).add(to));
    }
  }
  return graph;
}

test('no files import each other, not even types or on demand', () => {
  const fileOf = (path: string): string => path;
  const graph = folderGraph(new Map(sources.map((path) => [path, read(path)])), fileOf);
  expect(graph.size).toBeGreaterThan(100);
  for (const each of graph.keys()) reachable(graph, each);
});

test.each([folderOf, topFolderOf])('no folders of a package import each other, by %o', (folder) => {
  const graph = folderGraph(new Map(sources.map((path) => [path, read(path)])), folder);
  expect(graph.size).toBeGreaterThan(10);
  for (const each of graph.keys()) reachable(graph, each);
  const cycle = new Map([
    ['p/src/a/one.ts', "import { two } from '../b/two.ts';"],
    ['p/src/b/two.ts', "import { root } from '../root.ts';"],
    ['p/src/root.ts', "import type { One } from './a/one.ts';"],
  ]);
  expect(() => reachable(folderGraph(cycle, folder), 'p/src/a')).toThrow(
    'p/src/a -> p/src/b -> p/src/root.ts -> p/src/a',
  );
});

test('the tables of folders in docs/internals/architecture.md are complete, and in the order of their imports', () => {
  const graph = folderGraph(new Map(sources.map((path) => [path, read(path)])), topFolderOf);
  const tables = [...read('docs/internals/architecture.md').matchAll(/^### `(.+)`\n\n((?:\|.*\n)+)/gm)];
  expect(tables.length).toBeGreaterThanOrEqual(3);
  for (const [, src = '', table = ''] of tables) {
    const listed = Array.from(table.matchAll(/^\| `(.+?)` /gm), ([, name]) => `${src}/${name}`);
    const inside = sources.filter((path) => path.startsWith(`${src}/`) && !path.endsWith('/index.ts'));
    expect(new Set(listed)).toEqual(new Set(inside.map(topFolderOf)));
    const upward = listed.flatMap((folder, index) =>
      listed.slice(index).flatMap((later) => (graph.get(folder)?.has(later) ? `${folder} -> ${later}` : [])),
    );
    expect(upward).toEqual([]);
  }
});

test('only index.ts is at the root of src, unless the package is small', () => {
  const isSmall = (path: string): boolean =>
    sources.filter((each) => each.startsWith(`${dirname(path)}/`)).length <= flatFilesMax;
  expect(sources.filter((path) => isAtRoot(path) && !path.endsWith('/index.ts') && !isSmall(path))).toEqual(
    [],
  );
});
