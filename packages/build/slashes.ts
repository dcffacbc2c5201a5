/** Paths as the text of a bundle and its imports have them. */
import { sep } from 'node:path';

/** `path` with `/` between its parts, also on Windows. */
export function withSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}
