/** All that a node uses of the log servers: one ordered log, and requests between the nodes. */

export interface LogRecord {
  /** The index in the log: consecutive, from 1. */
  readonly index: number;
  /** The log leader's timestamp. It is the same for every reader, but is not monotonic. */
  readonly time: number;
  readonly data: Uint8Array;
}

/** The settings of a log, fixed by the node that creates it. */
export interface LogSettings {
  /** A random id that distinguishes this log from a later one with the same name. It may end in an origin; see `origin.ts`. */
  readonly id: string;
  readonly copies: number;
  /**
   * Identifies the store that provides the initial state, in which case the first record has index 2. Empty
   * if the cluster started without data.
   */
  readonly founder: string;
  readonly bytesMax: number;
}

/** The state of a log. It may be out of date, since a deposed leader reports it too. No read relies on it. */
export interface LogState extends LogSettings {
  /** The oldest index that is not trimmed. */
  readonly first: number;
  /** The time of the record at `first`; at most 0 if the log is empty. */
  readonly firstTime: number;
  readonly last: number;
  readonly bytes: number;
}

/** An append that certainly did not reach the log. After any other error, the record may be in it. */
export class NotAppended extends Error {}

/**
 * A node's connection to the log. Methods reject with `CLUSTER_CONFIG` if the error is not retryable.
 * Timeouts are suspended while a slow link transfers large messages.
 */
export interface Log {
  /** The reason the log is currently unavailable, if known, such as rejected credentials. */
  readonly problem?: string | undefined;
  /** The state of the log; undefined if there is no log of this name. */
  state(): Promise<LogState | undefined>;
  /** Creates the log, unless it exists. */
  create(settings: LogSettings, replicas: number): Promise<void>;
  /** Restricts all calls below to the log with this id, and to its nodes. */
  bind(id: string): void;

  /** Resolves with the index once a quorum has the record on disk. */
  append(data: Uint8Array, timeoutMs: number): Promise<number>;
  /** Delivers committed records as they are appended. Some may be missing, repeated or out of order. */
  follow(receive: (record: LogRecord) => void): void;
  /**
   * Reads up to a few megabytes of the committed records that the responding server has, starting at `index`
   * or at the oldest retained record. `countMax` limits the number of records.
   */
  read(index: number, countMax?: number): Promise<LogRecord[]>;
  /** Removes the records up to `index`, inclusive. */
  trim(index: number): Promise<void>;

  /** Responds to the requests of a subject. If `respond` rejects, the request times out. */
  serve(subject: string, respond: (request: Uint8Array) => Promise<Uint8Array>): void;
  /** Sends a request and resolves with the first response. Rejects at once if no node serves the subject. */
  ask(subject: string, request: Uint8Array, timeoutMs: number): Promise<Uint8Array>;
  /**
   * Sends a request to all nodes, and calls `receive` with each response until it returns true or the timeout
   * expires.
   */
  askAll(
    subject: string,
    request: Uint8Array,
    timeoutMs: number,
    receive: (response: Uint8Array) => boolean,
  ): Promise<void>;
  /**
   * Sends a request to all nodes without waiting for responses. Delivery is not guaranteed. If this method is
   * not implemented, `askAll` is used.
   */
  broadcast?(subject: string, request: Uint8Array): void;

  /** Switches to another server, in case the current one is partitioned from the others. */
  reconnect(): void;
  close(): void;
}

/** The servers that keep the logs. */
export interface LogServers {
  /** Connects a node to the servers of a cluster. Rejects if none responds. */
  connect(cluster: string, node: string): Promise<Log>;
}

/** The largest record, and the largest message between nodes. */
export const MESSAGE_BYTES_MAX: number = 8 * 1024 * 1024;

/** How long to wait for the response to a message of this size: two seconds, and a link of one megabyte a second. */
export function timeoutFor(bytes: number): number {
  return 2_000 + Math.ceil(bytes / 1_000);
}
