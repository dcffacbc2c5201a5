/** Proves on two real clusters that the recipe in `docs/recipes/several-clusters.md` moves a customer without losing a write. */
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';

import { HttpStore } from '@htkv/client';
import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { jitter } from '@htkv/development/real-time';
import type { StoreTransaction } from '@htkv/engine';
import { expect, test } from 'vitest';

import { Nodes } from './nodes.ts';

interface Recipe {
  addCustomer(id: number, cluster: string): Promise<void>;
  move(id: number, cluster: string): Promise<void>;
  placeOrder(id: number): Promise<number>;
  withCustomer<T>(id: number, run: (tx: StoreTransaction, prefix: string) => Promise<T>): Promise<T>;
}

const EXPIRES_AT = Date.UTC(2100, 0);

/** The recipe's functions with a cache of their own, as in a separate process. */
function load(urls: readonly string[], beforeRequest?: () => Promise<void>): Recipe {
  const page = readFileSync(
    join(import.meta.dirname, '../../../../docs/recipes/several-clusters.md'),
    'utf8',
  );
  const code = stripTypeScriptTypes(/^const directory[^]*?(?=^await addCustomer)/m.exec(page)![0]);
  const send: typeof fetch = async (url, init) => {
    await beforeRequest?.();
    return fetch(url, init);
  };
  const [east, west] = urls.map((url) => new HttpStore(url, { fetch: send, timeoutMs: 600_000 }));
  const body = `${code} return { addCustomer, move, placeOrder, withCustomer };`;
  return compileFunction(body, ['clusters', 'delay'])({ east, west }, jitter) as Recipe;
}

test.runIf(NATS_SERVER !== undefined)(
  'a move is safe wherever a mover, writer or reader stalls, and stays within the limits of a commit',
  async () => {
    await using nats = await startNatsServers({ count: 1 });
    const nodes = new Nodes(nats.urls, { CLUSTER_CREATE: 'true', CLUSTER_LOG_REPLICAS: '1' });
    const urls = await Promise.all(
      ['east', 'west'].map(async (name) => (await nodes.start(name, { CLUSTER_NAME: name })).url),
    );
    const app = load(urls);
    let id = 0;
    let orders = 0;
    const order = async (recipe: Recipe): Promise<void> => {
      const count = await recipe.placeOrder(id);
      expect(count).toBe((orders += 1));
    };
    const read = async (recipe: Recipe): Promise<void> => {
      const entry = await recipe.withCustomer(id, async (tx, prefix) => tx.getEntry(`${prefix}large`));
      expect([entry?.value.length, entry?.expiresAt]).toEqual([500_000, EXPIRES_AT]);
    };

    for (const action of [(recipe: Recipe) => recipe.move(id, 'west'), order, read]) {
      // Before each of its requests in turn, the action stalls while another process moves the customer and writes.
      for (let stallAt = 1, requests = 0; stallAt <= requests + 1; stallAt += 1) {
        [id, orders, requests] = [id + 1, 0, 0];
        await app.addCustomer(id, 'east');
        await app.withCustomer(id, async (tx, prefix) =>
          tx.put(`${prefix}large`, new Uint8Array(500_000), { expiresAt: EXPIRES_AT }),
        );
        await order(app);
        let overtaken: Promise<void> | undefined;
        const stalling = load(urls, async () => {
          if ((requests += 1) === stallAt) await (overtaken = app.move(id, 'west').then(() => order(app)));
        });
        await action(stalling);
        await overtaken;
        await app.move(id, 'east');
        await order(app);
        await read(app);
        const counts = urls.map((url) =>
          new HttpStore(url, { timeoutMs: 600_000 }).count({ prefix: `data/${id}/` }),
        );
        expect(await Promise.all(counts)).toEqual([2, 0]);
      }
    }
    expect(id).toBeGreaterThan(20);

    const [east, west] = urls.map((url) => new HttpStore(url, { timeoutMs: 600_000 }));
    for (const { commits, keys, keyBytes, valueBytes } of [
      { commits: 2, keys: 6000, keyBytes: 0, valueBytes: 1 },
      { commits: 2, keys: 1, keyBytes: 0, valueBytes: 8 * 2 ** 20 - 4096 },
      // Deleting these also exceeds one commit.
      { commits: 2, keys: 250, keyBytes: 20_000, valueBytes: 1 },
    ]) {
      await app.addCustomer((id += 1), 'east');
      for (let commit = 0; commit < commits; commit += 1)
        await app.withCustomer(id, async (tx, prefix) => {
          for (let key = 0; key < keys; key += 1)
            tx.put(`${prefix}${commit}/${key}`.padEnd(keyBytes), new Uint8Array(valueBytes));
        });
      await app.move(id, 'west');
      const range = { prefix: `data/${id}/` };
      expect([await east!.count(range), await west!.count(range)]).toEqual([0, commits * keys]);
    }
  },
);
