/**
 * Proves that a node fills itself from 2 GB while clients write, that source and target need far less memory than that, and
 * that a transfer survives the death of a log server, and begins again after that of its target.
 */
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { jitter, until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

import { NodeProcess } from './node-process.ts';

const MEBIBYTE = 1024 * 1024;
const VALUES = 128 * 1024;
const VALUE_BYTES = 16 * 1024;
const MEMORY_BYTES_MAX = 512 * MEBIBYTE;
const ENGINE = { memoryBudget: 64 * MEBIBYTE };

function valueOf(index: number): Uint8Array {
  return new Uint8Array(new Uint32Array(VALUE_BYTES / 4).fill(index).buffer);
}

function bytesIn(directory: string): number {
  try {
    return readdirSync(directory).reduce((sum, name) => sum + statSync(join(directory, name)).size, 0);
  } catch {
    return 0;
  }
}

test.runIf(NATS_SERVER !== undefined)(
  'a node fills itself from 2 GB, under writes and interruptions',
  async () => {
    const directory = mkdtempSync(join(tmpdir(), 'htkv-large-fill-'));
    const started: NodeProcess[] = [];
    onTestFinished(async () => {
      await Promise.all(started.map((node) => node.kill()));
      rmSync(directory, { recursive: true });
    });
    const plain = await SingleNodeEngine.open({ dataDir: join(directory, 'a'), ...ENGINE });
    for (let index = 0; index < VALUES; index += 1) plain.putSync(`k${index}`, valueOf(index));
    await plain.close();

    await using nats = await startNatsServers({ count: 3 });
    const start = (node: string): NodeProcess => {
      const options = {
        dataDir: join(directory, node),
        servers: nats.urls,
        node,
        create: {},
        timeoutMs: 600_000,
      };
      return started[started.push(new NodeProcess({ ...options, engine: ENGINE })) - 1]!;
    };
    const source = start('a');
    await until(() => source.isOpen);
    let [written, isOver] = [0, false];
    const writing = (async () => {
      for (; !isOver; written += 1) {
        await source.commit(
          [{ type: 'set', key: `k${(written * 7_919) % VALUES}`, value: valueOf(VALUES + written) }],
          {},
        );
        await jitter(5);
      }
    })();

    const hasReceived = (bytes: number): Promise<void> =>
      until(() => bytesIn(join(directory, 'b/.filling')) > bytes);
    const killed = start('b');
    await hasReceived(400 * MEBIBYTE);
    await killed.kill();
    const target = start('b');
    await until(() => target.waits.length > 0);
    await hasReceived(600 * MEBIBYTE);
    const leader = await nats.leaderOf('htkv');
    await nats.kill(leader);
    await nats.start(leader);
    await until(() => target.isOpen);
    isOver = true;
    await writing;

    for (const node of [source, target]) expect(await node.call('peakBytes')).toBeLessThan(MEMORY_BYTES_MAX);
    expect([await target.call('count'), written > 100]).toEqual([VALUES, true]);
    // A node responds to the roll call once all that it has applied is on its disk.
    await until(async () => ((await target.call('nodes')) as unknown[]).length === 2);
    await Promise.all([source.kill(), target.kill()]);
    await using copy = await SingleNodeEngine.open({
      dataDir: join(directory, 'b'),
      readOnly: true,
      ...ENGINE,
    });
    const latest = new Map(
      Array.from({ length: written }, (_, count) => [(count * 7_919) % VALUES, VALUES + count]),
    );
    const wrong = Array.from({ length: VALUES }, (_, index) => index).filter(
      (index) => Buffer.compare(copy.get(`k${index}`)!, valueOf(latest.get(index) ?? index)) !== 0,
    );
    expect(wrong).toEqual([]);
  },
);
