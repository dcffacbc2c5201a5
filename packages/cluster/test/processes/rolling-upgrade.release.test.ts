/**
 * Proves that a cluster of the last release is upgraded one node at a time while all nodes take writes, that both releases apply the
 * log alike and lose no acknowledged write, and that the last release is refused afterwards.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';
import { errorCode, type SingleInput } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

import { NodeProcess } from './node-process.ts';

const BUNDLE = join(import.meta.dirname, '../../../repo-tests/released/last/cluster.mjs.gz');
const NAMES = ['a', 'b', 'c'];
/** What each node acknowledges between two restarts. */
const WRITES_PER_STEP = 60;
const IN_DEFAULT_MODE = [
  { type: 'set', key: 'absent', value: '', ifAbsent: true },
  { type: 'set', key: 'versioned', value: '', version: 2 ** 40 },
] as const;

/** Every fourth value is long enough to be kept by only some nodes. */
function valueOf(serial: number): Uint8Array {
  return new Uint8Array(serial % 4 === 0 ? 8_192 : 16).fill(serial);
}

test.runIf(NATS_SERVER !== undefined)('a rolling upgrade from the last release loses no write', async () => {
  const bundle = pathToFileURL(join(freshDirectory(), 'cluster.mjs'));
  writeFileSync(bundle, gunzipSync(readFileSync(BUNDLE)));
  const directory = freshDirectory();
  await using nats = await startNatsServers({ count: 3 });
  const nodes = new Map<string, NodeProcess>();
  const failures: unknown[] = [];
  let isOver = false;
  onTestFinished(async () => {
    isOver = true;
    await Promise.all(Array.from(nodes.values(), (node) => node.kill()));
  });
  const launch = (name: string, release: URL | undefined): NodeProcess => {
    const options = {
      dataDir: join(directory, name),
      servers: nats.urls,
      node: name,
      create: {},
      readLeases: true,
    };
    const engine = { memoryBudget: 2 ** 26, ballastBytes: 0 };
    const node = new NodeProcess({ ...options, engine, timeoutMs: 600_000, release: release?.href });
    nodes.set(name, node);
    return node;
  };
  const reach = async (condition: () => boolean | Promise<boolean>): Promise<void> => {
    await until(() => failures.length > 0 || condition());
    expect(failures).toEqual([]);
  };
  const restart = async (name: string, release?: URL): Promise<void> => {
    await nodes.get(name)?.kill();
    const node = launch(name, release);
    void node.ended.then((failure) => failure && failures.push(failure));
    await reach(() => node.isOpen);
  };
  for (const name of NAMES) await restart(name, bundle);

  const acknowledged = new Map<string, Uint8Array | undefined>();
  const counts = new Map(NAMES.map((name) => [name, 0]));
  const write = async (name: string): Promise<void> => {
    for (let serial = 0; ; serial += 1) {
      await until(() => isOver || nodes.get(name)!.isOpen);
      if (isOver) return;
      const [key, value] = [`${name}/${serial}`, valueOf(serial)];
      // The releases have different defaults for a batch with a failed condition. Every node has to follow that of the sender.
      const failing: SingleInput[] =
        serial % 3 === 0 ? [{ type: 'delete', key: 'none', ifPresent: true }] : [];
      try {
        const { applied } = await nodes.get(name)!.commit([{ type: 'set', key, value }, ...failing], {});
        acknowledged.set(key, applied ? value : undefined);
        counts.set(name, counts.get(name)! + 1);
      } catch (error) {
        if (errorCode(error) !== 'CLUSTER_OUTCOME_UNKNOWN') failures.push(error);
      }
    }
  };
  const writing = Promise.all(NAMES.map(write));
  const awaitWrites = (): Promise<void> => {
    const before = new Map(counts);
    return reach(() => NAMES.every((name) => counts.get(name)! >= before.get(name)! + WRITES_PER_STEP));
  };
  const isDefaultModeAccepted = (): Promise<boolean> =>
    nodes
      .get('a')!
      .commit(IN_DEFAULT_MODE, {})
      .then(
        () => true,
        (error: unknown) => {
          if (errorCode(error) !== 'ENGINE_UNSUPPORTED') throw error;
          return false;
        },
      );
  const expectAllWrites = async (): Promise<void> => {
    const [keys, values] = [[...acknowledged.keys()], [...acknowledged.values()]];
    const plain = (value: Uint8Array | undefined): string | undefined =>
      value && Buffer.from(value).toString('base64');
    for (const node of nodes.values())
      expect(((await node.call('getMany', keys)) as typeof values).map(plain)).toEqual(values.map(plain));
  };

  // One node goes back, which is possible until the last one is upgraded.
  for (const [name, release] of [['a'], ['b'], ['b', bundle], ['b']] as const) {
    await awaitWrites();
    await restart(name, release);
    await awaitWrites();
    expect(await isDefaultModeAccepted()).toBe(false);
    await expectAllWrites();
  }
  await restart('c');
  await reach(isDefaultModeAccepted);
  await awaitWrites();
  isOver = true;
  await writing;
  await expectAllWrites();
  expect(failures).toEqual([]);

  await nodes.get('c')!.kill();
  expect(await launch('c', bundle).ended).toMatchObject({ code: 'STATE_RECORD_UNSUPPORTED' });
  await restart('c');
  await expectAllWrites();
});
