/**
 * Requests to a server, or to the nodes of a cluster. Each has a time limit, and until then is tried again
 * after a failure: at the next address, and with growing pauses once all have failed. A write has an
 * `Idempotency-Key`, so it is made once, however often it is sent, and to whichever node. If the server's store
 * cannot record such keys, the write is sent without one, and is not retried once it may have been applied.
 */
import { CodedError } from '@htkv/store';
import { backOff } from '@htkv/store/internal';

import { toBase64Url } from '../wire/wire.ts';
import { clientClosed, commitUnknown, refused, unreachable } from './client-failure.ts';

export interface ConnectionOptions {
  /** Called for each response, with a version if the server's store has lost writes of unknown keys. */
  readonly onCertainty?: ((uncertainUpToVersion: number | undefined) => void) | undefined;
  readonly token: string | undefined;
  readonly timeoutMs: number;
  readonly fetch: typeof fetch;
  readonly readsLocally: boolean;
}

/** A response whose body has arrived completely. */
export interface Reply {
  readonly headers: Headers;
  readonly body: Uint8Array;
}

interface Call {
  readonly path: string;
  /** The JSON body, which makes the request a `POST`. */
  readonly body?: string | undefined;
  readonly isWrite?: boolean;
  /** The `Idempotency-Key` header, which only a write has. */
  readonly idempotencyKey?: string;
  /** Ends a read, which rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
}

const RETRIED_STATUSES = new Set([429, 502, 503, 504]);
const PAUSE_MS_FIRST = 50;
const PAUSE_MS_MAX = 2000;
/** With several addresses, one has this share of a call's time to begin its response: a node that hangs leaves time for others. */
const ATTEMPT_SHARE = 1 / 3;
/** Random bytes that distinguish one write from all others. */
const KEY_BYTES = 16;
/**
 * How long a write may be retried. A server remembers its key for ten minutes; after that it might be applied
 * twice.
 */
const REPEATABLE_MS = 9 * 60 * 1000;
/** The codes that a server returns if it does not know itself whether a write was made. */
const UNKNOWN_CODES = new Set([
  'CLUSTER_OUTCOME_UNKNOWN',
  'ENGINE_COMMIT_UNKNOWN',
  'ENGINE_CLOSED',
  'INTERNAL_ERROR',
  'SERVER_ANSWER_LOST',
]);

export class Connection {
  /** Whether a response has said that the server's store is a view or a namespace. */
  isServedPart = false;
  readonly #addresses: Addresses;
  readonly #options: ConnectionOptions;
  readonly #closing = new AbortController();
  /** The highest position that a node has reported. Local reads ask for it, so that they never go back in time. */
  #position = 0;

  /** Throws a `TypeError` for an invalid server URL, and for a token that is not valid in a header. */
  constructor(urls: string | URL | readonly (string | URL)[], options: ConnectionOptions) {
    this.#addresses = new Addresses(urls);
    // Checked here, because the error of `Headers` would quote the token.
    if (!/^[\x21-\x7e]+$/.test(options.token ?? '-'))
      throw new TypeError('token must be a non-empty ASCII string without spaces or line breaks');
    this.#options = options;
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Where the next request goes. */
  get url(): string {
    return this.#addresses.current;
  }

  /** Aborts when the streams that are open at the current address should reconnect to another one. */
  get moved(): AbortSignal {
    return this.#addresses.moved;
  }

  /** Sends the next requests to another address, if there is one. With `movesStreams`, open streams follow. */
  leave(url: string, movesStreams = true): void {
    this.#addresses.leave(url, movesStreams);
  }

  /** Records a position that later reads must show. */
  notePosition(position: number): void {
    if (position > this.#position) this.#position = position;
  }

  /** Ends every request. */
  close(): void {
    this.#closing.abort(clientClosed());
  }

  /** The response to a `GET`; undefined if there is no key at `path`. */
  async get(path: string): Promise<Reply | undefined> {
    try {
      return await this.#retrying({ path });
    } catch (error) {
      if (error instanceof CodedError && error.code === 'KEY_NOT_FOUND') return undefined;
      throw error;
    }
  }

  /** A read whose response is JSON. `body` is for a query that is too long for a URL. */
  async ask(path: string, body?: unknown, signal?: AbortSignal): Promise<unknown> {
    return jsonOf(await this.#retrying({ path, body: JSON.stringify(body), signal }));
  }

  /**
   * Sends a write. Rejects with `CLIENT_COMMIT_UNKNOWN` if the server may have made the change and has never
   * responded.
   */
  async change(path: string, body: unknown): Promise<unknown> {
    const idempotencyKey = toBase64Url(crypto.getRandomValues(new Uint8Array(KEY_BYTES)));
    const call = { path, body: JSON.stringify(body), isWrite: true };
    const reply = await this.#retrying({ ...call, idempotencyKey }).catch((error: unknown) => {
      if (error instanceof CodedError && error.code === 'SERVER_NOT_SUPPORTED') return this.#retrying(call);
      throw error;
    });
    try {
      return jsonOf(reply);
    } catch (error) {
      throw commitUnknown(this.url, error);
    }
  }

  /** Waits for something that the server has to do. Rejects with `CLIENT_UNREACHABLE` when the time of a call is over. */
  async waitFor(done: Promise<unknown>): Promise<void> {
    const waiting = new AbortController();
    void done.then(() => waiting.abort());
    await pause(this.#options.timeoutMs, waiting.signal);
    if (!waiting.signal.aborted) throw unreachable(this.url, undefined);
  }

  /** A response that continues until `signal` aborts. */
  async follow(path: string, signal: AbortSignal): Promise<ReadableStream<Uint8Array>> {
    if (this.isClosed) throw clientClosed();
    const { body } = await this.#attempt(this.url, { path }, AbortSignal.any([signal, this.#closing.signal]));
    return body!;
  }

  async #retrying(call: Call): Promise<Reply> {
    const limit = AbortSignal.timeout(this.#options.timeoutMs);
    const signal = AbortSignal.any([limit, this.#closing.signal, ...(call.signal ? [call.signal] : [])]);
    const beganAt = Date.now();
    let mayBeMade = false;
    let pauseMs = PAUSE_MS_FIRST;
    if (this.isClosed) throw clientClosed();
    for (let attempt = 1; ; attempt += 1) {
      const { url } = this;
      try {
        const response = await this.#attempt(url, call, signal);
        // The connection can break after the headers of a response as well.
        return { headers: response.headers, body: new Uint8Array(await response.arrayBuffer()) };
      } catch (error) {
        call.signal?.throwIfAborted();
        mayBeMade ||= call.isWrite === true && mayHaveWritten(error);
        const isRetried = canRetry(error) && (!mayBeMade || call.idempotencyKey !== undefined);
        if (isRetried) this.leave(url);
        if (isRetried && attempt % this.#addresses.count === 0) {
          await pause(pauseMs, signal);
          pauseMs = backOff(pauseMs, PAUSE_MS_MAX);
        }
        call.signal?.throwIfAborted();
        const isTooLate = mayBeMade && Date.now() - beganAt > REPEATABLE_MS;
        if (isRetried && !signal.aborted && !isTooLate) continue;
        // The refusal of a later try says nothing about an earlier one.
        if (mayBeMade) throw commitUnknown(url, error);
        if (isRetried && this.isClosed) throw clientClosed();
        throw error instanceof CodedError ? error : unreachable(url, error);
      }
    }
  }

  async #attempt(url: string, call: Call, signal: AbortSignal): Promise<Response> {
    if (this.#addresses.count === 1) return this.#send(url, call, signal);
    const silent = new AbortController();
    const timer = setTimeout(() => silent.abort(), this.#options.timeoutMs * ATTEMPT_SHARE);
    try {
      return await this.#send(url, call, AbortSignal.any([signal, silent.signal]));
    } finally {
      clearTimeout(timer);
    }
  }

  async #send(
    url: string,
    { path, body, isWrite, idempotencyKey }: Call,
    signal: AbortSignal,
  ): Promise<Response> {
    const { token, fetch, readsLocally } = this.#options;
    const headers = new Headers();
    if (token !== undefined) headers.set('authorization', `Bearer ${token}`);
    if (body !== undefined) headers.set('content-type', 'application/json');
    if (idempotencyKey !== undefined) headers.set('idempotency-key', idempotencyKey);
    if (readsLocally && isWrite !== true) {
      headers.set('htkv-consistency', 'local');
      headers.set('htkv-after', String(this.#position));
    }
    const response = await fetch(url + path, {
      ...(body !== undefined && { method: 'POST', body }),
      headers,
      signal,
    });
    if (readsLocally) this.notePosition(Number(response.headers.get('htkv-position')));
    this.isServedPart ||= response.headers.has('htkv-partial-store');
    const upTo = response.headers.get('htkv-uncertain-up-to');
    this.#options.onCertainty?.(upTo === null ? undefined : Number(upTo));
    if (!RETRIED_STATUSES.has(response.status)) this.#addresses.noteServing(url);
    if (response.ok) return response;
    throw refused(response.status, await response.json().catch(() => undefined));
  }
}

function jsonOf({ body }: Reply): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(body));
  } catch {
    throw refused(200, undefined);
  }
}

/** Whether a request that has failed may succeed later. */
export function canRetry(error: unknown): boolean {
  if (!(error instanceof CodedError)) return true;
  return RETRIED_STATUSES.has(Number(error.details['status']));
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

/** The addresses of a server, or of the nodes of one cluster. Requests go to one of them until it fails, and then to the next. */
class Addresses {
  /** The base URLs, each ending with a slash. */
  readonly #urls: readonly string[];
  readonly #streams = new Map<string, AbortController>();
  /** The failed addresses whose streams have not moved yet. */
  readonly #failed = new Set<string>();
  #index = 0;

  /** Throws a `TypeError` for an invalid server URL, and for an empty list. */
  constructor(given: string | URL | readonly (string | URL)[]) {
    this.#urls = [given].flat().map(baseOf);
    if (this.#urls.length === 0) throw new TypeError('the URL of at least one server is required');
  }

  get count(): number {
    return this.#urls.length;
  }

  get current(): string {
    return this.#urls[this.#index]!;
  }

  get moved(): AbortSignal {
    if (!this.#streams.has(this.current)) this.#streams.set(this.current, new AbortController());
    return this.#streams.get(this.current)!.signal;
  }

  /** Streams move only once another address serves requests, so a call that fails everywhere interrupts none. */
  noteServing(url: string): void {
    if (this.#failed.size === 0 || url !== this.current) return;
    this.#failed.delete(url);
    for (const failed of this.#failed) {
      this.#streams.get(failed)?.abort();
      this.#streams.delete(failed);
    }
    this.#failed.clear();
  }

  /** Moves to the next address, unless another request that failed at `url` has done so already. */
  leave(url: string, movesStreams: boolean): void {
    if (movesStreams) this.#failed.add(url);
    if (url === this.current) this.#index = (this.#index + 1) % this.#urls.length;
  }
}

function baseOf(url: string | URL): string {
  const { href, protocol } = new URL(url);
  if (!/^https?:$/.test(protocol))
    throw new TypeError(`the URL must start with http: or https:, received ${protocol}`);
  return href.endsWith('/') ? href : `${href}/`;
}

/** Resolves after a while, or as soon as `signal` aborts. */
export function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, milliseconds);
    signal.addEventListener('abort', end);
    if (signal.aborted) end();
  });
}
