/**
 * The log as one JetStream stream. Records come by republish, and missed ones by direct get: there are no consumers, whose
 * state could be lost. Nodes reach each other through the same servers. Loaded only when a cluster is opened.
 */
import { JetStreamApiCodes, JetStreamApiError, jetstreamManager, type StreamAPI } from '@nats-io/jetstream';
import { RequestError, type Msg, type NatsConnection } from '@nats-io/transport-node';

import { clusterFailure } from '../base/failure.ts';
import { NotAppended, timeoutFor, type Log, type LogRecord, type LogServers } from './log.ts';
import type { LogSettings, LogState } from './log.ts';
import { connectToNats, setupFailure } from './nats-connection.ts';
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
const READ_BYTES = 4 * 1024 * 1024;

export function natsServers(
  servers: readonly string[],
  options: NatsOptions,
  warn: (message: string) => void,
): LogServers {
  return {
    async connect(cluster, node) {
      const nats = await connectToNats(servers, cluster, node, options);
      if (nats.info?.cluster === undefined) {
        warn(
          'a single log server cannot prove that it syncs each write; check that its /jsz shows sync_always',
        );
      }
      const { streams } = await jetstreamManager(nats, { checkAPI: false, timeout: timeoutFor(0) });
      return new NatsLog(nats, streams, cluster);
    },
  };
}

class NatsLog implements Log {
  readonly #nats: NatsConnection;
  readonly #streams: StreamAPI;
  readonly #cluster: string;
  #prefix = '';
  #isConnected = true;

  constructor(nats: NatsConnection, streams: StreamAPI, cluster: string) {
    this.#nats = nats;
    this.#streams = streams;
    this.#cluster = cluster;
    void this.#watchConnection();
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
      throw clusterFailure('CLUSTER_CONFIG', `the log needs ${needs} (${error.message})`, error);
    }
  }

  bind(id: string): void {
    this.#prefix = subjectPrefix(this.#cluster, id);
  }

  async append(data: Uint8Array, timeoutMs: number): Promise<number> {
    if (!this.#isConnected) throw new NotAppended('no log server is connected');
    const response = await this.#request('log', data, timeoutMs).catch((error: unknown) => {
      const isUndelivered = error instanceof RequestError && error.isNoResponders();
      throw isUndelivered ? new NotAppended('the log has no leader') : error;
    });
    const { seq, error } = response.json<Acknowledgement>();
    if (error === undefined) return seq;
    if (!error.description.includes('maximum bytes')) throw new Error(error.description);
    throw new NotAppended('the log is full, until enough nodes run to trim it');
  }

  follow(receive: (record: LogRecord) => void): void {
    this.#subscribe('tail', (message) => {
      const record = recordOf(message);
      if (record !== undefined) receive(record);
    });
  }

  async read(index: number): Promise<LogRecord[]> {
    // `direct.getBatch` of the client leaks a subscription with each call.
    const subject = `$JS.API.DIRECT.GET.${streamName(this.#cluster)}`;
    const query = {
      seq: index,
      batch: READ_RECORDS,
      max_bytes: READ_BYTES,
      next_by_subj: `${this.#prefix}.log`,
    };
    const options = { strategy: 'sentinel', maxWait: timeoutFor(READ_BYTES) } as const;
    const records: LogRecord[] = [];
    for await (const message of await this.#nats.requestMany(subject, JSON.stringify(query), options)) {
      const record = recordOf(message);
      if (record !== undefined) records.push(record);
    }
    return records;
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
    if (!this.#isConnected) throw new Error('no log server is connected');
    return (await this.#request(subject, request, timeoutMs)).data;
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

  reconnect(): void {
    if (this.#isConnected) this.#nats.reconnect().catch(() => {});
  }

  /** Does not wait: the client's `close` can hang on a dead socket. */
  close(): void {
    this.#isConnected = false;
    this.#nats.close().catch(() => {});
  }

  #request(subject: string, data: Uint8Array, timeoutMs: number): Promise<Msg> {
    return this.#nats.request(`${this.#prefix}.${subject}`, data, {
      timeout: Math.max(1, Math.ceil(timeoutMs)),
    });
  }

  #subscribe(subject: string, receive: (message: Msg) => void): void {
    this.#nats.subscribe(`${this.#prefix}.${subject}`, {
      callback: (error, message) => {
        if (error === null) receive(message);
      },
    });
  }

  async #watchConnection(): Promise<void> {
    for await (const { type } of this.#nats.status()) {
      if (type === 'disconnect') this.#isConnected = false;
      else if (type === 'reconnect') this.#isConnected = true;
    }
  }
}

/** The record in a message; undefined for a status message, such as the end of a batch. */
function recordOf({ headers, data }: Msg): LogRecord | undefined {
  if (headers === undefined || data.length === 0) return undefined;
  const index = Number(headers.last('Nats-Sequence'));
  const time = Date.parse(headers.last('Nats-Time-Stamp'));
  return index > 0 && time >= 0 ? { index, time, data } : undefined;
}
