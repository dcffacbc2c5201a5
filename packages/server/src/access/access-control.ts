/**
 * Authenticates requests, and notices when a long request loses its permission. Without a token there are
 * three cases: this machine is trusted, and may do everything; the server was opened to everyone, who may read
 * and write; or a token is needed.
 */
import { hash, timingSafeEqual } from 'node:crypto';

import type { ApiKeyRecord, AuthService } from '@htkv/auth';
import { authenticateAtReplica, hasHadUsers } from '@htkv/auth/internal';
import type { ClusterStore } from '@htkv/cluster';
import type { Awaitable } from '@htkv/store';
import { AUTH_KEYS } from '@htkv/store/internal';
import type { FastifyRequest } from 'fastify';

import { HttpFailure } from '../base/http-failure.ts';
import type { ServedStore } from '../base/served-store.ts';
import type { SharedCounts } from '../counts/shared-counts.ts';
import { Caller, tokenNeeded, unauthenticated } from './caller.ts';
import { reachForToken, requireContact } from './consistency.ts';
import type { GuardedRequest } from './exchange.ts';
import { isLocal, isOwnPage } from './request-source.ts';

export interface AccessOptions {
  readonly store: ServedStore;
  readonly cluster: ClusterStore | undefined;
  readonly auth: AuthService | undefined;
  readonly isOpen: boolean;
  /** Whether this machine is trusted until there is an API key, instead of until there is a user. */
  readonly trustsLocal: boolean;
  /** The origins of other sites whose pages may send requests. */
  readonly origins: readonly string[];
  readonly counts: SharedCounts;
  /** If set, this token may read and write, and every other request is refused. */
  readonly onlyToken?: string | undefined;
}

/** A long-running request, whose permission is rechecked while it runs. */
export interface LongRequest {
  /** Throws unless the present caller of the request may continue. */
  readonly check: () => void;
  /** Ends the request. Called once. */
  readonly fail: (error: unknown) => void;
}

const THIS_MACHINE = new Caller(['admin']);
const EVERYONE = new Caller(['write']);
const LINK_HOLDER = new Caller(['write'], 'link');

/** How often the tokens of long requests are checked. */
const RECHECK_MS = 400;

export class AccessControl {
  readonly #options: AccessOptions;
  readonly #followed = new Map<FastifyRequest, LongRequest>();
  readonly #checks = new Map<string, Promise<Caller>>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: AccessOptions) {
    this.#options = options;
  }

  async hasKeys(): Promise<boolean> {
    const first = await this.#options.store.keys({ prefix: AUTH_KEYS.apiKeys, limit: 1 }).toArray();
    return first.length > 0;
  }

  /** Whether this thread knows that requests need a token. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** From now on every thread asks for a token, so that revoking the last key opens nothing. */
  close(): void {
    if (!this.#isClosed) this.#options.counts.add('closed', 1);
    this.#isClosed = true;
  }

  /**
   * Sets the caller of a request, at a node from the replica as it is. Throws `SERVER_TOKEN` or
   * `SERVER_FOREIGN_REQUEST`.
   */
  async identify(request: GuardedRequest): Promise<void> {
    const { exchange } = request;
    const { authorization } = exchange;
    const { onlyToken } = this.#options;
    if (onlyToken !== undefined) {
      exchange.caller = linkHolder(authorization, onlyToken);
      return;
    }
    exchange.caller = await (authorization === undefined
      ? this.#withoutToken(request)
      : this.#check(authorization));
  }

  /**
   * Until the request ends, rechecks its token periodically, also while it is idle or its client does not
   * read.
   */
  follow(request: FastifyRequest, long: LongRequest): void {
    this.#followed.set(request, long);
    this.#timer ??= setInterval(() => void this.#recheckAll(), RECHECK_MS).unref();
    request.exchange.onEnd(() => this.unfollow(request));
  }

  unfollow(request: FastifyRequest): void {
    this.#followed.delete(request);
    if (this.#followed.size > 0) return;
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  /**
   * Checks the token of a long request now, before it shows or writes more. `check` throws if the caller may
   * not continue. A node first catches up with the log.
   */
  async recheck(request: FastifyRequest, check?: () => void): Promise<void> {
    const { cluster } = this.#options;
    if (cluster !== undefined) await reachForToken(cluster, request.exchange);
    await this.#identifyAgain(request, check);
  }

  async #identifyAgain(request: FastifyRequest, check?: () => void): Promise<void> {
    try {
      await this.identify(request);
      check?.();
    } catch (error) {
      request.exchange.hasLostPermission = true;
      throw error;
    }
  }

  async #recheckAll(): Promise<void> {
    const { cluster } = this.#options;
    // Check all requests concurrently, so that those with the same token share one check.
    const checks = Array.from(this.#followed, async ([request, { check, fail }]) => {
      try {
        if (cluster !== undefined) requireContact(cluster, request);
        // This only ends requests, so it needs no barrier.
        await this.#identifyAgain(request, check);
      } catch (error) {
        if (this.#followed.delete(request)) fail(error);
      }
    });
    await Promise.all(checks);
  }

  /** Joins a check of the same token that has begun in this run of synchronous code. */
  #check(authorization: string): Promise<Caller> {
    let checking = this.#checks.get(authorization);
    if (checking !== undefined) return checking;
    if (this.#checks.size === 0) queueMicrotask(() => this.#checks.clear());
    checking = this.#ofToken(authorization);
    this.#checks.set(authorization, checking);
    return checking;
  }

  async #ofToken(authorization: string): Promise<Caller> {
    const token = /^Bearer +(\S+)$/i.exec(authorization)?.[1];
    const position = this.#options.cluster?.position;
    const record = token === undefined ? undefined : await this.#keyOf(token);
    if (record === undefined) {
      const problem =
        token === undefined
          ? 'the Authorization header must have the form "Bearer <token>"'
          : 'the token is invalid, expired or revoked';
      throw unauthenticated(problem, 'error="invalid_token"');
    }
    this.close();
    const { scopes, keyId, ownerId } = record;
    return new Caller(scopes, keyId, position === undefined ? undefined : { ownerId, position });
  }

  /** A node has passed the request's barrier, or makes its commit depend on the key; see `consistency.ts`. */
  #keyOf(token: string): Awaitable<ApiKeyRecord | undefined> {
    const { auth, cluster } = this.#options;
    return (
      auth && (cluster === undefined ? auth.authenticateApiKey(token) : authenticateAtReplica(auth, token))
    );
  }

  async #withoutToken(request: GuardedRequest): Promise<Caller> {
    const { isOpen, origins, counts } = this.#options;
    if (!isOpen && (counts.sum('closed') > 0 || (await this.#hasTrustEnded()))) {
      this.close();
      throw tokenNeeded();
    }
    if (isOwnPage(request.headers.origin, request.host, origins)) {
      if (isOpen) return EVERYONE;
      if (isLocal(request.raw, origins)) return THIS_MACHINE;
    }
    const reason = 'requests through a proxy, from another site or to another host name require an API token';
    throw new HttpFailure(403, 'SERVER_FOREIGN_REQUEST', reason);
  }

  async #hasTrustEnded(): Promise<boolean> {
    const { store, trustsLocal } = this.#options;
    // A user is created before the first key, and is cheaper to look up, so it is tested first.
    return (await hasHadUsers(store)) && (!trustsLocal || this.hasKeys());
  }
}

function linkHolder(authorization: string | undefined, token: string): Caller {
  const digestOf = (text: string): Uint8Array => hash('sha256', text, 'buffer');
  if (timingSafeEqual(digestOf(authorization ?? ''), digestOf(`Bearer ${token}`))) return LINK_HOLDER;
  throw unauthenticated('the token is missing or invalid; open the link that htkvctl console printed');
}
