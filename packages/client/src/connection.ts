/**
 * Requests to one server. Each has a time limit, and until then is tried again after a failure, with growing pauses. A write has
 * an `Idempotency-Key`, so the server makes it once, however often it comes.
 */
import { CodedError } from '@htkv/engine/store';

import { toBase64Url } from './byte-text.ts';
import { clientClosed, commitUnknown, refused, unreachable } from './client-failure.ts';
import { pause } from './pause.ts';

export interface ConnectionOptions {
  readonly token: string | undefined;
  readonly timeoutMs: number;
  readonly fetch: typeof fetch;
}

/** An answer that has come whole. */
export interface Answer {
  readonly headers: Headers;
  readonly body: Uint8Array;
}

type Send = (signal: AbortSignal) => Promise<Response>;

const PAUSE_MS_FIRST = 50;
const PAUSE_MS_MAX = 2000;
/** Random bytes that tell one write from all others. */
const KEY_BYTES = 16;
/** A server knows a write for ten minutes. Sent again later, it might be made twice. */
const REPEATABLE_MS = 9 * 60 * 1000;
/** What a server answers if it does not know itself whether a write was made. */
const UNKNOWN_CODES = new Set([
  'ENGINE_COMMIT_UNKNOWN',
  'ENGINE_CLOSED',
  'INTERNAL_ERROR',
  'SERVER_ANSWER_LOST',
]);

export class Connection {
  /** Ends with a slash. */
  readonly #url: string;
  readonly #options: ConnectionOptions;
  readonly #closing = new AbortController();

  /** Throws a `TypeError` for what is no URL of a server, and for a token that no header can have. */
  constructor(url: string | URL, options: ConnectionOptions) {
    const { href, protocol } = new URL(url);
    if (!/^https?:$/.test(protocol))
      throw new TypeError(`expected a URL with http: or https:, got ${protocol}`);
    // The message of a header that is refused would have the token in it.
    if (!/^[\x21-\x7e]+$/.test(options.token ?? '-')) throw new TypeError('expected token to be an API key');
    this.#url = href.endsWith('/') ? href : `${href}/`;
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Ends every request. */
  close(): void {
    this.#closing.abort(clientClosed());
  }

  /** Undefined if there is nothing at `path`. */
  async get(path: string): Promise<Answer | undefined> {
    try {
      return await this.#retrying((signal) => this.#send(path, { signal }), false);
    } catch (error) {
      if (error instanceof CodedError && error.code === 'KEY_NOT_FOUND') return undefined;
      throw error;
    }
  }

  /** A read that answers with JSON. `body` is for a question that is too long for a URL. */
  async ask(path: string, body?: unknown): Promise<unknown> {
    const send: Send = (signal) =>
      body === undefined ? this.#send(path, { signal }) : this.#post(path, body, signal);
    return jsonOf(await this.#retrying(send, false));
  }

  /** Rejects with `CLIENT_COMMIT_UNKNOWN` if the server may have made the change and has never answered. */
  async change(path: string, body: unknown): Promise<unknown> {
    const headers = { 'idempotency-key': toBase64Url(crypto.getRandomValues(new Uint8Array(KEY_BYTES))) };
    const answer = await this.#retrying((signal) => this.#post(path, body, signal, headers), true);
    try {
      return jsonOf(answer);
    } catch (error) {
      throw commitUnknown(this.#url, error);
    }
  }

  /** Waits for something that the server has to do. Rejects with `CLIENT_UNREACHABLE` when the time of a call is over. */
  async waitFor(done: Promise<unknown>): Promise<void> {
    const waiting = new AbortController();
    void done.then(() => waiting.abort());
    await pause(this.#options.timeoutMs, waiting.signal);
    if (!waiting.signal.aborted) throw unreachable(this.#url, undefined);
  }

  /** An answer that goes on until `signal` aborts. */
  async follow(path: string, signal: AbortSignal): Promise<ReadableStream<Uint8Array>> {
    if (this.isClosed) throw clientClosed();
    const { body } = await this.#send(path, { signal: AbortSignal.any([signal, this.#closing.signal]) });
    return body!;
  }

  async #retrying(send: Send, isWrite: boolean): Promise<Answer> {
    const limit = AbortSignal.timeout(this.#options.timeoutMs);
    const signal = AbortSignal.any([limit, this.#closing.signal]);
    const beganAt = Date.now();
    let mayBeMade = false;
    if (this.isClosed) throw clientClosed();
    for (let pauseMs = PAUSE_MS_FIRST; ; pauseMs = Math.min(2 * pauseMs, PAUSE_MS_MAX)) {
      try {
        const response = await send(signal);
        // The connection can break after the headers of a response as well.
        return { headers: response.headers, body: new Uint8Array(await response.arrayBuffer()) };
      } catch (error) {
        mayBeMade ||= isWrite && mayHaveWritten(error);
        const isRetried = canRetry(error);
        if (isRetried && !signal.aborted) await pause(pauseMs, signal);
        const isTooLate = mayBeMade && Date.now() - beganAt > REPEATABLE_MS;
        if (isRetried && !signal.aborted && !isTooLate) continue;
        // The refusal of a later try says nothing about an earlier one.
        if (mayBeMade) throw commitUnknown(this.#url, error);
        if (isRetried && this.isClosed) throw clientClosed();
        throw error instanceof CodedError ? error : unreachable(this.#url, error);
      }
    }
  }

  #post(path: string, body: unknown, signal: AbortSignal, more: object = {}): Promise<Response> {
    const headers = { 'content-type': 'application/json', ...more };
    return this.#send(path, { method: 'POST', body: JSON.stringify(body), headers, signal });
  }

  async #send(path: string, init: RequestInit): Promise<Response> {
    const { token, fetch } = this.#options;
    const headers = new Headers(init.headers);
    if (token !== undefined) headers.set('authorization', `Bearer ${token}`);
    const response = await fetch(this.#url + path, { ...init, headers });
    if (response.ok) return response;
    throw refused(response.status, await response.json().catch(() => undefined));
  }
}

function jsonOf({ body }: Answer): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(body));
  } catch {
    throw refused(200, undefined);
  }
}

/** Whether a request that has failed may succeed later. */
export function canRetry(error: unknown): boolean {
  if (!(error instanceof CodedError)) return true;
  const status = error.details['status'];
  return status === 429 || status === 502 || status === 503 || status === 504;
}

/** False only if it is certain that a failed request has changed nothing. */
function mayHaveWritten(error: unknown): boolean {
  if (error instanceof CodedError) {
    // A proxy may fail after it has handed the request on.
    if (error.code === 'CLIENT_NO_STORE') return Number(error.details['status']) >= 500;
    return error.code === 'CLIENT_CLOSED' || UNKNOWN_CODES.has(error.code);
  }
  const { cause } = error as { cause?: { code?: unknown } };
  const neverConnected = ['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN', 'UND_ERR_CONNECT_TIMEOUT'];
  return !neverConnected.includes(String(cause?.code));
}
