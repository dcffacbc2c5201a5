/**
 * Decides what a request may do, as the scopes that an API key would have. Without a token there are three cases: the store has
 * no API keys yet, and this machine may do everything; the server was opened to everyone, who may read and write; or a token is
 * needed.
 */
import { isAllowed, type AuthService, type Role } from '@htkv/auth';
import type { FastifyRequest } from 'fastify';

import type { Permission } from '../data/user-data.ts';
import { HttpFailure } from '../http-failure.ts';
import type { ServedStore } from '../served-store.ts';
import { isLocal, isOwnPage } from './request-source.ts';

export interface AccessOptions {
  readonly store: ServedStore;
  readonly auth: AuthService | undefined;
  readonly isOpen: boolean;
  /** Of pages of other sites that may send requests. */
  readonly origins: readonly string[];
}

type Scopes = readonly string[];

/** Where a request has its scopes. A `WeakMap` would cost each one microseconds. */
const SCOPES: unique symbol = Symbol('scopes');
type Identified = FastifyRequest & { [SCOPES]?: Scopes };

const EVERYTHING: Scopes = ['admin'];
const ALL_DATA: Scopes = ['write'];

export class AccessControl {
  readonly #options: AccessOptions;
  /** Stays true, so that revoking the last key opens nothing. */
  #hasKeys = false;

  constructor(options: AccessOptions) {
    this.#options = options;
  }

  async hasKeys(): Promise<boolean> {
    if (this.#hasKeys) return true;
    const first = await this.#options.store.keys({ prefix: 'auth/apikey/key-', limit: 1 }).toArray();
    this.#hasKeys = first.length > 0;
    return this.#hasKeys;
  }

  /** As {@link hasKeys}, for each request: the secret of a store is made before its first key, and found faster. */
  async #hasFirstKey(): Promise<boolean> {
    return this.#hasKeys || ((await this.#options.store.has('auth/secret')) && this.hasKeys());
  }

  /** Finds out who sends a request. Throws `SERVER_TOKEN` or `SERVER_FOREIGN_REQUEST`. */
  async identify(request: Identified): Promise<void> {
    const { authorization } = request.headers;
    const scopes =
      authorization === undefined ? await this.#withoutToken(request) : await this.#ofToken(authorization);
    request[SCOPES] = scopes;
  }

  /** Throws unless an identified request may do what concerns the store, or a namespace, as a whole. */
  requireRole(request: FastifyRequest, role: Role, namespace?: string): void {
    const scopes = this.#scopesOf(request);
    if (isAllowed(scopes, { role, namespace })) return;
    if (scopes === ALL_DATA) throw tokenNeeded();
    throw new HttpFailure(403, 'SERVER_FORBIDDEN', `expected an API key with the scope ${role}`);
  }

  /** What an identified request may do with the keys of a namespace, or with those outside of them. */
  permissionOf(request: FastifyRequest, namespace?: string): Permission {
    const scopes = this.#scopesOf(request);
    return {
      key: (role, key) => isAllowed(scopes, { role, namespace, key }),
      range: (role, range) => isAllowed(scopes, { role, namespace, range }),
    };
  }

  #scopesOf(request: Identified): Scopes {
    return request[SCOPES] ?? [];
  }

  async #ofToken(authorization: string): Promise<Scopes> {
    const token = /^Bearer +(\S+)$/i.exec(authorization)?.[1];
    const record = token === undefined ? undefined : await this.#options.auth?.authenticateApiKey(token);
    if (record !== undefined) return record.scopes;
    throw unauthenticated('the token is not valid', 'error="invalid_token"');
  }

  async #withoutToken({ headers, host }: FastifyRequest): Promise<Scopes> {
    const { isOpen, origins } = this.#options;
    if (!isOpen && (await this.#hasFirstKey())) throw tokenNeeded();
    if (isOwnPage(headers.origin, host, origins) && (isOpen || isLocal(headers)))
      return isOpen ? ALL_DATA : EVERYTHING;
    const reason = 'without a token, pages of other sites and other names of this machine are refused';
    throw new HttpFailure(403, 'SERVER_FOREIGN_REQUEST', reason);
  }
}

function tokenNeeded(): HttpFailure {
  return unauthenticated('expected the header "Authorization: Bearer TOKEN"');
}

function unauthenticated(message: string, detail = ''): HttpFailure {
  return new HttpFailure(401, 'SERVER_TOKEN', message, { 'www-authenticate': `Bearer ${detail}`.trim() });
}
