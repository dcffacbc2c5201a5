/**
 * Checks that the manual's index lists every page, that `llms.txt` matches it, and that links work in the
 * installed package. `npx -y pnpm@12 llms` regenerates `llms.txt`.
 */

import { join, posix } from 'node:path';
import { expect, test } from 'vitest';
import { listFiles, parseJson, read, root } from './repository.ts';

const INDEX = 'docs/README.md';
const ENTRY = /^[*-] \[(.+?)\]\((.+?)\): (.+)$/gm;

/** With each paragraph and list item on one line. */
const index = read(INDEX).replaceAll(/(?<=.)\n(?![*-] |\n|$) */g, ' ');
const listed = Array.from(index.matchAll(ENTRY), ([, , target = '']) => posix.join('docs', target));
const pages = listFiles((path) => /^docs\/.*\.md$/.test(path) && path !== INDEX);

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

test('the index lists every page once', () => {
  expect(listed.filter((path) => path.startsWith('docs/')).toSorted()).toEqual(pages);
});

test('the pages to start with never name the class of the engine', () => {
  const start = listed.slice(0, listed.indexOf('docs/operate/production.md') + 1);
  expect(start).toContain('docs/guide/transactions.md');
  expect(start.filter((path) => read(path).includes('SingleNodeEngine'))).toEqual([]);
});

test('llms.txt is current', async () => {
  await expect(llmsText()).toMatchFileSnapshot(join(root, 'llms.txt'));
});

const { files } = parseJson(read('package.json')) as { files: string[] };

function isShipped(path: string): boolean {
  // npm always adds the README and the licence.
  return [...files, 'README.md', 'LICENSE'].some((file) => path === file || path.startsWith(`${file}/`));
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

test('shipped pages link only to shipped files', () => {
  const links = listFiles((path) => path.endsWith('.md') && isShipped(path)).flatMap(linksOf);
  expect(links.filter(({ page }) => !isShipped(page))).toEqual([]);
});
