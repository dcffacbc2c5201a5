/**
 * The connection to one log server at a time, which may be slow or dead. Messages cross it in order, so all others wait for
 * a large one: a response is late only once a ping has overtaken it, and the link is dead only if no byte arrives.
 */
import type { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';

import type { NatsConnection } from '@nats-io/transport-node';

import { MESSAGE_BYTES_MAX, timeoutFor } from './log.ts';
import type { NatsContact } from './nats-contact.ts';

/** Time is counted in ticks, so that a process which was suspended does not take its link for dead. */
const TICK_MS = 1_000;
const DEAD_TICKS = 3;
/** For how long after a transfer the silence of the log is put down to it. */
const BUSY_TICKS = 3;
/** A ping that takes longer has waited for other messages. */
const SLOW_PING_MS = 500;

export class NatsLink {
  isConnected = true;
  readonly #nats: NatsConnection;
  readonly #contact: NatsContact;
  readonly #timer: NodeJS.Timeout;
  /** Whether this node has ended the connection itself. */
  #isLeaving = false;
  /** How many of the bytes sent the server is known to have. */
  #confirmedBytes = 0;
  #receivedBytes = 0;
  /** How long the ping under way may still take; undefined if there is none. */
  #ticksLeft: number | undefined;
  #busyTicks = 0;

  constructor(nats: NatsConnection, contact: NatsContact) {
    this.#nats = nats;
    this.#contact = contact;
    this.#timer = setInterval(() => this.#tick(), TICK_MS).unref();
    void this.#watch();
  }

  get sentBytes(): number {
    return this.#nats.stats().outBytes;
  }

  /** Notes a response to the message that ended at `sentBytes`. */
  confirm(sentBytes: number): void {
    this.#confirmedBytes = Math.max(this.#confirmedBytes, sentBytes);
  }

  /** Calls `onLate` after `delayMs`, or later while the link is busy. Returns a function that cancels that. */
  whenLate(delayMs: number, onLate: () => void): () => void {
    let isCancelled = false;
    const check = async (): Promise<void> => {
      const sentAt = performance.now();
      const hasWaited = (await this.#ping()) && performance.now() - sentAt > SLOW_PING_MS;
      // Lets a response that came just before the pong take effect.
      await setImmediate();
      if (isCancelled) return;
      // The request may have reached the server only just before the ping.
      if (hasWaited) timer = setTimeout(() => void check(), Math.min(delayMs, timeoutFor(0)));
      else onLate();
    };
    let timer = setTimeout(() => void check(), delayMs);
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }

  /** Changes to another server, unless that would break off a transfer. */
  reconnect(): void {
    if (!this.isConnected || this.#busyTicks > 0) return;
    this.#isLeaving = true;
    this.#socket.destroy();
  }

  /** Does not wait: the client's `close` can hang on a dead socket. */
  close(): void {
    this.isConnected = false;
    this.#isLeaving = true;
    clearInterval(this.#timer);
    this.#nats.close().catch(() => {});
  }

  /** The client counts only whole messages, and waits for a dead socket to drain. So this reaches into its exact version. */
  get #socket(): Socket {
    return (this.#nats as unknown as { protocol: { transport: { socket: Socket } } }).protocol.transport
      .socket;
  }

  /** Resolves with false if the connection ends first. */
  async #ping(): Promise<boolean> {
    if (!this.isConnected) return false;
    const { sentBytes } = this;
    try {
      await this.#nats.flush();
    } catch {
      return false;
    }
    this.confirm(sentBytes);
    return true;
  }

  #tick(): void {
    this.#contact.tick(this.isConnected ? this.#nats.getServer() : undefined);
    this.#busyTicks = Math.max(0, this.#busyTicks - 1);
    if (!this.isConnected) return;
    const { bytesRead } = this.#socket;
    const isReceiving = bytesRead !== this.#receivedBytes;
    this.#receivedBytes = bytesRead;
    if (this.#ticksLeft === undefined) {
      // Nothing shows the progress of bytes that the operating system has accepted.
      const pendingBytes = Math.min(this.sentBytes - this.#confirmedBytes, 2 * MESSAGE_BYTES_MAX);
      this.#ticksLeft = DEAD_TICKS + Math.floor((timeoutFor(pendingBytes) - timeoutFor(0)) / TICK_MS);
      void this.#ping().then(() => (this.#ticksLeft = undefined));
      return;
    }
    this.#busyTicks = BUSY_TICKS;
    this.#ticksLeft = Math.max(this.#ticksLeft - 1, isReceiving ? DEAD_TICKS : 0);
    if (this.#ticksLeft === 0) this.#socket.destroy();
  }

  async #watch(): Promise<void> {
    for await (const status of this.#nats.status()) {
      if (status.type === 'error')
        this.#contact.report(`a log server refuses this node: ${status.error.message}`);
      else if (status.type === 'disconnect' && this.isConnected) {
        this.isConnected = false;
        if (!this.#isLeaving) this.#contact.report(`lost contact with the log server ${status.server}`);
      } else if (status.type === 'reconnect') {
        this.isConnected = true;
        this.#isLeaving = false;
        this.#busyTicks = 0;
        this.confirm(this.sentBytes);
      }
    }
  }
}
