/**
 * Decides what the scopes of an API key allow in a store: a pure function, for servers and other code that
 * gives clients access to the keys.
 *
 *     read                  every key, also of every namespace, and what concerns the store as a whole
 *     read:orders/          the keys that begin with `orders/`, outside of namespaces
 *     read@shop             the namespace `shop`
 *     read@shop:orders/     the keys of that namespace that begin with `orders/`
 *
 * Instead of `read`, a scope may have `write`, which allows reading too, or `admin`, which allows everything.
 * The name of a namespace is written as `encodeURIComponent` does. Other scopes mean nothing here.
 *
 * The keys of `AUTH_RANGES` hold the users and API keys themselves. No scope allows any access to them, and a
 * range that includes some must be returned without them.
 */
import { Buffer } from 'node:buffer';

import type { BytesLike, RangeOptions } from '@htkv/engine';
import { AUTH_KEYS } from '@htkv/store/internal';

import { AUTH_RANGES } from './record-ranges.ts';

/** An access level. `write` includes `read`, and `admin` includes both. */
export type Role = 'read' | 'write' | 'admin';

/**
 * The access that a request needs. Without a key or range, it applies to a whole namespace or the whole
 * store.
 */
export interface Access {
  readonly role: Role;
  /** Omit for keys outside any namespace. */
  readonly namespace?: string | undefined;
  readonly key?: BytesLike | undefined;
  /** The keys that satisfy all bounds and the prefix. `{}` means all keys. */
  readonly range?: Pick<RangeOptions, 'prefix' | 'gt' | 'gte' | 'lt' | 'lte'> | undefined;
}

/** What one scope grants. */
export interface Grant {
  readonly role: Role;
  readonly namespace?: string | undefined;
  /** The key prefix. `''` means all keys in the namespace or, without one, all keys outside namespaces. */
  readonly prefix?: string | undefined;
}

/**
 * The keys from `start` up to, but excluding, `end`; without `end`, up to the last key. One character for
 * each byte.
 */
interface Span {
  readonly start: string;
  readonly end: string | undefined;
}

/** The common prefix of all keys in {@link AUTH_RANGES}. */
export const AUTH_PREFIX: 'auth/' = AUTH_KEYS.prefix;

const AUTH_SPANS: readonly Span[] = AUTH_RANGES.map(({ gte, lt }) => ({ start: gte, end: lt }));

const ROLES: readonly string[] = ['read', 'write', 'admin'] satisfies readonly Role[];
const SCOPE = /^(read|write|admin)(?:@([^:]*))?(?::(.*))?$/s;

/** Whether one of `scopes` allows all of `access`. */
export function isAllowed(scopes: readonly string[], access: Access): boolean {
  const span = spanOf(access);
  if (span !== undefined && access.namespace === undefined && isReserved(span)) return false;
  return scopes.some((scope) => covers(scope, access, span));
}

/** Returns the scope string for exactly this grant. */
export function scopeOf({ role, namespace, prefix }: Grant): string {
  const namespacePart = namespace === undefined ? '' : `@${encodeURIComponent(namespace)}`;
  return prefix === undefined ? `${role}${namespacePart}` : `${role}${namespacePart}:${prefix}`;
}

function isReserved(span: Span): boolean {
  return span.start.startsWith(AUTH_PREFIX) && AUTH_SPANS.some((reserved) => isWithin(span, reserved));
}

function covers(scope: string, { role, namespace }: Access, span: Span | undefined): boolean {
  const [, granted, name, prefix] = SCOPE.exec(scope) ?? [];
  if (granted === undefined || ROLES.indexOf(granted) < ROLES.indexOf(role)) return false;
  if (name === undefined && prefix === undefined) return true;
  // Text that is not well-formed names no namespace.
  if (namespace?.isWellFormed() === false) return false;
  if (name !== (namespace === undefined ? undefined : encodeURIComponent(namespace))) return false;
  return prefix === undefined || (span !== undefined && isWithin(span, spanWith(prefix)));
}

/** Whether all keys of the first span are in the second one. */
function isWithin({ start, end }: Span, { start: first, end: last }: Span): boolean {
  return start >= first && (last === undefined || (end !== undefined && end <= last));
}

/** The keys that begin with `prefix`. */
function spanWith(prefix: string): Span {
  const start = binary(prefix);
  return { start, end: endOf(start) };
}

/** The keys of a request; `undefined` if it is not about keys. */
function spanOf({ key, range }: Access): Span | undefined {
  if (key !== undefined) {
    const start = binary(key);
    return { start, end: `${start}\0` };
  }
  if (range === undefined) return undefined;
  const prefix = binary(range.prefix ?? '');
  const starts = [prefix, binary(range.gte ?? '')];
  if (range.gt !== undefined) starts.push(`${binary(range.gt)}\0`);
  const ends = [endOf(prefix), range.lt === undefined ? undefined : binary(range.lt)];
  if (range.lte !== undefined) ends.push(`${binary(range.lte)}\0`);
  return {
    start: starts.reduce((left, right) => (left > right ? left : right)),
    end: ends.reduce((left, right) =>
      left === undefined || (right !== undefined && right < left) ? right : left,
    ),
  };
}

/** The first text after all that begin with `prefix`; none if there is no such text. */
function endOf(prefix: string): string | undefined {
  const kept = prefix.replace(/\u00ff+$/, '');
  return kept === ''
    ? undefined
    : kept.slice(0, -1) + String.fromCharCode(kept.charCodeAt(kept.length - 1) + 1);
}

/** One character for each byte, so that text compares as bytes do. */
function binary(bytes: BytesLike): string {
  return Buffer.from(bytes as Uint8Array).toString('latin1');
}
