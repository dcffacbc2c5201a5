/** All that a node uses of the log servers: one ordered log, and requests between the nodes. */

export interface LogRecord {
  /** The index in the log: consecutive, from 1. */
  readonly index: number;
  /** The clock of the log's leader, stored with the record and so the same for every reader. It may go back. */
  readonly time: number;
  readonly data: Uint8Array;
}

/** The settings of a log, fixed by the node that creates it. */
export interface LogSettings {
  /** A random id, so that a later log of the same name is another log. */
  readonly id: string;
  readonly copies: number;
  /** Names the store that is the state before the first record, which then has index 2. Empty for an empty state. */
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
 * One node's connection. Calls reject with `CLUSTER_CONFIG` if trying again cannot help. A time-out does not run while a
 * slow link is busy with large messages.
 */
export interface Log {
  /** Why the log cannot be reached or used at present, if that is known: such as a refusal of the credentials. */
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
   * A few megabytes of committed records from `index` on, or from the first one, as far as the responding server has them.
   * `countMax` limits their number.
   */
  read(index: number, countMax?: number): Promise<LogRecord[]>;
  /** Removes the records up to `index`, inclusive. */
  trim(index: number): Promise<void>;

  /** Responds to the requests of a subject. If `respond` rejects, the request times out. */
  serve(subject: string, respond: (request: Uint8Array) => Promise<Uint8Array>): void;
  /** Sends a request and resolves with the first response. Rejects at once if no node serves the subject. */
  ask(subject: string, request: Uint8Array, timeoutMs: number): Promise<Uint8Array>;
  /**
   * Sends a request to all nodes, and passes each response to `receive`, until that returns true or the time
   * is up.
   */
  askAll(
    subject: string,
    request: Uint8Array,
    timeoutMs: number,
    receive: (response: Uint8Array) => boolean,
  ): Promise<void>;
  /** Sends a request to all nodes, and takes no responses. It may be lost. Without this method, `askAll` is called. */
  broadcast?(subject: string, request: Uint8Array): void;

  /** Changes to another server, since this one may be cut off from the others. */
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
