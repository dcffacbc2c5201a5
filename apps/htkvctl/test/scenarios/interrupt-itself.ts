/**
 * Loaded before the binary: sends it SIGINT in the first turn of its event loop in which a file has appeared or grown. A signal
 * from another process could come when the command has ended. The query of its URL names the `directory`, and a `pattern` for
 * the paths in it.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';

const query = new URL(import.meta.url).searchParams;
const directory = query.get('directory')!;
const pattern = new RegExp(query.get('pattern')!);

function filesWithSizes(): string[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((path) => pattern.test(path))
    .map((path) => `${path} ${statSync(join(directory, path), { throwIfNoEntry: false })?.size}`);
}

if (isMainThread) {
  const before = new Set(filesWithSizes());
  const look = (): void => {
    if (filesWithSizes().every((file) => before.has(file))) setImmediate(look).unref();
    else process.kill(process.pid, 'SIGINT');
  };
  look();
}
