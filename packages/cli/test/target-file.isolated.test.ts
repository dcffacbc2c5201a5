/**
 * Proves that a file which is reported as on disk has a durable name too: its directory is synced after it.
 */
import * as fs from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { expect, test, vi } from 'vitest';

import { TargetFile } from '../src/transfer/target-file.ts';
import { runCommand } from './captured-io.ts';
import { storeOf } from './store-of.ts';

vi.mock('node:fs', { spy: true });

test('an export syncs its file, then the directory of it', async () => {
  const dataDir = await storeOf([['a', '1']]);
  const directory = freshDirectory();
  const file = join(directory, 'entries.jsonl');
  const opened = vi.mocked(fs.openSync).mock;
  const synced: unknown[] = [];
  vi.mocked(fs.fsyncSync).mockImplementation((descriptor) => {
    synced.push(opened.calls[opened.results.findLastIndex(({ value }) => value === descriptor)]?.[0]);
  });
  expect(await runCommand(['export', '-d', dataDir, '-o', file])).toMatchObject({ code: 0 });
  expect(synced).toEqual(has('directory syncs') ? [file, directory] : [file]);
});

test('a file is continued without the mode for appending, in which Windows does not truncate', () => {
  const path = join(freshDirectory(), 'entries.jsonl');
  fs.writeFileSync(path, 'whole\ncut');
  const file = TargetFile.resume(path, 6);
  expect(fs.openSync).toHaveBeenLastCalledWith(path, fs.constants.O_WRONLY | fs.constants.O_CREAT, 0o600);
  for (const line of ['second\n', 'third\n']) {
    file.write(line);
    file.sync();
  }
  file.close();
  expect(fs.readFileSync(path, 'utf8')).toBe('whole\nsecond\nthird\n');
});
