/** A node's connection to a `MemoryLog`. Every call is a message to the servers, and one back. */
import {
  NotAppended,
  timeoutFor,
  type Log,
  type LogRecord,
  type LogSettings,
  type LogState,
} from '../log/log.ts';
import type { MemoryNetwork } from './memory-network.ts';
import { MemoryStream } from './memory-stream.ts';

/** What all connections share. */
export interface MemoryServers {
  readonly network: MemoryNetwork;
  readonly streams: Map<string, MemoryStream>;
  readonly connections: Set<MemoryConnection>;
  readonly logBytes: number | undefined;
  isDown: boolean;
  clockAheadMs: number;
}

const READ_RECORDS = 64;

export class MemoryConnection implements Log {
  readonly node: string;
  readonly #servers: MemoryServers;
  readonly #cluster: string;
  readonly #responders = new Map<string, (request: Uint8Array) => Promise<Uint8Array>>();
  readonly #timeouts = new Set<() => void>();
  #id: string | undefined;
  #receive: ((record: LogRecord) => void) | undefined;

  constructor(servers: MemoryServers, cluster: string, node: string) {
    this.node = node;
    this.#servers = servers;
    this.#cluster = cluster;
    servers.connections.add(this);
  }

  state(): Promise<LogState | undefined> {
    return this.#callLeader(timeoutFor(0), () => this.#servers.streams.get(this.#cluster)?.state);
  }

  create(settings: LogSettings): Promise<void> {
    const { streams, logBytes = settings.bytesMax } = this.#servers;
    return this.#callLeader(timeoutFor(0), () => {
      if (!streams.has(this.#cluster))
        streams.set(this.#cluster, new MemoryStream({ ...settings, bytesMax: logBytes }));
    });
  }

  bind(id: string): void {
    this.#id = id;
  }

  append(data: Uint8Array, timeoutMs: number): Promise<number> {
    const { network } = this.#servers;
    let isRefused: boolean | undefined;
    return this.#callLeader(
      timeoutMs,
      () => {
        // A refusal is final, so the copies of one message have to share their fate.
        if (isRefused === true) throw new NotAppended('the log has refused the record');
        try {
          const record = this.#stream.append(data, network.timers.systemTime() + this.#servers.clockAheadMs);
          isRefused = false;
          for (const peer of this.#peers) peer.#deliver(() => peer.#receive?.(record), data.length);
          return record.index;
        } catch (error) {
          isRefused ??= true;
          throw isRefused
            ? error
            : new Error(
                'the log rejected a retransmitted record; the first transmission may have been appended',
              );
        }
      },
      data.length,
    );
  }

  follow(receive: (record: LogRecord) => void): void {
    this.#receive = receive;
  }

  read(index: number, countMax: number = READ_RECORDS): Promise<LogRecord[]> {
    return this.#callLeader(timeoutFor(0), () => {
      const { network } = this.#servers;
      const isLagging = network.random() < (network.faults.loss ?? 0);
      return this.#stream.read(
        index,
        Math.min(countMax, isLagging ? Math.floor(network.random() * 3) : READ_RECORDS),
      );
    });
  }

  trim(index: number): Promise<void> {
    return this.#callLeader(timeoutFor(0), () => this.#stream.trim(index));
  }

  serve(subject: string, respond: (request: Uint8Array) => Promise<Uint8Array>): void {
    this.#responders.set(subject, respond);
  }

  ask(subject: string, request: Uint8Array, timeoutMs: number): Promise<Uint8Array> {
    return this.#call(timeoutMs, (resolve, reject) => {
      if (this.#publish(subject, request, resolve) === 0)
        this.#deliver(() => reject(new Error('no responders')));
    });
  }

  async askAll(
    subject: string,
    request: Uint8Array,
    timeoutMs: number,
    receive: (response: Uint8Array) => boolean,
  ): Promise<void> {
    let isOver = false;
    const all = this.#call<void>(timeoutMs, (resolve) => {
      this.#publish(subject, request, (response) => {
        isOver ||= receive(response);
        if (isOver) resolve();
      });
    });
    await all.catch(() => {});
    isOver = true;
  }

  broadcast(subject: string, request: Uint8Array): void {
    this.#send(() => this.#publish(subject, request, undefined), 0);
  }

  /** There is no other server to change to. */
  reconnect(): void {}

  close(): void {
    this.#servers.connections.delete(this);
    for (const timeOut of this.#timeouts) timeOut();
  }

  get #stream(): MemoryStream {
    const stream = this.#servers.streams.get(this.#cluster);
    if (stream === undefined || stream.settings.id !== this.#id)
      throw new NotAppended('the log has no leader');
    return stream;
  }

  /** The open connections to the same log, this one included. */
  get #peers(): MemoryConnection[] {
    return [...this.#servers.connections].filter((each) => each.#id === this.#id);
  }

  /** Sends a request to all responders, and returns their number. */
  #publish(
    subject: string,
    request: Uint8Array,
    receive: ((response: Uint8Array) => void) | undefined,
  ): number {
    const responders = this.#peers.filter((peer) => peer.#responders.has(subject));
    for (const peer of responders) {
      peer.#deliver(() => {
        peer.#responders.get(subject)!(request).then(
          (response) =>
            receive &&
            peer.#send(() => this.#deliver(() => receive(response), response.length), response.length),
          () => {},
        );
      });
    }
    return responders.length;
  }

  #callLeader<Result>(timeoutMs: number, step: () => Result, bytes = 0): Promise<Result> {
    return this.#call(
      timeoutMs,
      (resolve, reject) => {
        if (this.#servers.isDown) return;
        try {
          const result = step();
          this.#deliver(() => resolve(result), Array.isArray(result) ? bytesOf(result as LogRecord[]) : 0);
        } catch (error) {
          this.#deliver(() => reject(error as Error));
        }
      },
      bytes,
    );
  }

  /** `arrive` runs at the servers, possibly after the caller has given up or closed. */
  #call<Result>(
    timeoutMs: number,
    arrive: (resolve: (result: Result) => void, reject: (error: Error) => void) => void,
    bytes = 0,
  ): Promise<Result> {
    const { promise, resolve, reject } = Promise.withResolvers<Result>();
    const timeOut = (): void => reject(new Error('timeout'));
    const cancel = this.#servers.network.timers.later(timeoutMs, timeOut);
    if (this.#servers.connections.has(this)) this.#timeouts.add(timeOut);
    else timeOut();
    this.#send(() => arrive(resolve, reject), bytes);
    return promise.finally(() => {
      cancel();
      this.#timeouts.delete(timeOut);
    });
  }

  #send(arrive: () => void, bytes: number): void {
    if (this.#servers.connections.has(this)) this.#servers.network.send(this.node, arrive, bytes);
  }

  #deliver(arrive: () => void, bytes = 0): void {
    this.#send(() => {
      if (this.#servers.connections.has(this)) arrive();
    }, bytes);
  }
}

function bytesOf(records: readonly LogRecord[]): number {
  return records.reduce((sum, { data }) => sum + data.length, 0);
}
