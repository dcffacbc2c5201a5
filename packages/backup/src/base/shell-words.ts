/** Arguments for the commands that messages suggest. */

/** Quotes a path or URL if a shell would split or expand it. */
export function shellWord(text: string): string {
  if (process.platform === 'win32') return /^[\w./:\\~-]+$/.test(text) ? text : `"${text}"`;
  return /^[\w./:@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** An object store of the caller has no name that htkvctl understands. */
export function locationWord(location: unknown): string {
  return typeof location === 'string' || location instanceof URL ? shellWord(String(location)) : 'LOCATION';
}
