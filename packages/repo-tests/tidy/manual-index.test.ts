/**
 * Proves that the index of the manual lists every page, that `llms.txt` is that index and leads only to what the package ships,
 * and that nothing current refers to a page that only forwards. `npx -y pnpm@12 llms` rewrites `llms.txt`.
 */

import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { isSource, listFiles, parseJson, read, root } from './repository.ts';

const INDEX = 'docs/README.md';
const ENTRY = /^\* \[(.+?)\]\((.+?)\): (.+)$/gm;

const index = read(INDEX);
const listed = Array.from(index.matchAll(ENTRY), ([, , target = '']) => posix.join('docs', target));
const pages = listFiles((path) => /^docs\/.*\.md$/.test(path) && path !== INDEX);
/** Released READMEs and messages name these paths. */
const forwarding = pages.filter((path) => /^# .*\n\nThis page has moved/.test(read(path)));

/** In the format of llmstxt.org: a title, a summary as a quotation, and sections that are lists of links. */
function llmsText(): string {
  const [preface = '', ...sections] = index.split(/^## /m);
  const summary = preface.trim().split('\n\n')[1]!.replaceAll(/^/gm, '> ');
  const lists = sections.map((section) => {
    const entries = Array.from(
      section.matchAll(ENTRY),
      ([, title, target = '', about]) => `- [${title}](${posix.join('docs', target)}): ${about}`,
    );
    return `## ${section.split('\n')[0]}\n\n${entries.join('\n')}`;
  });
  return `${['# Hightower KV', summary, 'Links are relative to this file.', ...lists].join('\n\n')}\n`;
}

test('the index lists every page once, except those that forward', () => {
  expect(listed.filter((path) => path.startsWith('docs/')).toSorted()).toEqual(
    pages.filter((path) => !forwarding.includes(path)),
  );
});

test('llms.txt is current', async () => {
  await expect(llmsText()).toMatchFileSnapshot(join(root, 'llms.txt'));
});

const { files } = parseJson(read('package.json')) as { files: string[] };

function isShipped(path: string): boolean {
  // npm always adds the README.
  return [...files, 'README.md'].some((file) => path === file || path.startsWith(`${file}/`));
}

function linksOf(path: string): { path: string; page: string }[] {
  return Array.from(read(path).matchAll(/\]\((?!https?:)([^)#\s]+)/g), ([, target = '']) => ({
    path,
    page: posix.join(posix.dirname(path), target),
  }));
}

test('the package ships llms.txt, and every page that it names', () => {
  expect(['llms.txt', ...listed].filter((path) => !isShipped(path))).toEqual([]);
});

test('the package ships every file that the tutorial, a guide, a recipe or a page for operators links to', () => {
  const links = pages.filter((path) => /^docs\/(start|guide|recipes|operate)\b/.test(path)).flatMap(linksOf);
  // These need an image that is built from the sources. Users also keep secrets beside them, which must never be packed.
  const needsClone = /^(k8s|apps\/htkv-server\/deploy)(\/.*\.yaml)?$/;
  expect(links.filter(({ page }) => !isShipped(page) && !needsClone.test(page))).toEqual([]);
});

test('no page links to a page that only forwards, and no source names one', () => {
  expect(forwarding).toContain('docs/api.md');
  const links = listFiles((path) => path.endsWith('.md')).flatMap(linksOf);
  const mentions = listFiles(isSource).flatMap((path) =>
    Array.from(read(path).matchAll(/docs\/[\w-]+\.md/g), ([page]) => ({ path, page })),
  );
  expect([...links, ...mentions].filter(({ page }) => forwarding.includes(page))).toEqual([]);
});
