/** Proves that `--skip-damaged` saves every key that it does not report, and that nothing is left out without it. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

const EPOCH = 'auth/apikey_by_user/usr-0123456789abcdef';
/** Without this entry, the API key is invalid. */
const LISTED = `${EPOCH}/key-0123456789abcdef`;

/** A store in which the record that revokes a user's API keys is damaged from `before` bytes before its value. */
async function damagedStore(before: number, hasCheckpoint: boolean): Promise<string> {
  const dataDir = freshDirectory();
  {
    await using engine = await SingleNodeEngine.open({
      dataDir,
      memoryBudget: 2 ** 20,
      ballastBytes: 0,
      ordered: false,
    });
    await engine.putMany([
      ['a', 'kept'],
      [LISTED, ''],
    ]);
    await engine.put(EPOCH, 'revoked');
    await engine.put('z', 'kept');
    if (hasCheckpoint) await engine.checkpoint();
  }
  const [path] = globSync(join(dataDir, 'segment-*')) as [string];
  const bytes = readFileSync(path);
  const offset = bytes.indexOf('revoked');
  writeFileSync(path, bytes.fill(0, offset - before, offset + 4));
  return dataDir;
}

test.for([
  ['a value', 0, false, `lost key ${EPOCH}`],
  ['a value before the checkpoint', 0, true, `lost key ${EPOCH}`],
  ['a key before the checkpoint', 20, true, 'losses whose keys cannot be read: 1'],
  ['a whole record', 80, false, 'may be outdated'],
] as const)('damage to %s', async ([, before, hasCheckpoint, report]) => {
  const dataDir = await damagedStore(before, hasCheckpoint);
  const [file, restored] = [join(freshDirectory(), 'kv.backup'), freshDirectory()];
  const reported = { code: 0, stderr: expect.stringContaining(report) };
  expect(await runCommand(['backup', '-d', dataDir, file])).toMatchObject({
    code: 5,
    stderr: expect.stringContaining('--skip-damaged'),
  });
  expect(await runCommand(['backup', '-q', '-d', dataDir, '--skip-damaged', file])).toMatchObject(reported);
  expect(await runCommand(['restore', file, restored])).toMatchObject(reported);
  expect((await runCommand(['list', '-d', restored])).stdout).toBe('a\tkept\nz\tkept\n');

  expect(await runCommand(['export', '-d', dataDir])).toMatchObject({ code: 5 });
  const exported = await runCommand(['export', '-d', dataDir, '--skip-damaged']);
  expect(exported).toMatchObject(reported);
  expect(exported.stdout.match(/(?<="key":")[^"]+/g)).toEqual(['a', 'z']);
});

test('a damaged tombstone does not make up for an entry whose key is lost', async () => {
  const config = { dataDir: freshDirectory(), memoryBudget: 2 ** 20, ballastBytes: 0, ordered: false };
  {
    await using engine = await SingleNodeEngine.open(config);
    for (const key of ['deleted', 'before', 'precious', 'after']) await engine.put(key, 'value');
    await engine.delete('deleted');
    await engine.checkpoint();
  }
  const [path] = globSync(join(config.dataDir, 'segment-*')) as [string];
  const bytes = readFileSync(path);
  bytes[bytes.lastIndexOf('deleted')]! ^= 1;
  writeFileSync(path, bytes.fill(0, bytes.indexOf('precious') - 30, bytes.indexOf('precious') + 8));
  for (const words of [['export'], ['backup', '-']]) {
    const { stderr } = await runCommand([...words, '-d', config.dataDir, '--skip-damaged']);
    expect(stderr, words[0]).toContain('losses whose keys cannot be read: 1');
  }
  await using engine = await SingleNodeEngine.open({ ...config, tolerateDamage: true });
  const { skipped } = await engine.backup(join(freshDirectory(), 'kv.backup'), { skipDamaged: true });
  expect(skipped?.unnamed).toBe(1);
});
