/** Proves with real processes that another node ships when one is killed, and that the backup becomes a new cluster. */
import { HttpStore } from '@htkv/client';
import { NATS_SERVER, startNatsServers } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { Bucket } from '../bucket.ts';
import { htkvctl } from '../htkvctl.ts';
import { run } from '../program.ts';
import { Nodes, type RunningNode } from './nodes.ts';

const CREATE = { CLUSTER_CREATE: 'true', CLUSTER_LOG_REPLICAS: '1' };
const BACKUP_URL = 's3://cold/cluster';

const entries = (prefix: string): [string, string][] =>
  Array.from({ length: 30 }, (_, index) => [`${prefix}${index}`, String(index).padEnd(1000)]);

test.runIf(NATS_SERVER !== undefined)(
  'one line has all writes of a cluster that has lost its shipping node',
  async () => {
    await using nats = await startNatsServers({ count: 1 });
    const bucket = await Bucket.start();
    const nodes = new Nodes(nats.urls, { ...bucket.env, S3_BUCKET: '', BACKUP_URL, CLUSTER_COPIES: '2' });
    const token = (await nodes.init('a', CREATE)).stdout.trim();
    const storeAt = ({ url }: RunningNode): HttpStore => new HttpStore(url, { token, timeoutMs: 600_000 });
    const ships = async ({ url }: RunningNode): Promise<boolean> => {
      const response = await fetch(`${url}/metrics`, { headers: { authorization: `Bearer ${token}` } });
      return /^htkv_backup_shipping 1$/m.test(await response.text());
    };
    const [a, b, c] = [await nodes.start('a'), await nodes.start('b'), await nodes.start('c')];
    expect(await Promise.all([a, b, c].map(ships))).toEqual([true, false, false]);
    await until(() => [...bucket.objects.keys()].some((name) => name.endsWith('.snapshot')));
    await storeAt(b).putMany(entries('before'));
    await a.stop('SIGKILL');
    await storeAt(c).putMany(entries('after'));
    await until(async () => (await ships(b)) || ships(c));
    await storeAt(b).put('last', '');
    const content = await storeAt(b).fullEntries().toArray();
    expect(await Promise.all([b.stop(), c.stop()])).toEqual([0, 0]);

    const env = nodes.env('restored');
    expect((await htkvctl(['backups', 'list'], { env })).stderr).toMatch(/^1 timeline, 0 gaps/);
    const empty = await run([], nodes.env('empty', { ...CREATE, CLUSTER_NAME: 'empty' }));
    expect(empty).toMatchObject({ code: 1, stderr: expect.stringContaining('(BACKUP_UNRELATED)') });
    const restore = await htkvctl(['restore', '--from', BACKUP_URL, nodes.path('restored')], { env });
    expect(restore).toMatchObject({ code: 0, stderr: expect.stringContaining('htkvctl cluster leave') });
    expect((await htkvctl(['cluster', 'leave', '--yes', nodes.path('restored')])).code).toBe(0);
    const first = await nodes.start('restored', { ...CREATE, CLUSTER_NAME: 'restored' });
    const second = await nodes.start('second', { CLUSTER_NAME: 'restored' });
    expect(await storeAt(second).fullEntries().toArray()).toEqual(content);
    await second.stop();
    await first.stop();
    expect((await htkvctl(['backups', 'list'], { env })).stderr).toMatch(/^2 timelines, 0 gaps/);
  },
);
