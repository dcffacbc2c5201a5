/**
 * Proves that the commands which pages, workflows and scripts tell people to run exist: each `npx -y pnpm@12 <name>`
 * is a script of package.json, and `.ci/run` runs the very command that the README gives for the tests.
 */

import { expect, test } from 'vitest';
import { listFiles, type Manifest, parseJson, read } from './repository.ts';

const { scripts = {} } = parseJson(read('package.json')) as Manifest;
const ofPnpmItself = new Set(['install', 'exec', 'pack']);

const mentions = listFiles((path) => /\.(md|yml)$/.test(path) || path === '.ci/run').flatMap((path) =>
  Array.from(read(path).matchAll(/npx -y pnpm@12 ([a-z][a-z:-]*)/g), ([, script = '']) => ({ path, script })),
);

test('every command that is written down exists', () => {
  expect(mentions.length).toBeGreaterThan(10);
  expect(mentions.filter(({ script }) => !(script in scripts) && !ofPnpmItself.has(script))).toEqual([]);
});

test('the first page gives the two commands, and the gate runs the second as it stands there', () => {
  const commands = Array.from(
    read('README.md').matchAll(/^npx -y pnpm@12 (start|test)\b/gm),
    ([command]) => command,
  );
  expect(commands).toEqual(['npx -y pnpm@12 start', 'npx -y pnpm@12 test']);
  expect(read('.ci/run')).toMatch(/ npx -y pnpm@12 test$/m);
});

test('the commands of the README and the installation page can be pasted into bash, zsh, PowerShell and cmd', () => {
  const page = read('README.md') + read('docs/install.md');
  const lines = Array.from(page.matchAll(/^```sh.*\n([\s\S]*?)\n```$/gm), ([, block = '']) =>
    block.split('\n'),
  );
  expect(lines.length).toBeGreaterThan(3);
  // zsh and cmd have no comments at the prompt, cmd no single quotes and no patterns, and PowerShell 5 no `&&`.
  expect(lines.flat().filter((line) => !/^[\w @./:=+"-]+$/.test(line.replace('$PWD', '')))).toEqual([]);
});
