/** Proves what salvage prints and how it ends, and that the order of the log decides. `damage.sweep.test.ts` tries all kinds of damage. */
import { cpSync, existsSync, globSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import { ClusterStore } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { damage } from '../damaged-store.ts';

async function written(
  write: (engine: SingleNodeEngine) => Promise<unknown>,
  config?: StoreConfig,
): Promise<string> {
  const dataDir = freshDirectory();
  await using engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 20, ...config });
  await write(engine);
  return dataDir;
}

const segmentOf = (dataDir: string): string => globSync(join(dataDir, 'segment-*'))[0]!;
const orders = (count: number): [string, string][] =>
  Array.from({ length: count }, (_, index) => [`order/${1000 + index}`, 'x'.repeat(1000)]);

async function transfer(engine: SingleNodeEngine): Promise<void> {
  await engine.putMany(Object.entries({ ada: 'has 70', grace: 'has 30' }));
  await engine.putMany(Object.entries({ ada: 'has 20', grace: 'has 80' }));
  await engine.put('later', 'write');
}

test('the last write of a key wins, whatever its version', async () => {
  const dataDir = await written(
    async (engine) => {
      await engine.submit({ type: 'set', key: 'key', value: 'old', version: Number.MAX_SAFE_INTEGER });
      await engine.put('key', 'new');
    },
    { wrapVersions: true },
  );
  const saved = freshDirectory();
  expect((await runCommand(['salvage', '--strict', '--json', dataDir, saved])).stdout).toBe(
    '{"writes":2,"entries":1,"losses":0}\n',
  );
  expect((await runCommand(['export', '-d', saved])).stdout).toBe(
    (await runCommand(['export', '-d', dataDir])).stdout,
  );
});

test('check and salvage name the damaged key, and salvage the rest of its commit', async () => {
  const dataDir = await written(transfer);
  damage(dataDir, 'has 20');
  expect((await runCommand(['check', dataDir])).stdout).toMatch(/^damage .*\n {2}key ada\n$/);
  const { code, stdout } = await runCommand(['salvage', dataDir, freshDirectory()]);
  expect([code, ...stdout.split('\n').slice(1)]).toEqual([5, '  reverted key ada', '  split key grace', '']);
});

test('no store is made if nothing could be saved, or with --strict if anything is lost', async () => {
  const dataDir = await written(transfer);
  const saved = join(freshDirectory(), 'saved');
  for (const [bytes, words] of [
    [512, ['--strict']],
    [0, []],
  ] as const) {
    truncateSync(segmentOf(dataDir), bytes);
    const { code, stdout } = await runCommand(['salvage', ...words, dataDir, saved]);
    expect([code, stdout.slice(0, 5), existsSync(saved)]).toEqual([5, 'lost:', false]);
  }
});

test('a zeroed first block costs only its own keys, which the checkpoint of closing names', async () => {
  const dataDir = await written(async (engine) => {
    for (const [key, value] of orders(4200)) engine.putSync(key, value);
    engine.closeSync();
  });
  writeFileSync(segmentOf(dataDir), readFileSync(segmentOf(dataDir)).fill(0, 0, 2048));
  const { stdout, stderr } = await runCommand(['salvage', dataDir, freshDirectory()]);
  expect(stdout.match(/lost key .*/g)).toEqual(['lost key order/1000', 'lost key order/1001']);
  expect(stderr).toMatch(/^note: .*\n4198 writes saved, 4198 entries; 1 loss\nerror: .* was created, .*\n$/);
});

test('tokens end if the log of a killed store ends in the middle of a commit, which may have been a revocation', async () => {
  const [killed, saved] = [freshDirectory(), freshDirectory()];
  await written(async (engine) => {
    const auth = createArgon2AesGcmAuth(engine, new Uint8Array(32).fill(7));
    const [{ keyId }] = await auth.createApiKey((await auth.createUser('ada', 'a long password')).userId);
    await auth.revokeApiKey(keyId);
    cpSync(dirname(engine.stats().segments[0]!.path), killed, { recursive: true });
  });
  truncateSync(segmentOf(killed), readFileSync(segmentOf(killed)).length - 100);
  expect((await runCommand(['salvage', killed, saved])).stderr).toMatch(
    /an incomplete commit.*\n.*are no longer valid/,
  );
  expect((await runCommand(['keys', '--all', '--prefix', 'auth/apikey', '-d', saved])).stdout).toBe('');
});

test('with --tolerate-damage, commands read and repair a store that does not open', async () => {
  const dataDir = await written(transfer);
  damage(dataDir, 'has 20');
  const refused = await runCommand(['get', '-d', dataDir, 'grace']);
  expect([refused.code, refused.stderr]).toEqual([5, expect.stringContaining('--tolerate-damage')]);
  const codes: number[] = [];
  for (const words of [
    ['get', 'grace'],
    ['get', 'ada'],
    ['list'],
    ['put', 'ada', 'has 20'],
    ['list'],
    ['compact'],
  ])
    codes.push((await runCommand([...words, '--tolerate-damage', '-d', dataDir])).code);
  expect([...codes, (await runCommand(['check', dataDir])).code]).toEqual([0, 5, 5, 0, 0, 0, 0]);
});

test('no node starts on a replica that has lost writes, but it can become a plain store', async () => {
  const [dataDir, saved] = [freshDirectory(), freshDirectory()];
  const options = { log: new MemoryLog(), node: 'a', engine: { workerThreads: 0 } };
  {
    await using node = await ClusterStore.open({ ...options, dataDir, create: {} });
    for (const value of ['an old balance', 'the new balance']) await node.put('balance', value);
    await node.put('later', 'write');
  }
  damage(dataDir, 'the new balance');
  expect((await runCommand(['salvage', dataDir, saved])).stderr).toContain('cannot rejoin its cluster');
  await expect(ClusterStore.open({ ...options, dataDir: saved })).rejects.toMatchObject({
    code: 'CLUSTER_REPLICA_CHANGED',
  });
  expect(await runCommand(['cluster', 'leave', '--yes', saved])).toMatchObject({ code: 0 });
  expect((await runCommand(['list', '-d', saved])).stdout).toBe('balance\tan old balance\nlater\twrite\n');
});
