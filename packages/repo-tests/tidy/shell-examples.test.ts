/**
 * Proves that the lines that pages give for a shell work. Those of a page run one after another in an empty folder, with the
 * commands of this checkout, and a `console` block has to print what it shows, except for numbers, ids and `...`. Blocks
 * marked `syntax` need something that is not there, such as Docker or another machine, and are only parsed.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listFiles, read, root } from './repository.ts';

interface Block {
  readonly kind: string;
  readonly text: string;
}

interface Step {
  readonly command: string;
  /** What it prints; `undefined` where the page does not say. */
  readonly shown: string | undefined;
}

const pages = listFiles((path) => path.endsWith('.md') && !path.startsWith('.changeset/'))
  .map((path) => ({ path, blocks: blocksOf(read(path)) }))
  .filter(({ blocks }) => blocks.length > 0);

function blocksOf(text: string): Block[] {
  const found = text.matchAll(/^( *)```(sh|console)( syntax)?\n([\s\S]*?)^\1```$/gm);
  return Array.from(found, ([, indent = '', kind = '', syntax, body = '']) => ({
    kind: syntax === undefined ? kind : 'syntax',
    text: body.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
  }));
}

function stepsOf({ kind, text }: Block): Step[] {
  if (kind === 'syntax') return [];
  if (kind === 'sh') return [{ command: text, shown: undefined }];
  return text
    .split(/^\$ /m)
    .slice(1)
    .map((part) => {
      const end = /(?<!\\)\n/.exec(part)?.index ?? part.length;
      return { command: part.slice(0, end), shown: part.slice(end + 1) };
    });
}

/** What differs from run to run becomes one character. */
function masked(text: string): string {
  return text
    .replaceAll(/[\da-f]{12,}/g, '#')
    .replaceAll(/\d+(?:[.,]\d+)*/g, '#')
    .replaceAll(/\b(?:B|KiB|MiB)\b/g, 'B')
    .replaceAll(/[ \t\r]+/g, ' ')
    .trim();
}

function matches(actual: string, shown: string): boolean {
  const parts = masked(shown)
    .split('...')
    .map((part) => part.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`));
  return new RegExp(`^${parts.join('[^]*')}$`).test(masked(actual));
}

test('there are examples', () => {
  expect(pages.length).toBeGreaterThan(5);
});

test('what is shown is compared', () => {
  expect(matches('3 entries, 247 B\n', '12 entries, 1.3 KiB\n')).toBe(true);
  expect(matches('key-0123456789abcdef.00\n', 'key-5a0c6ad9d3f0e1b2...')).toBe(true);
  expect(matches('hello', 'Hello')).toBe(false);
});

test.for(pages)('the shell lines of $path work', ({ blocks }) => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-page-'));
  const run = (...words: string[]): ReturnType<typeof spawnSync> =>
    spawnSync('bash', words, {
      cwd: directory,
      env: {
        ...process.env,
        ROOT: root,
        NODE: process.execPath,
        TMPDIR: directory,
        HTKV_CONFIG: '',
        NO_COLOR: '1',
        CI: '1',
      },
      encoding: 'utf8',
    });
  try {
    for (const { text } of blocks.filter(({ kind }) => kind === 'syntax')) {
      expect(run('-n', '-c', text).stderr, text).toBe('');
    }
    const steps = blocks.flatMap(stepsOf);
    if (steps.length === 0) return;
    const commands = steps.map(({ command }) => `${command}\nmark\n`);
    const setup = join(root, 'packages/repo-tests/tidy/shell-examples.sh');
    const { stdout } = run('-c', `source '${setup}'\n${commands.join('')}`);
    const results = String(stdout).split(/^<(\d+)>\n/m);
    for (const [index, { command, shown }] of steps.entries()) {
      const actual = results[index * 2] ?? '';
      const status = results[index * 2 + 1];
      if (shown === undefined || !/^error:/m.test(shown)) expect(status, `${command}\n${actual}`).toBe('0');
      if (shown !== undefined) expect(matches(actual, shown), `${command}\n${actual}`).toBe(true);
    }
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});
