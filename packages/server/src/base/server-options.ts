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
  /** Connections at a time; 10,000 unless given. */
  readonly connections?: number | undefined;
  /** Requests at a time; 10,000 unless given. */
  readonly requests?: number | undefined;
  /** Clients that follow changes; 5,000 unless given. */
  readonly watches?: number | undefined;
  /** Bytes of one body; unless given 256 MiB, the size of the largest value. */
  readonly bodyBytes?: number | undefined;
  /** Bytes of all bodies that are being received or sent; 1 GiB unless given. */
  readonly memoryBytes?: number | undefined;
}

export interface ServerOptions {
  /** The server never closes it. A `ClusterStore` makes the server a node of that cluster. */
  readonly store: KvStore | ServedStore | ClusterStore;
  /** The cold tier that is open over `store`, if that is a `ClusterStore`; the server never closes it. Any other tier is passed as `store`. */
  readonly tiered?: TieredStore | undefined;
  /** The continuous backup of `store`, which the log, `/health`, `/stats` and `/metrics` report. The server never closes it. */
  readonly backup?: Pick<ContinuousBackup, 'stats'> | undefined;
  /** Checks the tokens of API keys. Needed for a store that has any. */
  readonly auth?: AuthService | undefined;
  /** Serves the namespaces of this storage below `/ns/`. If it is over `store`, no other route shows their keys. */
  readonly namespaces?: StorageManager | undefined;
  /** Lets everyone read and write, without a token. False unless given. */
  readonly isOpen?: boolean | undefined;
  /**
   * Lets programs on this machine do everything without a token while the store has no API key, although it has had users or
   * keys. False unless given.
   */
  readonly trustsLocal?: boolean | undefined;
  /** 127.0.0.1 unless given. Others need an API key in the store, or `isOpen`. */
  readonly host?: string | undefined;
  /** 8080 unless given; 0 takes a free one. */
  readonly port?: number | undefined;
  /** Certificate and key in PEM: the server speaks HTTPS. */
  readonly tls?:
    | {
        readonly cert: string | Uint8Array;
        readonly key: string | Uint8Array;
        /** The paths that both were read from. They are read again every five seconds, and a new pair is used for new connections. */
        readonly files?: { readonly cert: string; readonly key: string } | undefined;
      }
    | undefined;
  /** Addresses of proxies whose `X-Forwarded-*` headers are trusted, separated by commas. */
  readonly trustedProxies?: string | undefined;
  /** Other sites whose pages may send requests, such as `https://example.com`. */
  readonly origins?: readonly string[] | undefined;
  readonly limits?: ServerLimits | undefined;
  /** The version that `/health` and the OpenAPI description report; by default that of this package. */
  readonly version?: string | undefined;
  /** The size that `/stats` calls 100 %, in bytes. 50 GiB unless given. */
  readonly diskBytesMax?: number | undefined;
  /** `info` unless given; lines of JSON on standard error. `debug` has a line for each request. */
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
  /** Such as `http://127.0.0.1:8080`. */
  readonly url: string;
  /** Takes no more requests, and resolves when the running ones have ended, or are cut off after five seconds. Idempotent. */
  close(): Promise<void>;
}
