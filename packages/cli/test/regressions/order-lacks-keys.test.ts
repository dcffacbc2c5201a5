/** A saved ordered index with valid checksums, taken from a twin of the store, lacks keys: no copy may lack them too. */
import { copyFileSync, cpSync, globSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import {
  nodeEnvironment,
  restoreSnapshot,
  SingleNodeEngine,
  type Environment,
  type KvStore,
} from '@htkv/engine';
import { describe, expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

const open = (dataDir: string, environment?: Environment): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 22, ballastBytes: 0 }, environment);

describe.for(['user', 'system'])('among %s keys', (space) => {
  const keysOf = (engine: SingleNodeEngine): KvStore => (space === 'user' ? engine : engine.system('own'));

  async function storeWithWrongOrder(half: number): Promise<string> {
    const write = async (dataDir: string, prefix: string): Promise<string> => {
      await using engine = await open(dataDir);
      await keysOf(engine).putMany(Array.from({ length: half }, (_, index) => [`${prefix}/${index}`, '']));
      await engine.checkpoint();
      return globSync(join(dataDir, 'checkpoint-*')).toSorted().at(-1)!;
    };
    const [dataDir, twin] = [freshDirectory(), freshDirectory()];
    await write(dataDir, 'old');
    cpSync(dataDir, twin, { recursive: true });
    copyFileSync(await write(twin, 'odd'), await write(dataDir, 'new'));
    return dataDir;
  }

  test('check reports it, backup and export are whole, and checkpoint repairs it', async () => {
    const dataDir = await storeWithWrongOrder(10);
    expect(await runCommand(['check', dataDir])).toMatchObject({
      code: 5,
      stdout: expect.stringContaining('keys in order'),
    });
    const restored = freshDirectory();
    await runCommand(['restore', '-', restored], {
      stdin: [(await runCommand(['backup', '-d', dataDir, '-'])).bytes],
    });
    await using copy = await open(restored);
    expect(await keysOf(copy).count()).toBe(20);
    // A restore advances the version counter.
    const exported = async (directory: string): Promise<unknown[]> => {
      const { code, stdout, stderr } = await runCommand(['export', '-d', directory]);
      return [code, stdout.replace(/,"versionCounter":\d+|.*\.waiting\/counter.*/, ''), stderr];
    };
    expect(await exported(dataDir)).toEqual(await exported(restored));
    await runCommand(['checkpoint', dataDir]);
    expect(await runCommand(['check', dataDir])).toMatchObject({ code: 0 });
  });

  test('verify() reports it', async () => {
    await using engine = await open(await storeWithWrongOrder(10));
    expect((await engine.verify()).findings).toMatchObject([{ actual: '20, 10 of which do not exist' }]);
  });

  test('while new keys keep the indexes from being compared, a snapshot fails by its count, and the next is whole', async () => {
    // With a clock that stands still, the writer gets a turn after each step of the comparison.
    const soon = (task: () => void): void => void setImmediate(task);
    const environment = { ...nodeEnvironment(), monotonicTime: () => 0, soon };
    await using engine = await open(await storeWithWrongOrder(2100), environment);
    using snapshot = await engine.takeSnapshot();
    let records = 0;
    const put = (): void => void (records += 1);
    let writer = setImmediate(function write(): void {
      engine.putSync(`more/${engine.size}`, '');
      writer = setImmediate(write);
    });
    const reading = restoreSnapshot(snapshot, { put }).finally(() => clearImmediate(writer));
    await expect(reading).rejects.toThrow(/2100 of its 4200 .*keys were not found; use skipDamaged/);
    records = 0;
    await restoreSnapshot(snapshot, { put, putSystem: put });
    expect(records).toBe(4200);
  });
});
