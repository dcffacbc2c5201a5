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

test('no source file names a package above its own', () => {
  const drawing = parseDrawing(read('docs/architecture.md'));
  for (const { directory, label, manifest } of workspacePackages()) {
    const below = new Set([...reachable(drawing, label), label]);
    const above = [...drawing.keys()].filter((each) => !below.has(each) && !each.includes('/'));
    const names = new RegExp(`@htkv/(${above.join('|')})\\b`);
    const found = sources.filter((path) => path.startsWith(`${directory}/`) && names.test(read(path)));
    expect(found, `${manifest.name} names a package that it may not know`).toEqual([]);
  }
});

/** Which folders import which; the files beside `index.ts` belong to none. */
function folderGraph(files: ReadonlyMap<string, string>): LayerGraph {
  const graph = new Map<string, Set<string>>();
  for (const [path, text] of files) {
    for (const [, target = ''] of text.matchAll(/ from '(\.[^']+)'/g)) {
      const [from, to] = [dirname(path), dirname(join(dirname(path), target))];
      if (from === to || from.endsWith('/src') || to.endsWith('/src')) continue;
      graph.set(from, (graph.get(from) ?? new Set()).add(to));
    }
  }
  return graph;
}

test('no folders of a package import each other, not even through others', () => {
  const graph = folderGraph(new Map(sources.map((path) => [path, read(path)])));
  expect(graph.size).toBeGreaterThan(10);
  for (const folder of graph.keys()) reachable(graph, folder);
  const cycle = new Map([
    ['src/a/one.ts', "import { two } from '../b/two.ts';"],
    ['src/b/two.ts', "import { three } from '../c/three.ts';"],
    ['src/c/three.ts', "import type { One } from '../a/one.ts';"],
  ]);
  expect(() => reachable(folderGraph(cycle), 'src/a')).toThrow('src/a -> src/b -> src/c -> src/a');
});
