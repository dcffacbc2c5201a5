/** Checks the arguments of API key calls: ids, labels, scopes, expiry times. */
import { checkKnownOptions } from '@htkv/store';

import { kindOf, outOfRange, wrongType } from '../base/failure.ts';
import { checkWhole } from '../base/option-checks.ts';
import type { StoredApiKey } from '../records/api-key-record.ts';

export const LABEL_BYTES_MAX = 256;
export const SCOPES_MAX = 64;
export const SCOPE_BYTES_MAX = 256;

export interface ApiKeyOptions {
  /** The key's scopes. Default: none. */
  readonly scopes?: readonly string[] | undefined;
  /** When the key expires, in milliseconds since the epoch. Default: never. */
  readonly expiresAt?: number | undefined;
}

/** Changes to an API key. Omitted properties keep their values. */
export interface ApiKeyChanges {
  readonly label?: string | undefined;
  readonly scopes?: readonly string[] | undefined;
  /** When the key expires, in milliseconds since the epoch, or `'never'`. */
  readonly expiresAt?: number | 'never' | undefined;
  /** Metadata to store encrypted. A string is encoded as UTF-8. An empty value removes the metadata. */
  readonly metadata?: string | Uint8Array | undefined;
}

export interface RotateOptions {
  /**
   * How long the old token stays valid, in milliseconds; 0 invalidates it immediately. Default: the service's
   * `rotationOverlapMs`.
   */
  readonly overlapMs?: number | undefined;
}

export interface AuthenticateOptions {
  /** Required scopes. The key must have all of them. */
  readonly scopes?: readonly string[] | undefined;
}

export interface CheckedApiKeyOptions {
  readonly scopes: readonly string[];
  readonly expiresAt: number | undefined;
}

const encoder = new TextEncoder();

export function checkApiKeyOptions(options: ApiKeyOptions, now: number): CheckedApiKeyOptions {
  checkKnownOptions(options, ['scopes', 'expiresAt'], 'options');
  const { expiresAt } = options;
  if (expiresAt !== undefined) checkExpiry(expiresAt, now);
  return { scopes: checkScopes(options.scopes ?? []), expiresAt };
}

/** Returns the changes, without the members that were left out. Throws a `TypeError` or `RangeError`. */
export function checkApiKeyChanges(
  changes: ApiKeyChanges,
  now: number,
): Partial<Pick<StoredApiKey, 'label' | 'scopes' | 'expiresAt'>> & Pick<ApiKeyChanges, 'metadata'> {
  checkKnownOptions(changes, ['label', 'scopes', 'expiresAt', 'metadata'], 'changes');
  const { label, scopes, expiresAt, metadata } = changes;
  if (expiresAt !== undefined && expiresAt !== 'never') checkExpiry(expiresAt, now);
  return {
    ...(label === undefined ? {} : { label: checkLabel(label) }),
    ...(scopes === undefined ? {} : { scopes: checkScopes(scopes) }),
    ...(expiresAt === undefined ? {} : { expiresAt: expiresAt === 'never' ? undefined : expiresAt }),
    metadata,
  };
}

/** Returns the overlap. Throws a `TypeError` or `RangeError`. */
export function checkRotateOptions(options: RotateOptions, overlapMs: number): number {
  checkKnownOptions(options, ['overlapMs'], 'options');
  return checkWhole(options.overlapMs ?? overlapMs, 'overlapMs');
}

/** Returns the required scopes. Throws a `TypeError` or `RangeError`. */
export function checkAuthenticateOptions(options: AuthenticateOptions): readonly string[] {
  checkKnownOptions(options, ['scopes'], 'options');
  return options.scopes === undefined ? [] : checkScopes(options.scopes);
}

export function checkLabel(label: unknown): string | undefined {
  return label === undefined ? undefined : checkText(label, 'label', 0, LABEL_BYTES_MAX);
}

/** Throws a `TypeError` unless `id` is text. */
export function checkId(id: unknown, name: string): void {
  if (typeof id !== 'string') throw wrongType(`${name} must be a string, received ${kindOf(id)}`);
}

function checkExpiry(expiresAt: unknown, now: number): void {
  const expiry = checkWhole(expiresAt, 'expiresAt');
  if (expiry > now) return;
  const hint = expiry * 1_000 > now ? ', which looks like seconds' : '';
  throw outOfRange(
    `expiresAt must be in the future, in milliseconds since the epoch, received ${expiry}${hint}`,
  );
}

function checkScopes(scopes: unknown): readonly string[] {
  if (!Array.isArray(scopes)) throw wrongType(`scopes must be an array, received ${kindOf(scopes)}`);
  if (scopes.length > SCOPES_MAX)
    throw outOfRange(`an API key can have at most ${SCOPES_MAX} scopes, received ${scopes.length}`);
  return [...new Set(Array.from(scopes, (scope) => checkText(scope, 'a scope', 1, SCOPE_BYTES_MAX)))];
}

function checkText(text: unknown, name: string, least: number, most: number): string {
  if (typeof text !== 'string') throw wrongType(`${name} must be a string, received ${kindOf(text)}`);
  const isFit = text.length <= most && text.isWellFormed() && encoder.encode(text).length <= most;
  if (isFit && text.length >= least) return text;
  throw outOfRange(`${name} must be a well-formed string of ${least} to ${most} bytes`);
}
