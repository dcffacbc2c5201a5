/** One name for a directory, however it is spelled. It imports nothing of Node, so that the driver bundles for browsers. */

/**
 * The absolute path, without symbolic links as far as the path exists. In a runtime without a file system, it
 * is `path` itself.
 */
export function canonicalPath(path: string): string {
  const paths = globalThis.process?.getBuiltinModule?.('node:path');
  if (paths === undefined) return path;
  const absolute = paths.resolve(path);
  try {
    return globalThis.process.getBuiltinModule('node:fs').realpathSync(absolute);
  } catch {
    // The engine creates what is missing, and reports any other failure.
    const parent = paths.dirname(absolute);
    return parent === absolute ? absolute : paths.join(canonicalPath(parent), paths.basename(absolute));
  }
}
