/**
 * Formats Markdown with oxfmt and wraps its prose. With `--check`, only lists the unformatted files.
 *
 * oxfmt cannot wrap prose without also padding each table row to the longest one, which makes wide tables and
 * their diffs unreadable. So `.oxfmtrc.json` ignores Markdown, and this script hides the tables from oxfmt.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { format } from 'oxfmt';

import { runScript } from '../packages/repo-tests/runner/run-command.ts';
import { listFiles, parseJson, read, root } from '../packages/repo-tests/tidy/repository.ts';

/** Code blocks, the passages that `benchmarks/publish.ts` generates, and tables. */
const VERBATIM = /^```[^]*?^```$|^<!-- measured: [^]*?<!-- end -->|^\|.*(?:\n\|.*)*/gm;
const IGNORED = /^packages\/repo-tests\/released\/|\/fixtures\//;

const { printWidth } = parseJson(read('.oxfmtrc.json')) as { printWidth: number };

await runScript(async () => {
  const unformatted: string[] = [];
  for (const path of listFiles((each) => each.endsWith('.md') && !IGNORED.test(each))) {
    const text = read(path);
    const formatted = await formatPage(path, text);
    if (formatted === text) continue;
    if (process.argv.includes('--check')) unformatted.push(path);
    else writeFileSync(join(root, path), formatted);
  }
  if (unformatted.length > 0) {
    throw new Error(`these pages are not formatted; run npx -y pnpm@12 format\n${unformatted.join('\n')}`);
  }
});

async function formatPage(path: string, text: string): Promise<string> {
  const blocks: string[] = [];
  const prose = text.replaceAll(VERBATIM, (block) => `<!-- verbatim ${blocks.push(block) - 1} -->`);
  const { code, errors } = await format(path, prose, {
    printWidth,
    proseWrap: 'always',
    embeddedLanguageFormatting: 'off',
  });
  if (errors.length > 0) throw new Error(`cannot format ${path}: ${errors[0]!.message}`);
  return code.replaceAll(/<!-- verbatim (\d+) -->/g, (_, index: string) => blocks[Number(index)]!);
}
