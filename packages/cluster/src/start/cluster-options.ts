/** The options of a node: names, defaults, ranges. All are checked before anything is opened. */
import { hostname } from 'node:os';
import { resolve } from 'node:path';

import { DEFAULT_CONFIG, type SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { checkKnownOptions } from '@htkv/engine/store';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state';
import { checkInteger } from '@htkv/store/internal';

import type { LogServers } from '../log/log.ts';
import type { NatsOptions } from '../log/nats-options.ts';

/**
 * These engine options decide outcomes, or what an entry may hold, and so have to be the same on every node.
 */
const FIXED_CONFIG = [
  'dataDir',
  'maxSegmentSize',
  'ordered',
  'indexMemoryBudget',
  'tombstoneGraceMs',
  'tombstoneGraceBy',
  'clock',
  'follower',
  'wrapVersions',
  'readOnly',
  'tolerateDamage',
  'createIfMissing',
  'errorIfExists',
  'inlineSync',
] as const;

type FixedOption = (typeof FIXED_CONFIG)[number];

export interface CreateOptions {
  /** Log servers that keep the log: 1, 3 or 5. 3 unless given. */
  readonly logReplicas?: number | undefined;
  /** The size of the log, from 32 MiB. 1 GiB unless given. */
  readonly logBytes?: number | undefined;
  /**
   * Creates the log only if `dataDir` holds a plain store, such as a restored backup. Empty nodes wait for that
   * node, so all can share their options and start in any order. Default: false.
   */
  readonly fromData?: boolean | undefined;
}

export interface ClusterOptions {
  /** The directory of this node's replica. */
  readonly dataDir: string;
  /** URLs of the log servers. */
  readonly servers?: readonly string[] | undefined;
  readonly nats?: NatsOptions | undefined;
  /** A `MemoryLog` instead of `servers`, for tests. */
  readonly log?: LogServers | undefined;
  /** The name of the cluster: up to 64 letters, digits, `_` and `-`. `htkv` unless given. */
  readonly name?: string | undefined;
  /** The name of this node, in the same form. The host name unless given. */
  readonly node?: string | undefined;
  /** Lets this node create the log if there is none. A plain store in `dataDir` becomes the cluster's state. */
  readonly create?: CreateOptions | undefined;
  /** Nodes that keep each long value, 1 to 9. Fixed by the node that creates the log, 3 unless given. */
  readonly copies?: number | undefined;
  /** How long a call waits for the log. 15,000 unless given, since an election takes up to nine seconds. */
  readonly timeoutMs?: number | undefined;
  /** How long a member may be absent before others take over its shards. 600,000 unless given. */
  readonly replaceAfterMs?: number | undefined;
  /** False for a temporary replica: it owns no shards, and no other node relies on it. True unless given. */
  readonly member?: boolean | undefined;
  /**
   * Serves linearizable reads under a lease, without a round trip. That relies on clocks, makes all writes wait for this node,
   * and keeps nodes of 0.3.0 out of the cluster for good. False unless given.
   */
  readonly readLeases?: boolean | undefined;
  /**
   * `memoryBudget` is at least 64 MiB, so that the largest entry fits. `fsyncIntervalMs` is 1,000 by default, since the log has
   * every write on disk.
   */
  readonly engine?: Omit<StoreConfig, FixedOption> | undefined;
  /** Ends the waiting of `open`, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called with each new reason for which `open` waits. */
  readonly onWait?: ((reason: string) => void) | undefined;
  /** Called with the replica once it has caught up, and before the node becomes a member. If it rejects, so does `open`. */
  readonly beforeJoin?: ((replica: SingleNodeEngine) => Promise<void>) | undefined;
  /** Called for what an operator should know of. `process.emitWarning` unless given. */
  readonly onWarning?: ((message: string) => void) | undefined;
}

export interface CheckedClusterOptions extends ClusterOptions {
  readonly name: string;
  readonly node: string;
  readonly create:
    | { readonly logReplicas: number; readonly logBytes: number; readonly fromData: boolean }
    | undefined;
  readonly timeoutMs: number;
  readonly replaceAfterMs: number;
  readonly member: boolean;
  readonly engine: StoreConfig;
  readonly onWarning: (message: string) => void;
}

const OPTIONS = [
  'dataDir',
  'servers',
  'nats',
  'log',
  'name',
  'node',
  'create',
  'copies',
  'timeoutMs',
  'replaceAfterMs',
  'member',
  'readLeases',
  'engine',
  'signal',
  'onWait',
  'beforeJoin',
  'onWarning',
];
const MEBIBYTE = 1024 * 1024;
const MEMORY_BUDGET_MIN = 64 * MEBIBYTE;
const NAME = /^[\w-]{1,64}$/;
const SERVER_URL = /^((nats|tls):\/\/)?([\w.-]+|\[[\d:a-f.]+\])(:\d{1,5})?\/?$/i;

/**
 * Checks the options and fills in their defaults. Throws a `TypeError` or `RangeError`. `randomId` names a
 * temporary replica.
 */
export function checkOptions(options: ClusterOptions, randomId: () => string): CheckedClusterOptions {
  checkKnownOptions(options, OPTIONS, 'options');
  const { name = 'htkv', timeoutMs = 15_000, replaceAfterMs = 600_000, member = true } = options;
  checkType('member', member, 'boolean');
  checkType('readLeases', options.readLeases, 'boolean');
  const { node = member ? hostname().replaceAll('.', '-').slice(0, 64) : `temporary-${randomId()}` } =
    options;
  checkPath('dataDir', options.dataDir);
  checkName('name', name);
  checkName('node', node);
  checkServers(options);
  if (options.copies !== undefined) checkInteger('copies', options.copies, 1, 9);
  checkInteger('timeoutMs', timeoutMs, 100, 3_600_000);
  checkInteger('replaceAfterMs', replaceAfterMs, 1_000, Number.MAX_SAFE_INTEGER);
  if (options.signal !== undefined && !(options.signal instanceof AbortSignal)) {
    throw new ArgumentTypeError('expected signal to be an AbortSignal');
  }
  checkType('onWait', options.onWait, 'function');
  checkType('beforeJoin', options.beforeJoin, 'function');
  checkType('onWarning', options.onWarning, 'function');
  const { onWarning = (message: string): void => process.emitWarning(message, 'HtkvClusterWarning') } =
    options;
  return {
    ...options,
    dataDir: resolve(options.dataDir),
    name,
    node,
    create: options.create === undefined ? undefined : checkCreate(options.create),
    timeoutMs,
    replaceAfterMs,
    member,
    engine: checkEngine(options.engine),
    onWarning,
  };
}

export function checkName(option: string, name: unknown): void {
  if (typeof name !== 'string')
    throw new ArgumentTypeError(`expected ${option} to be a string, got ${typeof name}`);
  if (NAME.test(name)) return;
  throw new ArgumentRangeError(
    `expected ${option} to be 1 to 64 letters, digits, _ and -, got ${JSON.stringify(name)}`,
  );
}

export function checkPath(option: string, path: unknown): void {
  if (typeof path === 'string' && path !== '' && !path.includes('\0')) return;
  throw new ArgumentTypeError(`expected ${option} to be the path of a directory`);
}

function checkServers({ servers, nats, log }: ClusterOptions): void {
  if (log !== undefined) {
    if (typeof log?.connect === 'function' && servers === undefined && nats === undefined) return;
    throw new ArgumentTypeError('expected log to be a MemoryLog, without servers and nats');
  }
  if (!Array.isArray(servers) || servers.length === 0) {
    throw new ArgumentTypeError('expected servers to be an array with the URLs of the log servers');
  }
  // The message leaves the URL out, which may have a password.
  const wrong = servers.findIndex((server) => typeof server !== 'string' || !SERVER_URL.test(server));
  if (wrong >= 0) {
    throw new ArgumentTypeError(
      `expected servers[${wrong}] to be like nats://host:4222, without credentials`,
    );
  }
  if (nats !== undefined) checkNats(nats);
}

function checkNats(nats: NatsOptions): void {
  checkKnownOptions(nats, ['user', 'pass', 'creds', 'authenticator', 'tls'], 'nats');
  const { user, pass, creds, authenticator, tls } = nats;
  checkType('nats.user', user, 'string');
  checkType('nats.pass', pass, 'string');
  if (!(creds instanceof Uint8Array)) checkType('nats.creds', creds, 'string');
  checkType('nats.authenticator', authenticator, 'function');
  const ways = [user, creds, authenticator].filter((each) => each !== undefined);
  if (ways.length > 1 || (user === undefined) !== (pass === undefined)) {
    throw new ArgumentTypeError('expected nats to have user and pass, or creds, or an authenticator');
  }
  if (tls === undefined) return;
  checkKnownOptions(tls, ['ca', 'caFile', 'cert', 'certFile', 'key', 'keyFile'], 'nats.tls');
  for (const [option, value] of Object.entries(tls)) checkType(`nats.tls.${option}`, value, 'string');
}

function checkCreate(create: CreateOptions): CheckedClusterOptions['create'] {
  checkKnownOptions(create, ['logReplicas', 'logBytes', 'fromData'], 'create');
  const { logReplicas = 3, logBytes = 1024 * MEBIBYTE, fromData = false } = create;
  checkType('create.fromData', fromData, 'boolean');
  checkInteger('create.logReplicas', logReplicas, 1, 5);
  if (logReplicas % 2 === 0)
    throw new ArgumentRangeError(`expected create.logReplicas to be 1, 3 or 5, got ${logReplicas}`);
  checkInteger('create.logBytes', logBytes, 32 * MEBIBYTE, Number.MAX_SAFE_INTEGER);
  return { logReplicas, logBytes, fromData };
}

/** Checks the engine options that concern a cluster; the engine checks the rest. */
function checkEngine(config: StoreConfig = {}): StoreConfig {
  checkKnownOptions(config, Object.keys(DEFAULT_CONFIG), 'engine');
  const fixed = FIXED_CONFIG.find((option) => config[option] !== undefined);
  if (fixed !== undefined)
    throw new ArgumentTypeError(`expected no engine.${fixed}: a cluster sets it itself`);
  if (![undefined, 'memory', 'os', 'disk'].includes(config.durability)) {
    throw new ArgumentTypeError("expected engine.durability to be 'memory', 'os' or 'disk'");
  }
  const { memoryBudget = Math.max(MEMORY_BUDGET_MIN, DEFAULT_CONFIG.memoryBudget) } = config;
  checkInteger('engine.memoryBudget', memoryBudget, MEMORY_BUDGET_MIN, Number.MAX_SAFE_INTEGER);
  return { ...config, memoryBudget };
}

/** Throws a `TypeError` unless `value` is of the type, or undefined. */
function checkType(option: string, value: unknown, type: 'boolean' | 'function' | 'string'): void {
  if (value === undefined || typeof value === type) return;
  throw new ArgumentTypeError(`expected ${option} to be a ${type}, got ${typeof value}`);
}
