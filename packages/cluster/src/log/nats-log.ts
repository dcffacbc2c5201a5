/**
 * The log as one JetStream stream. Records come by republish, and missed ones by direct get: there are no consumers, whose
 * state could be lost. Nodes reach each other through the same servers. Loaded only when a cluster is opened.
 */
import { JetStreamApiCodes, JetStreamApiError, jetstreamManager, type StreamAPI } from '@nats-io/jetstream';
import { RequestError, type Msg, type NatsConnection } from '@nats-io/transport-node';

import { clusterFailure } from '../base/failure.ts';
import {
  MESSAGE_BYTES_MAX,
  NotAppended,
  timeoutFor,
  type Log,
  type LogRecord,
  type LogServers,
} from './log.ts';
import type { LogSettings, LogState } from './log.ts';
import { connectToNats, setupFailure } from './nats-connection.ts';
import { NatsContact } from './nats-contact.ts';
import { NatsLink } from './nats-link.ts';
import type { NatsOptions } from './nats-options.ts';
import { stateOfStream, streamConfig, streamName, subjectPrefix, SYNC_TAG } from './nats-stream.ts';

interface Acknowledgement {
  readonly seq: number;
  readonly error?: { readonly description: string };
}

const STREAM_NAME_IN_USE = 10_058;
/** Refusals of a new stream that remain when all servers are up. */
const CANNOT_CREATE = /tags not matched|insufficient (storage|resources)|non-clustered|limit/;
const READ_RECORDS = 1_000;
/** A server drops a client that takes ten seconds to receive what is pending, and the largest record may follow these bytes. */
const READ_BYTES = 1024 * 1024;
/** The least time after which an append is sent again, and a read, whose response takes the server longer. */
const RESEND_APPEND_MS = 50;
const RESEND_READ_MS = 200;
const RESEND_GROWTH = 1.5;
/** The pause between copies of an append grows by no more, so that a new leader gets one soon. */
const RESEND_GROWTH_MS_MAX = 200;
const RESUBSCRIBE_MS = 1_000;
/** The most by which a busy link extends a time-out: the largest message goes out, comes back, and waits for another. */
const TRANSFER_MS_MAX = 3 * timeoutFor(MESSAGE_BYTES_MAX);

export function natsServers(
  servers: readonly string[],
  options: NatsOptions,
  warn: (message: string) => void,
): LogServers {
  return {
    async connect(cluster, node) {
      const { nats, diagnose } = await connectToNats(servers, cluster, node, options);
      if (nats.info?.cluster === undefined) {
        warn(
          'the log server is not part of a NATS cluster, so this node cannot ' +
            'verify that it syncs each write to disk; check that its /jsz monitoring page shows sync_always',
        );
      }
      const { streams } = await jetstreamManager(nats, { checkAPI: false, timeout: timeoutFor(0) });
      return new NatsLog(nats, streams, cluster, new NatsContact(warn, diagnose));
    },
  };
}

class NatsLog implements Log {
  readonly #nats: NatsConnection;
  readonly #streams: StreamAPI;
  readonly #cluster: string;
  readonly #contact: NatsContact;
  readonly #link: NatsLink;
  #prefix = '';
  /** The moving average of the time that an append takes. */
  #usualMs = 0;

  constructor(nats: NatsConnection, streams: StreamAPI, cluster: string, contact: NatsContact) {
    this.#nats = nats;
    this.#streams = streams;
    this.#cluster = cluster;
    this.#contact = contact;
    this.#link = new NatsLink(nats, contact);
  }

  get problem(): string | undefined {
    return this.#contact.problem;
  }

  async state(): Promise<LogState | undefined> {
    try {
      return stateOfStream(this.#cluster, await this.#streams.info(streamName(this.#cluster)));
    } catch (error) {
      if (error instanceof JetStreamApiError && error.code === JetStreamApiCodes.StreamNotFound)
        return undefined;
      throw setupFailure(error) ?? error;
    }
  }

  async create(settings: LogSettings, replicas: number): Promise<void> {
    try {
      await this.#streams.add(streamConfig(this.#cluster, settings, replicas));
    } catch (error) {
      if (!(error instanceof JetStreamApiError)) throw setupFailure(error) ?? error;
      if (error.code === STREAM_NAME_IN_USE) return;
      if (!CANNOT_CREATE.test(error.message)) throw error;
      const needs = `${replicas} servers with ${settings.bytesMax} bytes free, \`sync_interval: always\` and the tag ${SYNC_TAG}`;
      throw clusterFailure('CLUSTER_CONFIG', `creating the log requires ${needs} (${error.message})`, error);
    }
  }

  bind(id: string): void {
    this.#prefix = subjectPrefix(this.#cluster, id);
  }

  /**
   * A leader that hands over drops its proposals without a response. So a record whose acknowledgement is late is sent again,
   * while the earlier copies are still awaited. Replicas skip duplicates.
   */
  append(data: Uint8Array, timeoutMs: number): Promise<number> {
    const { promise, resolve, reject } = Promise.withResolvers<number>();
    // The record crosses the link twice before its acknowledgement.
    const patienceMs = RESEND_APPEND_MS + 4 * this.#usualMs + 2 * (timeoutFor(data.length) - timeoutFor(0));
    let awaited = 0;
    let unknown: unknown;
    let cancelResend: () => void;
    const send = (waitMs: number): void => {
      const nextMs = Math.min(RESEND_GROWTH * waitMs, patienceMs + RESEND_GROWTH_MS_MAX);
      cancelResend = this.#link.whenLate(waitMs, () => send(nextMs));
      awaited += 1;
      this.#appendOnce(data, timeoutMs).then(resolve, (error: unknown) => {
        if (!(error instanceof NotAppended)) unknown ??= error;
        awaited -= 1;
        if (awaited === 0) reject(unknown ?? error);
      });
    };
    send(patienceMs);
    return this.#within(timeoutMs, promise).finally(() => cancelResend());
  }

  follow(receive: (record: LogRecord) => void): void {
    this.#contact.heard();
    this.#subscribe('tail', (message) => {
      const record = recordOf(message);
      if (record === undefined) return;
      this.#contact.heard();
      receive(record);
    });
  }

  /** A direct get goes to any server of the log, also to one that hangs. So it is sent again until one begins to respond. */
  read(index: number, countMax: number = READ_RECORDS): Promise<LogRecord[]> {
    const { promise, resolve, reject } = Promise.withResolvers<LogRecord[]>();
    let cancelResend: () => void;
    const send = (waitMs: number): void => {
      cancelResend = this.#link.whenLate(waitMs, () => send(RESEND_GROWTH * waitMs));
      this.#readOnce(index, countMax, () => cancelResend()).then(resolve, reject);
    };
    send(RESEND_READ_MS + 4 * this.#usualMs);
    return this.#within(timeoutFor(READ_BYTES), promise).finally(() => cancelResend());
  }

  async trim(index: number): Promise<void> {
    await this.#streams.purge(streamName(this.#cluster), { seq: index + 1 }).catch((error: unknown) => {
      throw setupFailure(error) ?? error;
    });
  }

  serve(subject: string, respond: (request: Uint8Array) => Promise<Uint8Array>): void {
    this.#subscribe(subject, (message) => {
      respond(message.data)
        .then((response) => message.respond(response))
        .catch(() => {});
    });
  }

  async ask(subject: string, request: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    if (!this.#link.isConnected) throw new Error(this.#notConnected());
    return (await this.#within(timeoutMs, this.#request(subject, request, timeoutMs))).data;
  }

  async askAll(
    subject: string,
    request: Uint8Array,
    timeoutMs: number,
    receive: (response: Uint8Array) => boolean,
  ): Promise<void> {
    const options = { strategy: 'timer', maxWait: timeoutMs } as const;
    for await (const { data } of await this.#nats.requestMany(
      `${this.#prefix}.${subject}`,
      request,
      options,
    )) {
      if (receive(data)) return;
    }
  }

  broadcast(subject: string, request: Uint8Array): void {
    if (this.#link.isConnected && !this.#nats.isClosed())
      this.#nats.publish(`${this.#prefix}.${subject}`, request);
  }

  reconnect(): void {
    this.#link.reconnect();
  }

  close(): void {
    this.#link.close();
  }

  async #appendOnce(data: Uint8Array, timeoutMs: number): Promise<number> {
    if (!this.#link.isConnected) throw new NotAppended(this.#notConnected());
    const sentAt = performance.now();
    const response = await this.#request('log', data, timeoutMs).catch((error: unknown) => {
      const isUndelivered = error instanceof RequestError && error.isNoResponders();
      throw isUndelivered
        ? new NotAppended('the log has no leader; check that a majority of the log servers are running')
        : error;
    });
    const { seq, error } = response.json<Acknowledgement>();
    if (error === undefined) {
      // One slow append must not delay the copies of later ones for long.
      this.#usualMs += (Math.min(performance.now() - sentAt, RESEND_GROWTH_MS_MAX) - this.#usualMs) / 8;
      return seq;
    }
    const failure = error.description.includes('maximum bytes')
      ? new NotAppended('the log is full; start the stopped nodes so that it can be trimmed')
      : new Error(error.description);
    this.#contact.report(`the log refuses records: ${failure.message}`);
    throw failure;
  }

  async #readOnce(index: number, batch: number, onResponse: () => void): Promise<LogRecord[]> {
    if (!this.#link.isConnected) throw new Error(this.#notConnected());
    // `direct.getBatch` of the client leaks a subscription with each call.
    const subject = `$JS.API.DIRECT.GET.${streamName(this.#cluster)}`;
    const query = { seq: index, batch, max_bytes: READ_BYTES, next_by_subj: `${this.#prefix}.log` };
    const options = { strategy: 'sentinel', maxWait: TRANSFER_MS_MAX } as const;
    const records: LogRecord[] = [];
    for await (const message of await this.#nats.requestMany(subject, JSON.stringify(query), options)) {
      onResponse();
      const record = recordOf(message);
      if (record !== undefined) records.push(record);
    }
    return records;
  }

  /** The client's own time-out only frees a request that {@link #within} has given up. */
  async #request(subject: string, data: Uint8Array, timeoutMs: number): Promise<Msg> {
    const timeout = Math.ceil(timeoutMs) + TRANSFER_MS_MAX;
    const responded = this.#nats.request(`${this.#prefix}.${subject}`, data, { timeout });
    const { sentBytes } = this.#link;
    const response = await responded;
    this.#link.confirm(sentBytes);
    return response;
  }

  /** Settles as `response` does, or rejects when that is late. */
  #within<Result>(timeoutMs: number, response: Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const cancel = this.#link.whenLate(timeoutMs, () => reject(new Error(this.problem ?? 'timeout')));
      void response.then(resolve, reject).finally(cancel);
    });
  }

  /** The client removes a subscription that a server refuses, so it is made again until the permission is back. */
  #subscribe(subject: string, receive: (message: Msg) => void): void {
    if (this.#nats.isClosed()) return;
    this.#nats.subscribe(`${this.#prefix}.${subject}`, {
      callback: (error, message) => {
        if (error === null) receive(message);
        else setTimeout(() => this.#subscribe(subject, receive), RESUBSCRIBE_MS).unref();
      },
    });
  }

  #notConnected(): string {
    return `no log server is connected${this.problem === undefined ? '' : `: ${this.problem}`}`;
  }
}

/** The record in a message; undefined for a status message, such as the end of a batch. */
function recordOf({ headers, data }: Msg): LogRecord | undefined {
  if (headers === undefined || data.length === 0) return undefined;
  const index = Number(headers.last('Nats-Sequence'));
  const time = Date.parse(headers.last('Nats-Time-Stamp'));
  return index > 0 && time >= 0 ? { index, time, data } : undefined;
}
