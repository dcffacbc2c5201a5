/** Who sends a request, and what their scopes allow. */
import { isAllowed, type Role } from '@htkv/auth';
import type { RangeOptions } from '@htkv/engine';

import { HttpFailure } from '../base/http-failure.ts';

const RANKS: Readonly<Record<Role, number>> = { read: 1, write: 2, admin: 3 };

/** What a node needs to know of the check of a token, to make a commit depend on it. */
export interface TokenCheck {
  readonly ownerId: string;
  /** The position of the replica at the check. */
  readonly position: number;
}

export class Caller {
  /** Undefined without a token. */
  readonly keyId: string | undefined;
  readonly scopes: readonly string[];
  /** Only at a node. */
  readonly check: TokenCheck | undefined;
  /**
   * The rank of the highest role that covers the whole store; 0 for none. Lets most requests skip parsing
   * scopes.
   */
  readonly #rank: number;

  constructor(scopes: readonly string[], keyId?: string, check?: TokenCheck) {
    this.check = check;
    this.keyId = keyId;
    this.scopes = scopes;
    this.#rank = scopes.includes('admin')
      ? 3
      : scopes.includes('write')
        ? 2
        : Number(scopes.includes('read'));
  }

  /** Whether the role holds for a namespace as a whole, or without one for the store. */
  hasRole(role: Role, namespace?: string): boolean {
    return this.#rank >= RANKS[role] || isAllowed(this.scopes, { role, namespace });
  }

  /** Throws `SERVER_TOKEN` or `SERVER_FORBIDDEN` unless {@link hasRole}. */
  requireRole(role: Role, namespace?: string): void {
    if (this.hasRole(role, namespace)) return;
    if (this.keyId === undefined) throw tokenNeeded();
    throw new HttpFailure(403, 'SERVER_FORBIDDEN', `this request requires an API key with the scope ${role}`);
  }

  /** Throws `SERVER_FORBIDDEN` unless the caller may read at least a part of the namespace. */
  requireSomeKeys(namespace: string): void {
    if (this.#rank > 0 || this.prefixesFor('read', namespace).length > 0) return;
    throw new HttpFailure(403, 'SERVER_FORBIDDEN', 'the scopes of the API key do not cover this namespace');
  }

  /** Whether the scopes allow `role` on the key. Hidden keys are not checked here. */
  mayUseKey(role: Role, namespace: string | undefined, key: Uint8Array): boolean {
    return this.#rank >= RANKS[role] || isAllowed(this.scopes, { role, namespace, key });
  }

  mayUseRange(role: Role, namespace: string | undefined, range: RangeOptions): boolean {
    return isAllowed(this.scopes, { role, namespace, range });
  }

  /** The prefixes of the keys for which the role holds, in a namespace or outside of namespaces; `''` is all keys. */
  prefixesFor(role: Role, namespace: string | undefined): string[] {
    const prefixes = this.scopes.map((scope) => /:(.*)/s.exec(scope)?.[1] ?? '');
    return prefixes.filter((prefix) => this.mayUseRange(role, namespace, { prefix }));
  }
}

export function tokenNeeded(): HttpFailure {
  return unauthenticated(
    'authentication is required; send the header "Authorization: Bearer TOKEN" (htkv-server init creates the first token)',
  );
}

export function unauthenticated(message: string, detail = ''): HttpFailure {
  return new HttpFailure(401, 'SERVER_TOKEN', message, { 'www-authenticate': `Bearer ${detail}`.trim() });
}
