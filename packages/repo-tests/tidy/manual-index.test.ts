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

test('the package ships llms.txt, and every page that it names', () => {
  const { files } = parseJson(read('package.json')) as { files: string[] };
  // npm always adds the README.
  const isShipped = (path: string): boolean =>
    [...files, 'README.md'].some((file) => path === file || path.startsWith(`${file}/`));
  expect(['llms.txt', ...listed].filter((path) => !isShipped(path))).toEqual([]);
});

test('no page links to a page that only forwards, and no source names one', () => {
  expect(forwarding).toContain('docs/api.md');
  const links = listFiles((path) => path.endsWith('.md')).flatMap((path) =>
    Array.from(read(path).matchAll(/\]\(([^)#\s]+)/g), ([, target = '']) => ({
      path,
      page: posix.join(posix.dirname(path), target),
    })),
  );
  const mentions = listFiles(isSource).flatMap((path) =>
    Array.from(read(path).matchAll(/docs\/[\w-]+\.md/g), ([page]) => ({ path, page })),
  );
  expect([...links, ...mentions].filter(({ page }) => forwarding.includes(page))).toEqual([]);
});
