/** Checks that relative links, including their anchors, and the source paths named in the manual exist. */

import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { exists, isSource, listFiles, read } from './repository.ts';

/** Pages without code blocks and inline code, in which `#` and `[]()` mean something else. */
function prose(text: string): string {
  return text
    .replace(/^(```|~~~)[\s\S]*?^\1[^\n]*$/gm, '')
    .replace(/`[^`\n]*`/g, (code) => 'x'.repeat(code.length));
}

function headings(text: string): string[] {
  const withoutBlocks = text.replace(/^(```|~~~)[\s\S]*?^\1[^\n]*$/gm, '');
  return Array.from(withoutBlocks.matchAll(/^#{1,6} +(.+?) *$/gm), ([, title = '']) => title);
}

/** The fragment that a heading is reached by, as forges and editors make it. */
function fragment(title: string): string {
  return title
    .toLowerCase()
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(' ', '-');
}

function brokenLinks(path: string, text: string): string[] {
  const broken: string[] = [];
  for (const [, target = ''] of prose(text).matchAll(/\]\(([^)\s]+)\)/g)) {
    if (/^[a-z]+:/.test(target)) continue;
    const [file = '', anchor] = target.split('#');
    const resolved = file === '' ? path : posix.join(posix.dirname(path), file);
    const found =
      resolved.startsWith('..') || !exists(resolved)
        ? false
        : anchor === undefined || headings(read(resolved)).some((title) => fragment(title) === anchor);
    if (!found) broken.push(`${path}: ${target}`);
  }
  return broken;
}

const pages = listFiles((path) => path.endsWith('.md'));

test('every relative link leads to a file and a heading that exist', () => {
  expect(pages.length).toBeGreaterThan(5);
  expect(pages.flatMap((path) => brokenLinks(path, read(path)))).toEqual([]);
});

test('a broken link is noticed', () => {
  const page = 'README.md';
  expect(brokenLinks(page, 'see [it](docs/nowhere.md)')).toEqual(['README.md: docs/nowhere.md']);
  expect(brokenLinks(page, 'see [it](docs/internals/architecture.md#nothing-of-the-kind)')).toHaveLength(1);
  expect(
    brokenLinks(page, 'see [it](docs/internals/architecture.md#reading-order), not `[code](x.md)`'),
  ).toEqual([]);
  expect(brokenLinks(page, 'see [it](../outside.md)')).toHaveLength(1);
});

test('every repository path in the manual exists', () => {
  const named = pages
    .filter((path) => /^(docs\/|DEVELOPERS)/.test(path))
    .flatMap(
      (path) => read(path).match(/(?<=`)(packages|apps|benchmarks|examples|\.ci)\/[\w./-]+(?=`)/g) ?? [],
    )
    // Benchmarks create this folder.
    .filter((path) => !path.startsWith('benchmarks/results'));
  expect(named.length).toBeGreaterThan(20);
  expect(named.filter((path) => !exists(path))).toEqual([]);
});

test('every page that a message or a comment in the source names exists', () => {
  const named = listFiles(isSource).flatMap((path) => read(path).match(/\bdocs\/[\w/-]+\.md/g) ?? []);
  expect(named).toContain('docs/reference/open.md');
  expect(named.filter((path) => !exists(path))).toEqual([]);
});

test('every source that the page of the hybrid log names exists', () => {
  const text = read('docs/internals/hybrid-log.md').replaceAll(/\]\([^)]*\)/g, '');
  const named = Array.from(
    text.matchAll(/(?<=`| {2})([a-z-]+(?:\/[a-z-]+)+)\/?(?=`|$)/gm),
    ([, path = '']) => path,
  );
  expect(named.length).toBeGreaterThan(20);
  const places = (path: string): string[] => [`packages/storage/src/${path}`, `packages/${path}`, path];
  const sources = listFiles((path) => path.startsWith('packages/'));
  const isThere = (path: string): boolean =>
    sources.some((source) => source === `${path}.ts` || source.startsWith(`${path}/`));
  expect(named.filter((path) => !places(path).some(isThere))).toEqual([]);
});
