/** Proves on a real log server that a node demands TLS, reports and outlasts refusals, and works on a bad link. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { NATS_SERVER, NATS_SETTINGS } from '@htkv/development/nats-servers';
import { until } from '@htkv/development/real-time';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { describe, expect, onTestFinished, test } from 'vitest';

import { BARRIER } from '../../src/log/entry.ts';
import { NatsContact } from '../../src/log/nats-contact.ts';
import { natsServers } from '../../src/log/nats-log.ts';
import { checkIdentity } from '../../src/log/nats-tls.ts';
import { linkTo } from './faulty-link.ts';
import { startRealCluster, type RealCluster } from './real-cluster.ts';

const BACK = 'contact with the log is back';

function refusal(message: string): object {
  return { code: 'CLUSTER_CONFIG', message: expect.stringContaining(message) };
}

/** A certificate that is its own authority, and the settings of a server that has it. */
function certificateFor(name: string, more = ''): { certFile: string; keyFile: string; settings: string } {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-tls-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [keyFile, certFile] = [join(directory, 'key.pem'), join(directory, 'cert.pem')];
  const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', keyFile];
  const subject = ['-subj', '/CN=log', '-addext', `subjectAltName=${name}`];
  execFileSync('openssl', ['req', '-x509', ...key, '-out', certFile, ...subject], { stdio: 'pipe' });
  const tls = `tls { cert_file: "${certFile}", key_file: "${keyFile}", ca_file: "${certFile}"${more} }`;
  return { certFile, keyFile, settings: `${NATS_SETTINGS}\n${tls}` };
}

function withUser(password: string, subscribe = 'htkv.>'): string {
  const user = `{ user: node, password: ${password}, permissions { subscribe: ["${subscribe}"] } }`;
  return `${NATS_SETTINGS}\nauthorization { users: [${user}] }`;
}

function warned({ warnings }: RealCluster, text: string): Promise<void> {
  return until(() => warnings.some((warning) => warning.includes(text)));
}

test.for([
  ['10.0.0.1', '', 'IP Address:10.0.0.1', true],
  ['10.0.0.1', '', 'IP Address:10.0.0.2', false],
  ['10.0.0.1', '', 'DNS:localhost', false],
  ['127.0.0.1', '', 'DNS:localhost', true],
  ['10.0.0.1', 'log-0', 'DNS:log-0', true],
  ['log-0', '', 'DNS:log-1', false],
] as const)('%s, found through "%s", with a certificate for %s', ([hostname, tlsName, names, isAccepted]) => {
  const certificate = { subject: {}, subjectaltname: names } as Parameters<typeof checkIdentity>[1];
  expect(checkIdentity({ hostname, tlsName, port: 4222 }, certificate) === undefined).toBe(isAccepted);
});

test('a silent log is reported once, and so is its return', () => {
  const warnings: string[] = [];
  const contact = new NatsContact(
    (warning) => warnings.push(warning),
    async () => undefined,
  );
  const pass = (seconds: number): void => Array.from({ length: seconds }).forEach(() => contact.tick('log'));
  contact.heard();
  pass(9);
  expect(warnings).toEqual([]);
  pass(60);
  contact.heard();
  pass(5);
  expect(warnings).toEqual(['lost contact with the log: no record arrives', `${BACK}, through log`]);
});

describe.runIf(NATS_SERVER !== undefined)('TLS', () => {
  test('tls:// sends nothing to a server without it', async () => {
    await using cluster = await startRealCluster({ count: 1, settings: withUser('secret') });
    const link = await linkTo(cluster.nats.urls[0]!);
    const servers = [link.url.replace('nats:', 'tls:')];
    const opening = cluster.open('a', { servers, nats: { user: 'node', pass: 'secret' } });
    await expect(opening).rejects.toMatchObject(refusal('tls'));
    expect(link.sentBytes).toBe(0);
  });

  test('a certificate for the address is accepted, and a missing client certificate is named', async () => {
    const { certFile, keyFile, settings } = certificateFor('IP:127.0.0.1', ', verify: true');
    await using cluster = await startRealCluster({ count: 1, settings });
    const withoutOwn = cluster.open('a', { nats: { tls: { caFile: certFile } } });
    await expect(withoutOwn).rejects.toMatchObject(refusal('certificate required'));
    const a = await cluster.open('a', { nats: { tls: { caFile: certFile, certFile, keyFile } } });
    expect(await a.put('k', 'v')).toBe('applied');

    await cluster.nats.kill(0);
    cluster.nats.reload(certificateFor('IP:127.0.0.1').settings);
    await cluster.nats.start(0);
    await warned(cluster, 'cannot connect to a log server: self-signed certificate');
  });

  test('a certificate for another address is refused', async () => {
    const { certFile, settings } = certificateFor('IP:127.0.0.2');
    await using cluster = await startRealCluster({ count: 1, settings });
    const opening = cluster.open('a', { nats: { tls: { caFile: certFile } } });
    await expect(opening).rejects.toMatchObject(refusal('127.0.0.1'));
  });
});

describe.runIf(NATS_SERVER !== undefined)('a refusal', () => {
  const nats = { user: 'node', pass: 'first' };

  test('of the password is reported once with its reason, and so is its end', async () => {
    await using cluster = await startRealCluster({ count: 1, settings: withUser('first') });
    const a = await cluster.open('a', { nats });
    cluster.nats.reload(withUser('second'));
    await until(() => a.stats().logProblem?.includes('Authorization Violation') === true);
    cluster.nats.reload(withUser('first'));
    await warned(cluster, BACK);
    expect(a.stats().logProblem).toBeUndefined();
    expect(cluster.warnings.filter((each) => /refuses|contact with/.test(each)).sort()).toEqual([
      'a log server refuses this node: Authorization Violation',
      expect.stringContaining(BACK),
      expect.stringContaining('lost contact with the log server 127.0.0.1'),
    ]);
  });

  test('of subscriptions ends with the mistake', async () => {
    await using cluster = await startRealCluster({ count: 1, settings: withUser('first') });
    const a = await cluster.open('a', { nats });
    cluster.nats.reload(withUser('first', 'htkv.*'));
    await warned(cluster, 'Permissions Violation for Subscription');
    cluster.nats.reload(withUser('first'));
    await warned(cluster, BACK);
    await expect.poll(() => a.nodes()).toMatchObject([{ node: 'a' }]);
  });
});

describe.runIf(NATS_SERVER !== undefined)('a link', () => {
  test('that loses an append or a read has it sent again within the call', async () => {
    await using cluster = await startRealCluster({ count: 1 });
    const link = await linkTo(cluster.nats.urls[0]!);
    const log = await natsServers([link.url], {}, () => {}).connect('htkv', 'a');
    onTestFinished(() => log.close());
    await log.create({ id: 'id', copies: 1, founder: '', bytesMax: 2 ** 25 }, 1);
    log.bind('id');
    const lost = new Set<string>();
    link.loses = (sent) => {
      const subject = /^PUB (\S+)/.exec(sent)?.[1];
      return subject !== undefined && !lost.has(subject) && lost.add(subject).size > 0;
    };
    expect(await log.append(BARRIER, 600_000)).toBe(1);
    await log.append(BARRIER, 600_000);
    expect(await log.read(1, 1)).toMatchObject([{ index: 1 }]);
    expect(lost.size).toBe(2);
  });

  test.runIf(IS_FULL_SCALE)('that is dead is replaced', async () => {
    await using cluster = await startRealCluster({ count: 1 });
    const link = await linkTo(cluster.nats.urls[0]!);
    const a = await cluster.open('a', { servers: [link.url] });
    link.loses = () => link.connections === 1;
    expect(await a.put('k', 'v')).toBe('applied');
    await warned(cluster, 'lost contact with the log server');
  });

  test.runIf(IS_FULL_SCALE)('of 1 MB/s carries the largest value once each way', async () => {
    // On a busy disk, the sync can take longer than the two seconds after which a node rightly sends the value again.
    await using cluster = await startRealCluster({ count: 1, syncInterval: '1h' });
    const link = await linkTo(cluster.nats.urls[0]!);
    const a = await cluster.open('a', { servers: [link.url], timeoutMs: undefined });
    link.bytesPerSecond = 1_000_000;
    const largest = new Uint8Array(8 * 1024 * 1024 - 2_048 - 16);
    expect(await a.put('k', largest)).toBe('applied');
    expect(await a.has('k')).toBe(true);
    const { connections, sentBytes, receivedBytes } = link;
    const times = (bytes: number): number => Math.round(bytes / largest.length);
    expect([connections, times(sentBytes), times(receivedBytes)]).toEqual([1, 1, 1]);
  });
});
