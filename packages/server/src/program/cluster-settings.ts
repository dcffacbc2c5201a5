/** The variables that make the server a node of a cluster. */
import type { ClusterOptions } from '@htkv/cluster';

import {
  choiceOf,
  configFailure,
  contentOf,
  numberOf,
  scaled,
  wrong,
  type Environment,
} from './variables.ts';

export type ClusterSettings = Pick<
  ClusterOptions,
  'servers' | 'name' | 'node' | 'create' | 'copies' | 'replaceAfterMs' | 'readLeases' | 'nats'
>;

const MIB = 1024 ** 2;
const MINUTE_MS = 60_000;
/** A replica has to apply the largest commit that the log takes. */
const MEMORY_MB_MIN = 64;

const OF_NEW_LOG = ['CLUSTER_LOG_REPLICAS', 'CLUSTER_LOG_MB'];
const OF_NODE = [
  'CLUSTER_NAME',
  'CLUSTER_NODE',
  'CLUSTER_CREATE',
  'CLUSTER_COPIES',
  'CLUSTER_REPLACE_AFTER_MINUTES',
  'CLUSTER_READ_LEASES',
  'CLUSTER_USER',
  'CLUSTER_PASSWORD',
  'CLUSTER_CREDS_FILE',
  'CLUSTER_CA_FILE',
  'CLUSTER_CERT_FILE',
  'CLUSTER_KEY_FILE',
];

/**
 * Undefined without `CLUSTER_SERVERS`. The command `init` may create the log without `CLUSTER_CREATE`. Throws
 * `SERVER_CONFIG`.
 */
export function clusterOf(env: Environment, isInit: boolean): ClusterSettings | undefined {
  const servers = env['CLUSTER_SERVERS']?.split(',').map((url) => url.trim());
  if (servers === undefined) return undefined;
  // The message leaves the text out, which may have a password.
  if (!servers.every(isLogServer))
    throw configFailure(
      'CLUSTER_SERVERS must be comma-separated URLs such as nats://log-0:4222, without user or password',
    );
  numberOf(env, 'MEMORY_MAX_SIZE_MB', MEMORY_MB_MIN, 1024 * 1024);
  const replicas = choiceOf(env, 'CLUSTER_LOG_REPLICAS', ['1', '3', '5']);
  const mode = choiceOf(env, 'CLUSTER_CREATE', ['true', 'false', 'from-data']) ?? 'false';
  const log = {
    ...(mode === 'from-data' && !isInit && { fromData: true }),
    logReplicas: replicas === undefined ? undefined : Number(replicas),
    logBytes: scaled(numberOf(env, 'CLUSTER_LOG_MB', 32, 1024 * 1024), MIB),
  };
  return {
    servers,
    name: nameOf(env, 'CLUSTER_NAME'),
    node: nameOf(env, 'CLUSTER_NODE'),
    create: mode !== 'false' || isInit ? log : undefined,
    copies: numberOf(env, 'CLUSTER_COPIES', 1, 9),
    replaceAfterMs: scaled(numberOf(env, 'CLUSTER_REPLACE_AFTER_MINUTES', 1, 1_000_000), MINUTE_MS),
    readLeases: choiceOf(env, 'CLUSTER_READ_LEASES', ['true', 'false']) === 'true' || undefined,
    nats: { ...credentialsOf(env), tls: tlsOf(env) },
  };
}

/** The variables that change nothing with these settings, and why. */
export function unusedClusterVariables(
  env: Environment,
  cluster: ClusterSettings | undefined,
): (readonly [string, string])[] {
  if (cluster === undefined)
    return [...OF_NODE, ...OF_NEW_LOG].map((name) => [name, 'it requires CLUSTER_SERVERS']);
  const reason = 'it applies only when a new cluster is created, by htkv-server init or CLUSTER_CREATE';
  const known = new Set(['CLUSTER_SERVERS', ...OF_NODE, ...OF_NEW_LOG]);
  const unknown = Object.keys(env).filter((name) => name.startsWith('CLUSTER_') && !known.has(name));
  return [
    ...(cluster.create === undefined ? OF_NEW_LOG.map((name) => [name, reason] as const) : []),
    ...unknown.map((name) => [name, 'there is no such cluster setting'] as const),
  ];
}

function isLogServer(text: string): boolean {
  return /^(?:nats|tls):\/\/[^\s/@?#]+$/.test(text) && URL.canParse(text);
}

function nameOf(env: Environment, name: string): string | undefined {
  const text = env[name];
  if (text === undefined || /^[\w-]{1,64}$/.test(text)) return text;
  throw wrong(name, 'up to 64 letters, digits, _ and -', text);
}

function credentialsOf(env: Environment): ClusterOptions['nats'] {
  const [user, pass] = pairOf(env, 'CLUSTER_USER', 'CLUSTER_PASSWORD');
  const file = env['CLUSTER_CREDS_FILE'];
  if (file === undefined) return { user, pass };
  if (user !== undefined) throw configFailure('CLUSTER_USER cannot be used with CLUSTER_CREDS_FILE');
  return { creds: contentOf(file, 'CLUSTER_CREDS_FILE') };
}

function tlsOf(env: Environment): NonNullable<ClusterOptions['nats']>['tls'] {
  pairOf(env, 'CLUSTER_CERT_FILE', 'CLUSTER_KEY_FILE');
  const variables = { caFile: 'CLUSTER_CA_FILE', certFile: 'CLUSTER_CERT_FILE', keyFile: 'CLUSTER_KEY_FILE' };
  const files = Object.entries(variables).flatMap(([option, name]) => {
    const path = env[name];
    if (path === undefined) return [];
    // Read now only so that a failure names the variable. Each connection reads the file again, so a renewed
    // one is used.
    contentOf(path, name);
    return [[option, path] as const];
  });
  return files.length === 0 ? undefined : Object.fromEntries(files);
}

function pairOf(env: Environment, first: string, second: string): readonly (string | undefined)[] {
  if ((env[first] === undefined) === (env[second] === undefined)) return [env[first], env[second]];
  throw configFailure(`${first} and ${second} must be set together`);
}
