/** Proves on real log servers that a wrong setup is refused at the start, with what to do, and that a right one is accepted. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { NATS_SERVER, NATS_SETTINGS } from '@htkv/development/nats-servers';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { describe, expect, onTestFinished, test } from 'vitest';

import { checkServer } from '../../src/log/nats-stream.ts';
import { text } from '../simulation/simulated-cluster.ts';
import { startRealCluster } from './real-cluster.ts';

function refusal(message: string): object {
  return { code: 'CLUSTER_CONFIG', message: expect.stringContaining(message) };
}

test('a server that is too old, or without JetStream, is refused', () => {
  const server = { version: '2.15.0', jetstream: true, max_payload: 8 * 1024 * 1024 };
  for (const version of ['2.15.0', '2.100.1-beta', '3.0.0']) checkServer({ ...server, version });
  expect(() => checkServer({ ...server, version: '2.9.10' })).toThrow(
    'nats-server 2.15 or later is required',
  );
  expect(() => checkServer({ ...server, jetstream: false })).toThrow('JetStream is off');
});

describe.runIf(NATS_SERVER !== undefined)('at the start', () => {
  test('servers that do not promise to sync are refused', async () => {
    await using cluster = await startRealCluster({ count: 3, settings: 'max_payload: 8MB' });
    await expect(cluster.open('a')).rejects.toMatchObject(refusal('sync_interval: always'));
  });

  test('a server that takes only small messages is refused', async () => {
    await using cluster = await startRealCluster({ count: 1, settings: '' });
    await expect(cluster.open('a')).rejects.toMatchObject(refusal('max_payload: 8MB'));
  });

  test('a single server keeps a log of one replica, with a warning', async () => {
    await using cluster = await startRealCluster({ count: 1 });
    await expect(cluster.open('a', { create: { logBytes: 2 ** 25 } })).rejects.toMatchObject(
      refusal('3 servers'),
    );
    const tooLarge = { logReplicas: 1, logBytes: 2 ** 52 };
    await expect(cluster.open('a', { create: tooLarge })).rejects.toMatchObject(refusal('bytes free'));
    expect(await (await cluster.open('a')).put('k', 'v')).toBe('applied');
    expect(cluster.warnings).toContainEqual(expect.stringContaining('sync_always'));
  });

  test('a stream that may lose records is refused, and so is a second process, and a later log of the name', async () => {
    await using cluster = await startRealCluster({ count: 1 });
    const admin = await connect({ servers: cluster.nats.urls });
    onTestFinished(() => admin.close());
    const { streams } = await jetstreamManager(admin);
    const a = await cluster.open('a');
    const elsewhere = { dataDir: join(cluster.directory, 'elsewhere') };
    await expect(cluster.open('a', elsewhere)).rejects.toMatchObject({ code: 'CLUSTER_NAME_TAKEN' });
    await streams.update('htkv-htkv', { discard: 'old', max_age: 3_600e9 });
    await expect(cluster.open('b')).rejects.toMatchObject(refusal('discard: new, no max_age'));
    await streams.add({ name: 'htkv-foreign' });
    await expect(cluster.open('b', { name: 'foreign' })).rejects.toMatchObject(refusal('metadata'));

    await streams.delete('htkv-htkv');
    await cluster.open('b');
    await a.close();
    await expect(cluster.open('a')).rejects.toMatchObject({ code: 'CLUSTER_WRONG_LOG' });
  });

  test('a full log refuses writes as not written, until a second node lets it be trimmed', async () => {
    await using cluster = await startRealCluster({ count: 1 });
    const value = new Uint8Array(7 * 1024 * 1024);
    const first = await cluster.open('a');
    for (const key of ['1', '2', '3', '4']) await first.put(key, value);
    await first.close();
    const a = await cluster.open('a', { timeoutMs: 1_000 });
    // On a busy machine, the time may be up while a response is on its way.
    await expect
      .poll(() => a.put('5', value).catch((error: unknown) => error))
      .toMatchObject({ code: 'CLUSTER_UNAVAILABLE', message: expect.stringContaining('the log is full') });
    const b = await cluster.open('b');
    await b.put('6', value);
    expect((await b.keys().toArray()).map(text).filter((key) => key !== '5')).toEqual([
      '1',
      '2',
      '3',
      '4',
      '6',
    ]);
  });

  test('wrong credentials, missing permissions and an unknown certificate are refused', async () => {
    const directory = mkdtempSync(join(tmpdir(), 'htkv-tls-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const [keyFile, caFile] = [join(directory, 'key.pem'), join(directory, 'cert.pem')];
    const subject = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1'];
    const files = ['-keyout', keyFile, '-out', caFile];
    execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', ...files, ...subject], {
      stdio: 'pipe',
    });
    const users =
      '{ user: node, password: right }, { user: weak, password: right, permissions { publish: "htkv.>" } }';
    const tls = `tls { cert_file: "${caFile}", key_file: "${keyFile}" }`;
    await using cluster = await startRealCluster({
      count: 1,
      settings: [NATS_SETTINGS, tls, `authorization { users: [${users}] }`].join('\n'),
    });
    const nats = { user: 'node', pass: 'right', tls: { caFile } };
    for (const [wrong, message] of [
      [{ pass: 'wrong' }, 'Authorization'],
      [{ user: 'weak' }, 'Permissions'],
      [{ tls: {} }, 'certificate'],
      [{ tls: { caFile: join(directory, 'missing') } }, 'missing'],
      [{ user: undefined, pass: undefined, creds: 'no credentials' }, '.creds'],
    ] as const) {
      await expect(cluster.open('a', { nats: { ...nats, ...wrong } })).rejects.toMatchObject(
        refusal(message),
      );
    }
    expect(await (await cluster.open('a', { nats })).put('k', 'v')).toBe('applied');
  });

  test('a node waits for servers that are down', async () => {
    await using cluster = await startRealCluster({ count: 1 });
    await cluster.nats.kill(0);
    const waiting = Promise.withResolvers<string>();
    const opening = cluster.open('a', { onWait: waiting.resolve });
    expect(await waiting.promise).toContain('no log server responds');
    await cluster.nats.start(0);
    expect(await (await opening).put('k', 'v')).toBe('applied');
  });
});
