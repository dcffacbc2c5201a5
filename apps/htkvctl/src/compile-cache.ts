/** Keeps the compiled code of one run for the next, which then starts sooner. */
import { lstatSync, mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const ACCESS_OF_OTHERS = 0o077;

/** Node runs what it finds in the cache. In its default directory, another user could have put code there. */
export function enableCompileCache(): void {
  const user = process.getuid?.();
  const directory = join(tmpdir(), `htkvctl-cache-${user ?? 'user'}`);
  try {
    if (process.env['NODE_COMPILE_CACHE'] || process.env['NODE_DISABLE_COMPILE_CACHE']) return;
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const found = lstatSync(directory);
    const isPrivate = user === undefined || (found.uid === user && (found.mode & ACCESS_OF_OTHERS) === 0);
    if (isPrivate && found.isDirectory())
      process.getBuiltinModule('node:module').enableCompileCache(directory);
  } catch {
    // A read-only file system, or a runtime without the cache.
  }
}
