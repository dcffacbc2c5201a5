/** The programs that the README, the tutorial and the recipes tell a reader to save and run, read from their pages. */

import { stripTypeScriptTypes } from 'node:module';
import { basename } from 'node:path';

import { listFiles, read } from './repository.ts';

export interface Program {
  /** The file that the reader saves. */
  readonly name: string;
  readonly text: string;
  /** What the page says it prints. */
  readonly prints: string;
  /** False where the page says that the lines come in some order. */
  readonly isOrdered: boolean;
}

export interface Recipe extends Program {
  /** What the page has the reader install. */
  readonly libraries: readonly string[];
}

const LAST_LINE = 'await db.close();\n';

/** The README's program as JavaScript, which every supported Node runs without a flag. */
export function readmeProgram(): string {
  return stripTypeScriptTypes(blocksOf('README.md', 'ts')[0]!);
}

/** The whole program after each step. A step goes above the last line, and adds to the output. */
export function tutorialSteps(): Program[] {
  const [first = '', ...steps] = blocksOf('docs/start.md', 'ts');
  const outputs = blocksOf('docs/start.md', 'text');
  return outputs.map((_, index) => ({
    name: 'shop.mts',
    text: first.replace(LAST_LINE, () => [...steps.slice(0, index), LAST_LINE].join('\n')),
    prints: outputs.slice(0, index + 1).join(''),
    isOrdered: true,
  }));
}

export function recipes(): Recipe[] {
  return listFiles((path) => path.startsWith('docs/recipes/')).map((page) => ({
    name: `${basename(page, '.md')}.mts`,
    text: blocksOf(page, 'ts')[0]!,
    prints: blocksOf(page, 'text')[0]!,
    isOrdered: !/in\ssome\sorder:/.test(read(page)),
    libraries: /`npm install (.+?)`/.exec(read(page))?.[1]!.split(' ') ?? [],
  }));
}

export function blocksOf(page: string, language: string): string[] {
  const blocks = read(page).matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\`$`, 'gm'));
  return Array.from(blocks, ([, text = '']) => text);
}

/** `hightower-kv` is not built in the workspace. The gate `install` runs the programs with it, unchanged. */
export function forWorkspace(text: string): string {
  const entry = /import \{[^}]*\b(?:open|Database)\b/.test(text) ? '@htkv/open' : '@htkv/engine';
  return text.replaceAll("'hightower-kv'", `'${entry}'`).replaceAll("'hightower-kv/", "'@htkv/");
}
