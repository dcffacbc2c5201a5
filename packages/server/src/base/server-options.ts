/** The options of a server, and what its caller gets. */
import type { AuthService } from '@htkv/auth';
import type { ContinuousBackup } from '@htkv/backup';
import type { ClusterStore } from '@htkv/cluster';
import type { KvStore } from '@htkv/engine';
import type { StorageManager } from '@htkv/namespaces';
import type { TieredStore } from '@htkv/tiering';

import type { PrivateConsole } from './private-console.ts';
import type { ServedStore } from './served-store.ts';
import type { StoreEngines } from './store-engines.ts';

export const DEFAULT_HOST = '127.0.0.1';
export const DEFAULT_PORT = 8080;

export type LogLevel = 'fatal' | 'error' | 'warn' | 'info' | 'debug' | 'trace' | 'silent';

/** Server-wide resource limits. Requests beyond them are refused with `SERVER_BUSY`. */
export interface ServerLimits {
  /** Maximum concurrent connections. Default: 10,000. */
  readonly connections?: number | undefined;
  /** Maximum concurrent requests. Default: 10,000. */
  readonly requests?: number | undefined;
  /** Maximum concurrent watches. Default: 5,000. */
  readonly watches?: number | undefined;
  /** Maximum size of a request body. Default: 256 MiB, the maximum value size. */
  readonly bodyBytes?: number | undefined;
  /**
   * Maximum total size of the request and response bodies in memory. Default: an eighth of the memory limit, at most
   * 1 GiB; a request that is alone may take 1 GiB.
   */
  readonly memoryBytes?: number | undefined;
}

export interface ServerOptions {
  /** The store to serve; the caller closes it. With a `ClusterStore`, the server is a cluster node. */
  readonly store: KvStore | ServedStore | ClusterStore;
  /** The cold tier of a `ClusterStore`; the caller closes it. Without a cluster, pass the tier as `store`. */
  readonly tiered?: TieredStore | undefined;
  /** A continuous backup to report in the log, `/health`, `/stats` and `/metrics`. The caller closes it. */
  readonly backup?: Pick<ContinuousBackup, 'stats'> | undefined;
  /** Verifies API tokens, which requests then need. Required if the store has API keys. */
  readonly auth?: AuthService | undefined;
  /** Namespaces to serve under `/ns/`. Other routes never expose their keys. */
  readonly namespaces?: StorageManager | undefined;
  /** Allows anyone to read and write without a token. Default: false. */
  readonly isOpen?: boolean | undefined;
  /**
   * Gives clients on this machine full access without a token while the store has no API key. Default: false, which gives it only
   * without `auth`, `tls` and `trustedProxies`, and only if the store has never had a user.
   */
  readonly trustsLocal?: boolean | undefined;
  /** Address to listen on. Default: 127.0.0.1. A non-loopback address requires an API key or `isOpen`. */
  readonly host?: string | undefined;
  /** Port to listen on; 0 picks a free one. Default: 8080. */
  readonly port?: number | undefined;
  /** Enables HTTPS with this PEM certificate and private key. */
  readonly tls?:
    | {
        readonly cert: string | Uint8Array;
        readonly key: string | Uint8Array;
        /** Files to reload every five seconds. A renewed certificate applies to new connections. */
        readonly files?: { readonly cert: string; readonly key: string } | undefined;
      }
    | undefined;
  /** Addresses of proxies whose `X-Forwarded-*` headers are trusted, separated by commas. */
  readonly trustedProxies?: string | undefined;
  /** Origins that may send cross-origin (CORS) requests, such as `https://example.com`. */
  readonly origins?: readonly string[] | undefined;
  readonly limits?: ServerLimits | undefined;
  /** The version that `/health` and the OpenAPI description report. Default: the package version. */
  readonly version?: string | undefined;
  /** The disk usage in bytes that `/stats` reports as 100%. Default: 50 GiB. */
  readonly diskBytesMax?: number | undefined;
  /** Level of the JSON log on standard error; `debug` logs every request. Default: `info`. */
  readonly logLevel?: LogLevel | undefined;
}

/** The options with the store as the routes use it. */
export interface ResolvedOptions extends ServerOptions {
  readonly store: ServedStore;
  readonly engines: StoreEngines;
  readonly cluster: ClusterStore | undefined;
  readonly privateConsole?: PrivateConsole | undefined;
}

export interface KvServer extends AsyncDisposable {
  /** The base URL, such as `http://127.0.0.1:8080`. */
  readonly url: string;
  /** Stops accepting requests, waits up to five seconds for running ones, then aborts them. Idempotent. */
  close(): Promise<void>;
}
