/**
 * The program: opens the store that the environment names, serves it until SIGINT or SIGTERM, and closes it.
 */
import { parseArgs, type ParseArgsOptionsConfig } from 'node:util';

import { createArgon2AesGcmAuth, type MasterKeys } from '@htkv/auth';
import type { ContinuousBackup } from '@htkv/backup';
import { errorCode, type SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { AUTH_KEYS } from '@htkv/store/internal';
import { NO_BUCKET } from '@htkv/tiering/internal';

import { checkMasterKey, masterKeyNeeded } from '../access/master-key-check.ts';
import type { ServedStore } from '../base/served-store.ts';
import { openTier, probeBucket } from '../serve/open-tier.ts';
import { serveStore } from '../serve/serve-store.ts';
import { httpThreadData, runHttpThread } from '../threads/http-thread.ts';
import { serveInThreads } from '../threads/serve-in-threads.ts';
import { createFirstKey } from './create-first-key.ts';
import { settingsOf, type Settings } from './environment.ts';
import { masterKeysOf } from './master-key.ts';
import { LAST_SHIPPING, openOrRestore, startShipping } from './open-backup.ts';
import { serveNode } from './serve-node.ts';
import { listenWhileStarting } from './starting-server.ts';
import { stopRequestOf, warningsTo, withEscapedLines, type Surroundings } from './surroundings.ts';
import { configFailure } from './variables.ts';

const OPTIONS = {
  open: { type: 'boolean' },
  'trust-local': { type: 'boolean' },
  'master-key-file': { type: 'string' },
  'old-master-key-file': { type: 'string' },
  'another-key': { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'V' },
} as const satisfies ParseArgsOptionsConfig;

const HELP = `Usage: htkv-server [options]        serve the store in DATA_DIR over HTTP
       htkv-server init [options]   create the user admin and print an API token

Options:
  --master-key-file FILE  read the master key, which protects users and API keys,
                          from FILE (default: the key in HTKV_MASTER_KEY)
  --old-master-key-file FILE
                          previous master key, needed until \`htkvctl rewrap\` has
                          run (default: the key in HTKV_OLD_MASTER_KEY)
  --another-key           with init, create an additional admin API key, for
                          example if all tokens are lost
  --open                  allow anyone to read and write without an API key;
                          administration still needs a token
  --trust-local           while the store has no API key, give clients on this
                          machine full access, even with a master key, TLS,
                          trusted proxies or users
  -h, --help              print help
  -V, --version           print the version

Environment:
  DATA_DIR                store directory (default: ./data)
  HTTP_PORT               port; 0 picks a free one (default: 8080)
  HTTP_HOST               address to listen on, or * for all (default: 127.0.0.1)
  LOG_LEVEL               fatal, error, warn, info (default), debug, trace, silent
  TOLERATE_DAMAGE         if true, serve the intact keys of a damaged store
  CLUSTER_SERVERS         comma-separated NATS URLs, to run as a cluster node
  S3_BUCKET               bucket for offloading rarely used values
  BACKUP_URL              continuous backup to s3://bucket/prefix or a directory
  BACKUP_RESTORE          if true, restore that backup when DATA_DIR is empty
  See docs/reference/configuration.md for all variables.

Exit codes: 0 clean shutdown, 1 failure, 2 invalid configuration
`;

/**
 * Runs `htkv-server`, and resolves with its exit code when it has stopped. Never rejects. `program` is the
 * URL of the calling module, which worker threads load if `HTTP_THREADS` is above 1.
 */
export async function runServer(
  argv: readonly string[],
  surroundings: Surroundings,
  version: string,
  program?: URL,
): Promise<number> {
  const thread = httpThreadData();
  if (thread !== undefined) {
    await runHttpThread(thread);
    return 0;
  }
  const escaping = withEscapedLines(surroundings);
  const { env, stdout, stderr } = escaping;
  try {
    const { values, positionals } = parseArgs({ args: [...argv], options: OPTIONS, allowPositionals: true });
    const [command, ...others] = positionals;
    if (others.length > 0 || (command !== undefined && command !== 'init')) {
      throw configFailure('unexpected argument; the only command is init, see htkv-server --help');
    }
    const isAnother = values['another-key'] === true;
    if (isAnother && command !== 'init') throw configFailure('--another-key requires the init command');
    if (values.help === true || values.version === true) {
      stdout.write(values.help === true ? HELP : `${version}\n`);
      return 0;
    }
    const settings = settingsOf(env, command === 'init');
    for (const warning of settings.warnings) stderr.write(`warning: ${warning}\n`);
    const masterKey = masterKeysOf(env, values['master-key-file'], values['old-master-key-file']);
    if (command === 'init') {
      if (masterKey === undefined) {
        throw configFailure(
          'init requires a master key; create one with `openssl rand -hex 32 > ' +
            'master.key` and pass --master-key-file master.key',
        );
      }
      stdout.write(`${await createFirstKey(settings, masterKey, isAnother, escaping)}\n`);
      stderr.write('Save this admin token; it will not be shown again.\n');
      return 0;
    }
    if (settings.threads > 1 && program === undefined) {
      throw configFailure(
        'HTTP_THREADS above 1 requires a module for the worker threads to load; ' +
          'pass new URL(import.meta.url) as the fourth argument of runServer()',
      );
    }
    const isOpen = values.open === true;
    const server = { ...settings.server, isOpen, trustsLocal: values['trust-local'], version };
    if (settings.cluster === undefined) await serve({ ...settings, server }, masterKey, escaping, program);
    else await serveNode({ ...settings, server }, settings.cluster, masterKey, escaping);
    return 0;
  } catch (error) {
    const code = errorCode(error);
    // Node's advice on positional arguments does not apply to this program.
    const message =
      code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION'
        ? `${(error as Error).message.split('. ')[0]}; most settings are environment variables, such as HTTP_PORT. See htkv-server --help`
        : code === 'EADDRINUSE'
          ? `${(error as Error).message}; stop the program that uses this port, or set HTTP_PORT to another`
          : (error as Error).message;
    stderr.write(`error: ${message}${code === undefined ? '' : ` (${code})`}\n`);
    return code === 'SERVER_CONFIG' ||
      code === 'CLUSTER_CONFIG' ||
      code?.startsWith('ERR_PARSE_ARGS') === true
      ? 2
      : 1;
  }
}

async function serve(
  { store, server, tier: wanted, backup: settings, threads: count }: Settings,
  masterKey: MasterKeys | undefined,
  surroundings: Surroundings,
  program: URL | undefined,
): Promise<void> {
  // Listen for signals before the store is opened, so that none is lost meanwhile.
  const { signal, stopped } = stopRequestOf(surroundings);
  const warn = warningsTo(surroundings);
  const context = { backup: settings, masterKey, warn };
  // A restore, or a bucket that hangs, takes longer than a supervisor waits.
  const placeholder = settings && (await listenWhileStarting(server));
  let engine: SingleNodeEngine | undefined;
  let backup: ContinuousBackup | undefined;
  try {
    engine = await openOrRestore({ ...store, wrapVersions: true }, context, signal);
    const auth = masterKey === undefined ? undefined : createArgon2AesGcmAuth(engine, masterKey);
    // The backup must not begin with a wrong master key, or without one that was only forgotten.
    await checkMasterKey(auth);
    const needsKey = settings !== undefined && auth === undefined && server.isOpen !== true;
    if (needsKey && engine.count({ prefix: AUTH_KEYS.apiKeys, limit: 1 }) > 0) throw masterKeyNeeded();
    const served: ServedStore = wanted === undefined ? engine : await openTier(engine, wanted);
    const tier = served === engine ? undefined : wanted;
    if (tier === undefined && engine.stats().hasValuesOutside) {
      warn(`some values are offloaded to a bucket and cannot be read; set ${NO_BUCKET}`);
    }
    probeBucket(served, warn);
    const namespaces = await StorageManager.open({ store: served });
    // Its state may lack writes, so it must not become the last one of the backup.
    if (settings !== undefined && !engine.supports.writes)
      warn('BACKUP_URL has no effect while the store is read-only');
    else backup = await startShipping(engine, context);
    const options = { ...server, store: served, auth, namespaces, backup };
    // Threads cannot share a store that damage has made read-only.
    if (count > 1 && !engine.supports.writes) warn('HTTP_THREADS has no effect while the store is read-only');
    await placeholder?.[Symbol.asyncDispose]();
    const running =
      count === 1 || !engine.supports.writes || program === undefined
        ? await serveStore(options)
        : await serveInThreads(options, { engine, tier, count, program, masterKey, warn });
    surroundings.stdout.write(`${store.dataDir} is served at ${running.url}\n`);
    await stopped;
    await running.close();
    await namespaces.close();
    await auth?.settled();
    if (served !== engine) await served.close();
    await backup?.close(LAST_SHIPPING);
  } catch (error) {
    // A stop during a restore is no failure.
    if (!signal.aborted || error !== signal.reason) throw error;
  } finally {
    await placeholder?.[Symbol.asyncDispose]();
    // After a failed start, which has its own error.
    await backup?.close({ timeoutMs: 0 }).catch(() => undefined);
    await engine?.close();
  }
}
