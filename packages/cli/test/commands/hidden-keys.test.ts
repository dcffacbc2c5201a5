/** Proves that `import` says when an application that uses `open` will not see its keys. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { open } from '@htkv/open';
import { expect, test } from 'vitest';

import { runCommand, type Completed } from '../captured-io.ts';

test('import names the recipe in its help and last line, but not in JSON mode or for an export', async () => {
  expect((await runCommand(['import', '--help'])).stdout).toMatch(/db\.get\(\)[^]*docs\/recipes\/import\.md/);
  const [raw, database] = [freshDirectory(), freshDirectory()];
  const load = (dataDir: string, stdin: string, ...words: string[]): Promise<Completed> =>
    runCommand(['import', '-d', dataDir, ...words], { stdin: [stdin] });
  const line = '{"key":"a","value":"1"}';
  expect((await load(raw, line)).stderr).toMatch(/^1 entry imported\n.*db\.get\(\).*import\.md\)\n$/);
  expect(await load(raw, line, '--json')).toMatchObject({ stderr: '' });
  expect((await load(raw, line, '--existing', 'keep')).stderr).not.toContain('raw keys');
  {
    await using db = await open(database, { ballastBytes: 0 });
    await db.put('theme', 'dark');
    await db.store.put('beside', '');
  }
  for (const [source, target, format] of [
    [raw, freshDirectory(), 'jsonl'],
    [database, freshDirectory(), 'csv'],
    [database, database, 'json'],
  ] as const) {
    const { stdout } = await runCommand(['export', '-d', source, '-f', format]);
    expect((await load(target, stdout)).stderr).not.toContain('raw keys');
  }
});
