/**
 * Versions as entity tags, and the conditions that requests make with them (RFC 9110). A proxy that compresses makes a tag weak; it
 * still names exactly one version, so it counts everywhere but in `If-Range`, which is about bytes.
 */
import type { IncomingHttpHeaders } from 'node:http';

import { conditionFailed, invalidRequest } from '../base/http-failure.ts';

const TAG_LIST = /^\s*(?:W\/)?"[^"]*"(?:\s*,\s*(?:W\/)?"[^"]*")*\s*$/;

export function tagOf(version: number): string {
  return `"${version}"`;
}

/**
 * Whether a read with these headers responds with the value (`'value'`), with "not modified" or with
 * "condition failed". `version` is undefined for an absent key.
 */
export function evaluateRead(
  headers: IncomingHttpHeaders,
  version: number | undefined,
): 'value' | 'notModified' | 'failed' {
  const { 'if-match': required, 'if-none-match': known } = headers;
  if (required !== undefined && !matches(required, version, 'If-Match')) return 'failed';
  return known !== undefined && matches(known, version, 'If-None-Match') ? 'notModified' : 'value';
}

/** Conditions of a command. */
export interface WriteCondition {
  readonly ifVersion?: number;
  readonly ifPresent?: boolean;
  readonly ifAbsent?: boolean;
}

/** Whether a key with this version, undefined if it is absent, fulfils a condition. */
export function holds(
  { ifVersion, ifPresent, ifAbsent }: WriteCondition,
  version: number | undefined,
): boolean {
  if (ifVersion !== undefined) return version === ifVersion;
  return version === undefined ? ifPresent !== true : ifAbsent !== true;
}

/** Undefined for none. Throws `SERVER_REQUEST_INVALID`, and `SERVER_CONDITION` for a tag that no version has. */
export function writeCondition(headers: IncomingHttpHeaders): WriteCondition | undefined {
  const { 'if-match': required, 'if-none-match': known } = headers;
  if (required !== undefined && known !== undefined) {
    throw invalidRequest('If-Match cannot be used with If-None-Match');
  }
  if (known !== undefined) {
    if (known.trim() === '*') return { ifAbsent: true };
    throw invalidRequest('If-None-Match must be * for a write');
  }
  if (required === undefined) return undefined;
  if (required.trim() === '*') return { ifPresent: true };
  const tags = tagsOf(required, 'If-Match');
  if (tags.length > 1) throw invalidRequest('If-Match must be * or a single ETag for a write');
  const ifVersion = Number(/^"([1-9]\d{0,15})"$/.exec(tags[0]!)?.[1]);
  if (!Number.isSafeInteger(ifVersion)) throw conditionFailed();
  return { ifVersion };
}

function matches(header: string, version: number | undefined, name: string): boolean {
  if (header.trim() === '*') return version !== undefined;
  return tagsOf(header, name).some((tag) => version !== undefined && tag === tagOf(version));
}

function tagsOf(header: string, name: string): string[] {
  if (!TAG_LIST.test(header)) throw invalidRequest(`${name} must be * or quoted ETags, such as "7"`);
  return header.match(/"[^"]*"/g) ?? [];
}
