/** Proves that the variables of a node become its options, and that a wrong one is refused by name. */
import { expect, test } from 'vitest';

import { settingsOf } from '../../src/program/environment.ts';

const CLUSTER_SERVERS = 'nats://log-0.invalid:4222, tls://log-1.invalid';
const FILE = import.meta.filename;

test('each variable reaches the node', () => {
  const { cluster, warnings } = settingsOf({
    CLUSTER_SERVERS,
    CLUSTER_NAME: 'my-app',
    CLUSTER_NODE: 'node_1',
    CLUSTER_CREATE: 'true',
    CLUSTER_LOG_REPLICAS: '5',
    CLUSTER_LOG_MB: '32',
    CLUSTER_COPIES: '2',
    CLUSTER_REPLACE_AFTER_MINUTES: '3',
    CLUSTER_READ_LEASES: 'true',
    CLUSTER_USER: 'htkv',
    CLUSTER_PASSWORD: 'secret',
    CLUSTER_CA_FILE: FILE,
    CLUSTER_CERT_FILE: FILE,
    CLUSTER_KEY_FILE: FILE,
  });
  expect(warnings).toEqual([]);
  expect(cluster).toEqual({
    servers: ['nats://log-0.invalid:4222', 'tls://log-1.invalid'],
    name: 'my-app',
    node: 'node_1',
    create: { logReplicas: 5, logBytes: 2 ** 25 },
    copies: 2,
    replaceAfterMs: 180_000,
    readLeases: true,
    nats: { user: 'htkv', pass: 'secret', tls: { caFile: FILE, certFile: FILE, keyFile: FILE } },
  });
  expect(settingsOf({ CLUSTER_SERVERS, CLUSTER_CREDS_FILE: FILE }).cluster?.nats?.creds).toBeInstanceOf(
    Uint8Array,
  );
});

test.for<[string, string, object?]>([
  ['CLUSTER_SERVERS', 'log-0.invalid:4222'],
  ['CLUSTER_SERVERS', 'nats://log-0.invalid,'],
  ['CLUSTER_SERVERS', 'nats://htkv:secret@log-0.invalid'],
  ['CLUSTER_NAME', 'a.b'],
  ['CLUSTER_NODE', 'n'.repeat(65)],
  ['CLUSTER_CREATE', 'yes'],
  ['CLUSTER_READ_LEASES', 'yes'],
  ['CLUSTER_LOG_REPLICAS', '2'],
  ['CLUSTER_LOG_MB', '31'],
  ['CLUSTER_COPIES', '0'],
  ['CLUSTER_REPLACE_AFTER_MINUTES', '0'],
  ['CLUSTER_PASSWORD', 'secret'],
  ['CLUSTER_CREDS_FILE', FILE, { CLUSTER_USER: 'htkv', CLUSTER_PASSWORD: 'secret' }],
  ['CLUSTER_CA_FILE', `${FILE}.missing`],
  ['CLUSTER_CERT_FILE', FILE],
  ['MEMORY_MAX_SIZE_MB', '63'],
  ['HTTP_THREADS', '2'],
])('%s is refused (%#)', ([name, value, more]) => {
  expect(() => settingsOf({ CLUSTER_SERVERS, ...more, [name]: value })).toThrow(
    expect.objectContaining({
      code: 'SERVER_CONFIG',
      message: expect.stringMatching(`^(?!.*secret).*${name}`),
    }),
  );
});

test('a variable that changes nothing gives a warning', () => {
  expect(settingsOf({ CLUSTER_NODE: 'a' }).warnings).toEqual([
    expect.stringMatching(/^CLUSTER_NODE has no effect/),
  ]);
  expect(settingsOf({ CLUSTER_SERVERS, CLUSTER_COPYS: '1' }).warnings).toEqual([
    expect.stringMatching(/^CLUSTER_COPYS has no effect/),
  ]);
  const env = { CLUSTER_SERVERS, CLUSTER_LOG_MB: '64' };
  expect(settingsOf(env).warnings).toEqual([expect.stringMatching(/^CLUSTER_LOG_MB has no effect/)]);
  expect(settingsOf(env, true)).toMatchObject({ warnings: [], cluster: { create: { logBytes: 2 ** 26 } } });
});
