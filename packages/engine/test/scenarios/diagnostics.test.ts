/** Proves that the diagnostics channels account for every write on each commit route, and for compactions and checkpoints. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

type Message = Record<string, number> & { dataDir: string };

function listen(name: string, dataDir: string, onMessage?: () => void): Message[] {
  const messages: Message[] = [];
  const listener = (message: unknown): void => {
    if ((message as Message).dataDir !== dataDir) return;
    messages.push(message as Message);
    onMessage?.();
  };
  subscribe(`htkv.${name}`, listener);
  onTestFinished(() => void unsubscribe(`htkv.${name}`, listener));
  return messages;
}

const sum = (messages: readonly Message[], field: string): number =>
  messages.reduce((total, message) => total + message[field]!, 0);

test.for([{}, { workerThreads: 0 }, { inlineSync: false }])(
  'commits add up to the writes, with %j',
  async (config) => {
    const dataDir = freshDirectory();
    await using engine = await SingleNodeEngine.open({ dataDir, maxSegmentSize: 2 ** 16, ...config });
    await engine.put('before subscribing', '');
    const commits = listen('commit', dataDir);

    await engine.put('awaited', '');
    expect(commits).toMatchObject([{ syncs: 1, writes: 1 }]);
    expect(commits[0]!['durationMs']).toBeGreaterThan(0);

    await engine.put('written', '', { durability: 'os' });
    for (let key = 0; key < 2000; key += 1) engine.putSync(`key ${key}`, new Uint8Array(100));
    await engine.close();
    expect(sum(commits, 'writes')).toBe(2002);
    expect(sum(commits, 'bytes')).toBeGreaterThan(200_000);
  },
);

test('syncs within one turn give one message, whose subscriber may write', async () => {
  const dataDir = freshDirectory();
  await using engine = await SingleNodeEngine.open({ dataDir, workerThreads: 0, fsyncIntervalMs: 60_000 });
  const commits = listen('commit', dataDir, () => commits.length === 1 && engine.putSync('seen', 'yes'));
  for (const key of ['a', 'b', 'c']) engine.putSync(key, '', { durability: 'disk' });
  expect(commits).toEqual([]);
  await Promise.resolve();
  expect(commits).toMatchObject([{ syncs: 3, writes: 3 }]);
  expect(engine.getString('seen')).toBe('yes');
});

test('compactions and checkpoints agree with the results of their calls', async () => {
  const dataDir = freshDirectory();
  const config = {
    dataDir,
    maxSegmentSize: 2 ** 16,
    compactionIntervalMs: 0,
    emitSnapshotAfterCompaction: false,
  };
  await using engine = await SingleNodeEngine.open(config);
  for (let key = 0; key < 1000; key += 1) engine.putSync(`key ${key % 900}`, new Uint8Array(100));
  const [compactions, checkpoints] = [listen('compaction', dataDir), listen('checkpoint', dataDir)];

  const { segmentsRemoved, bytesReclaimed } = await engine.runCompactionNow({ whole: true });
  expect(compactions).toHaveLength(segmentsRemoved);
  expect(sum(compactions, 'recordsRelocated')).toBe(900);
  expect(sum(compactions, 'segmentBytes') - sum(compactions, 'bytesRelocated')).toBe(bytesReclaimed);

  const checkpoint = await engine.checkpoint();
  expect(checkpoints.at(-1)).toMatchObject({ ...checkpoint, keys: 900 });
  for (const { durationMs } of [...compactions, ...checkpoints]) expect(durationMs).toBeGreaterThan(0);
});
