/** Names of snapshot files that are made from a pattern: `{ns}` is the name of the namespace, `{ts}` the time. */
import { createHash } from 'node:crypto';

import { NAME_CHARACTERS_MAX } from './snapshot-files.ts';

/**
 * The file name for a namespace at a time. Characters that a file name may not have become `=` and two hex
 * digits for each byte.
 */
export function fileNameOf(pattern: string, namespace: string, now: number): string {
  return withNamespace(pattern, namespace).replaceAll('{ts}', () => timeName(now));
}

/** Whether a file was made from a pattern. */
export function matcherOf(pattern: string, namespace: string): (name: string) => boolean {
  const parts = withNamespace(pattern, namespace).split('{ts}');
  const escaped = parts.map((part) => part.replaceAll(SYNTAX, String.raw`\$&`));
  const matching = new RegExp(`^${escaped.join(TIME)}$`, 'u');
  return (name) => matching.test(name);
}

/**
 * Substitutes `{ns}`. A name that makes the file name too long is truncated and followed by `==`, which no
 * plain name has, and its hash.
 */
function withNamespace(pattern: string, namespace: string): string {
  const plain = plainName(namespace);
  const whole = pattern.replaceAll('{ns}', () => plain);
  if (whole.replaceAll('{ts}', timeName(0)).length <= NAME_CHARACTERS_MAX) return whole;
  const hash = createHash('sha256').update(namespace).digest('hex').slice(0, HASH_DIGITS);
  const start = plain.slice(0, KEPT_CHARACTERS).replace(/=[\da-f]?$/, '');
  return pattern.replaceAll('{ns}', () => `${start}==${hash}`);
}

const KEPT_CHARACTERS = 30;
const HASH_DIGITS = 32;

/** The characters to escape in a regular expression. The flag `u` forbids a backslash before any other. */
const SYNTAX = /[$()*+.?[\\\]^{|}]/g;

const TIME = String.raw`\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d-\d{3}Z`;

/** The time as text that sorts chronologically, without the colons that Windows refuses. */
function timeName(now: number): string {
  return new Date(now).toISOString().replaceAll(/[:.]/g, '-');
}

function plainName(namespace: string): string {
  const encoded = (text: string): string =>
    Array.from(new TextEncoder().encode(text), (byte) => `=${byte.toString(16).padStart(2, '0')}`).join('');
  return namespace.replaceAll(/[^A-Za-z0-9_.-]|^[.-]/gu, encoded);
}
