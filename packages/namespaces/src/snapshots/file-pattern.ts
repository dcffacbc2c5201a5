/** Names of snapshot files that are made from a pattern: `{ns}` is the name of the namespace, `{ts}` the time. */

/** Characters that a file name may not have become `=` and the two digits of each byte. */
export function fileNameOf(pattern: string, namespace: string, now: number): string {
  return pattern.replaceAll('{ns}', () => plainName(namespace)).replaceAll('{ts}', () => timeName(now));
}

/** Whether a file was made from a pattern. */
export function matcherOf(pattern: string, namespace: string): (name: string) => boolean {
  const parts = pattern.replaceAll('{ns}', () => plainName(namespace)).split('{ts}');
  const escaped = parts.map((part) => part.replaceAll(SYNTAX, String.raw`\$&`));
  const matching = new RegExp(`^${escaped.join(TIME)}$`, 'u');
  return (name) => matching.test(name);
}

/** The flag `u` forbids a backslash before any other character. */
const SYNTAX = /[$()*+.?[\\\]^{|}]/g;

const TIME = String.raw`\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d-\d{3}Z`;

/** In the order of time, and without the colons that Windows refuses. */
function timeName(now: number): string {
  return new Date(now).toISOString().replaceAll(/[:.]/g, '-');
}

function plainName(namespace: string): string {
  const encoded = (text: string): string =>
    Array.from(new TextEncoder().encode(text), (byte) => `=${byte.toString(16).padStart(2, '0')}`).join('');
  return namespace.replaceAll(/[^A-Za-z0-9_.-]|^[.-]/gu, encoded);
}
