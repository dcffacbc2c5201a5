/**
 * Proves that a restored backup is the store that was backed up, also of a store in use, that it is refused
 * with any byte changed, and that an existing target is left alone.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';
import { holdStore } from '../store-holder.ts';

/** Without the version counter, which a restore advances. */
async function listed(dataDir: string): Promise<string> {
  return (await runCommand(['export', '-d', dataDir])).stdout.replace(/,"versionCounter":\d+/, '');
}

test('a backup of a store in use is restored as it was', async () => {
  const dataDir = join(freshDirectory(), 'store');
  await holdStore(dataDir, 40);
  const directory = freshDirectory();
  const file = join(directory, 'kv.backup');
  const made = await runCommand(['backup', '--json', '-d', dataDir, file]);
  expect(made).toMatchObject({ code: 0, stderr: '' });
  expect(JSON.parse(made.stdout)).toEqual({ entries: 40, bytes: readFileSync(file).length });
  const restored = join(directory, 'places', 'of-stores', 'restored');
  expect(await runCommand(['restore', file, restored])).toMatchObject({ code: 0, stdout: '' });
  expect(await listed(restored)).toBe(await listed(dataDir));
  expect(readdirSync(join(directory, 'places', 'of-stores'))).toEqual(['restored']);

  expect(await runCommand(['restore', file, restored])).toMatchObject({ code: 1, stdout: '' });
  const again = await runCommand(['backup', '-d', dataDir, file]);
  expect(again.code).toBe(1);
  expect(again.stderr).toMatch(/ \(CLI_TARGET_TAKEN\)\n$/);
});

test('a backup has the system keys', async () => {
  const directory = freshDirectory();
  const dataDir = await storeOf([['key', 'value']]);
  const engine = await SingleNodeEngine.open({ dataDir });
  await engine.system('package').put('key', 'record');
  await engine.close();
  const [file, restored] = [join(directory, 'kv.backup'), join(directory, 'restored')];
  const made = await runCommand(['backup', '--json', '-d', dataDir, file]);
  expect(JSON.parse(made.stdout)).toMatchObject({ entries: 1 });
  expect(await runCommand(['restore', '--json', file, restored])).toMatchObject({
    stdout: '{"entries":1}\n',
  });
  const again = await SingleNodeEngine.open({ dataDir: restored });
  expect([again.getString('key'), again.system('package').getString('key')]).toEqual(['value', 'record']);
  await again.close();
});

test.runIf(has('unix tools'))('a pipe that has a name is restored like standard input', async () => {
  const dataDir = join(freshDirectory(), 'store');
  await runCommand(['put', '-d', dataDir, 'key', 'value']);
  const { bytes } = await runCommand(['backup', '-d', dataDir, '-']);
  const [pipe, restored] = [join(freshDirectory(), 'pipe'), freshDirectory()];
  execFileSync('mkfifo', [pipe]);
  const [result] = await Promise.all([runCommand(['restore', pipe, restored]), writeFile(pipe, bytes)]);
  expect(result).toMatchObject({ code: 0 });
  expect(await listed(restored)).toBe(await listed(dataDir));
  const cut = await runCommand(['restore', '-', freshDirectory()], { stdin: [bytes.subarray(0, -1)] });
  expect(cut.stderr).toMatch(/^error: standard input is truncated or damaged/);
});

test('an empty store has a backup, too', async () => {
  const directory = freshDirectory();
  const file = join(directory, 'kv.backup');
  expect(await runCommand(['backup', '-d', await storeOf([]), file])).toMatchObject({ code: 0 });
  expect(await runCommand(['restore', '--json', file, join(directory, 'restored')])).toMatchObject({
    code: 0,
    stdout: '{"entries":0}\n',
  });
});

test('a backup with any byte changed, or cut anywhere, is refused and leaves nothing', async () => {
  const directory = freshDirectory();
  const file = join(directory, 'kv.backup');
  await runCommand([
    'backup',
    '-d',
    await storeOf([
      ['key:1', 'value'],
      ['key:2', 'value'],
    ]),
    file,
  ]);
  const whole = readFileSync(file);
  const refused = async (bytes: Uint8Array): Promise<void> => {
    writeFileSync(file, bytes);
    const { code, stderr } = await runCommand(['restore', file, join(directory, 'restored')]);
    expect({ code, stderr }).toMatchObject({
      code: 5,
      stderr: expect.stringMatching(/CLI_BACKUP_DAMAGED/) as unknown,
    });
  };
  for (const offset of [0, 13, 14, 40, whole.length - 100, whole.length - 70, whole.length - 2]) {
    const changed = Buffer.from(whole);
    changed[offset]! ^= 1;
    await refused(changed);
    await refused(whole.subarray(0, offset));
  }
  expect(readdirSync(directory)).toEqual(['kv.backup']);
});

test('the snapshot of a server is restored as well', async () => {
  const directory = freshDirectory();
  const file = join(directory, 'kv.snapshot');
  const dataDir = await storeOf([['key', 'value']]);
  const engine = await SingleNodeEngine.open({ dataDir });
  writeFileSync(file, await buffer(await engine.takeSnapshot()));
  await engine.close();
  const restored = join(directory, 'restored');
  expect(await runCommand(['restore', '--json', file, restored])).toMatchObject({
    code: 0,
    stdout: '{"entries":1}\n',
  });
  expect(await listed(restored)).toBe(await listed(dataDir));
  writeFileSync(file, readFileSync(file).subarray(0, -1));
  const cut = await runCommand(['restore', file, join(directory, 'another')]);
  expect(cut).toMatchObject({ code: 5, stderr: expect.stringContaining('STATE_MALFORMED_SNAPSHOT') });
  expect(readdirSync(directory)).toEqual(['kv.snapshot', 'restored']);
});

test('restore makes a store for a larger log, and salvage keeps that size', async () => {
  const directory = freshDirectory();
  const [small, file, large, saved] = ['small', 'kv.backup', 'large', 'saved'].map((name) =>
    join(directory, name),
  ) as [string, string, string, string];
  await runCommand(['put', '-d', small, 'key', 'value']);
  await runCommand(['backup', '-d', small, file]);
  expect(await runCommand(['restore', '--max-log-gb', '1025', file, large])).toMatchObject({ code: 2 });
  await runCommand(['restore', '--max-log-gb', '200', file, large]);
  await runCommand(['salvage', large, saved]);
  for (const [dataDir, gibibytes] of [
    [small, 64],
    [large, 256],
    [saved, 256],
  ] as const) {
    const { stdout } = await runCommand(['inspect', 'manifest', '--json', dataDir]);
    expect(JSON.parse(stdout)).toMatchObject({ maxLogSize: gibibytes * 2 ** 30 });
    expect(await listed(dataDir)).toBe(await listed(small));
  }
});

test.for(['a store', 'a folder', 'a program'])(
  'a restore of the backup of %s keeps the log size, and continues above the highest version',
  async (kind) => {
    const [source, restored, file] = [
      freshDirectory(),
      freshDirectory(),
      join(freshDirectory(), 'kv.backup'),
    ];
    const config = { maxLogSize: 2 ** 38, memoryBudget: 2 ** 20, ballastBytes: 0, tombstoneGraceMs: 0 };
    const inner = kind === 'a folder' ? '0' : '';
    await using engine = await SingleNodeEngine.open({ ...config, dataDir: join(source, inner) });
    await engine.submit({ type: 'set', key: 'lock', value: 'held', version: 2 ** 50 });
    await engine.delete('lock');
    await engine.runCompactionNow({ whole: true });
    if (kind === 'a program') await engine.backup(file);
    else await runCommand(['backup', '-d', source, file]);
    expect(await runCommand(['restore', file, restored])).toMatchObject({ code: 0 });
    await using copy = await SingleNodeEngine.open({ ...config, dataDir: join(restored, inner) });
    await copy.put('lock', 'held again');
    expect(copy.getEntry('lock')?.version).toBeGreaterThan(2 ** 50 + 2 ** 32);
  },
);
