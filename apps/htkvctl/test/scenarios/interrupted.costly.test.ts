/**
 * Proves that `kill -INT` in the middle of a long command leaves nothing half done: no part of a file or of a
 * store that was to be made, and a store that was being worked on is undamaged and complete. The middle is
 * when its first files are seen.
 */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { has } from '@htkv/development/platform';
import { afterAll, beforeAll, expect, test } from 'vitest';

import { runBinary } from '../binary.ts';

/** Processes come up slowly on a machine that is busy with other tests. */
const ENTRIES = 12_000;
const VALUE_BYTES = 1500;

const shared = mkdtempSync(join(tmpdir(), 'htkvctl-interrupted-'));
const store = join(shared, 'kv-data');
const backup = join(shared, 'backup');

/** Every entry written twice, so that half of the log is garbage; and a backup of it. */
beforeAll(async () => {
  const line = (index: number): string => `{"key":"key:${index}","value":"${'v'.repeat(VALUE_BYTES)}"}\n`;
  const entries = Array.from({ length: ENTRIES }, (_, index) => line(index)).join('');
  await succeed(['import', '-d', store], entries + entries);
  await succeed(['backup', '-d', store, backup]);
});

afterAll(() => rmSync(shared, { recursive: true }));

async function succeed(words: readonly string[], stdin = ''): Promise<void> {
  const { code, stderr } = await runBinary(words, { stdin });
  if (code !== 0) throw new Error(stderr);
}

/** Has SIGINT sent as soon as a file in `directory` appears or grows, and expects the exit code and the line of an interruption. */
async function interrupt(words: readonly string[], directory: string, pattern: RegExp): Promise<void> {
  const query = new URLSearchParams({ directory, pattern: pattern.source });
  const sender = new URL(`interrupt-itself.ts?${query.toString()}`, import.meta.url);
  const env = { NODE_OPTIONS: `--disable-warning=ExperimentalWarning --import=${sender.href}` };
  expect(await runBinary(words, { env })).toMatchObject({
    code: 130,
    stderr: 'error: interrupted; the command stopped cleanly (CLI_INTERRUPTED)\n',
  });
}

async function expectWhole(dataDir: string): Promise<void> {
  const checked = await runBinary(['check', '--json', dataDir]);
  expect(checked).toMatchObject({ code: 0, stderr: '' });
  expect(JSON.parse(checked.stdout.trimEnd().split('\n').at(-1)!)).toMatchObject({ damage: 0, notes: 0 });
  expect(await runBinary(['count', '-d', dataDir])).toMatchObject({ stdout: `${ENTRIES}\n` });
}

test.runIf(has('signals') && IS_FULL_SCALE)('backup: neither the file nor a part of it', async () => {
  const directory = freshDirectory();
  const words = ['backup', '-d', store, join(directory, 'copy')];
  await interrupt(words, directory, /^copy/);
  expect(readdirSync(directory)).toEqual([]);
});

test.runIf(has('signals') && IS_FULL_SCALE).for([
  ['salvage', store],
  ['restore', backup],
] as const)('%s: neither the new store nor a part of it', async ([command, source]) => {
  const directory = freshDirectory();
  await interrupt([command, source, join(directory, 'new')], directory, /being-built.*segment-/);
  expect(readdirSync(directory)).toEqual([]);
});

test.runIf(has('signals') && IS_FULL_SCALE)(
  'compact: the store is sound and has every entry, and the next one does what is left',
  async () => {
    // Live records are copied to the end of the log, or into a segment of their own.
    await interrupt(['compact', store], store, /^segment-/);
    await expectWhole(store);
    const { code, stdout } = await runBinary(['compact', '--json', store]);
    expect(code, basename(store)).toBe(0);
    expect((JSON.parse(stdout) as { segmentsRemoved: number }).segmentsRemoved).toBeGreaterThan(0);
    await expectWhole(store);
  },
);
