/**
 * Puts files that a source names by a URL into what is published of it, as a string in the place of the URL, because no bundler
 * carries such files along. A source runs as it is, and reads them:
 *
 *     new URL('./x-worker.ts', import.meta.url)              a thread: a script with everything inside, which takes what is
 *                                                            Node's own from the process, and runs as CommonJS and as a module
 *     new URL('./page/x-page.ts', import.meta.url)           the program of a page: the same for a browser
 *     new URL('./page/x.css', import.meta.url)               a text
 *     new URL(import.meta.resolve('package/file.min.js'))    a text of a package
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

import { rolldown, type Plugin } from 'rolldown';

import { licenceComment } from './licences.ts';

const OWN_FILE = /new URL\('(\.\/[\w/-]+(?:-worker\.ts|-page\.ts|\.css))', import\.meta\.url\)/g;
const PACKAGE_FILE = /new URL\(import\.meta\.resolve\('([^']+)'\)\)/g;

/** `alias` gives the paths of packages that are not installed. The paths of all embedded modules are added to `embedded`. */
export function filesInside(alias: Readonly<Record<string, string>> = {}, embedded: string[] = []): Plugin {
  return {
    name: 'files-inside',
    async transform(code, id) {
      const texts = new Map<string, string>();
      for (const [expression, file = ''] of code.matchAll(OWN_FILE)) {
        texts.set(expression, await textOf(join(dirname(id), file), alias, embedded));
      }
      for (const [expression, file = ''] of code.matchAll(PACKAGE_FILE)) {
        const path = createRequire(id).resolve(file);
        embedded.push(path);
        texts.set(expression, licenceComment([path]) + readFileSync(path, 'utf8'));
      }
      if (texts.size === 0) return undefined;
      const whole = [...texts].reduce(
        (text, [expression, file]) => text.replace(expression, () => JSON.stringify(file)),
        code,
      );
      return { code: whole, map: null };
    },
  };
}

async function textOf(
  path: string,
  alias: Readonly<Record<string, string>>,
  embedded: string[],
): Promise<string> {
  if (path.endsWith('.css')) return readFileSync(path, 'utf8');
  const isPage = path.endsWith('-page.ts');
  const bundle = await rolldown({
    input: path,
    platform: isPage ? 'browser' : 'node',
    resolve: { alias },
    onLog: (level, log) => {
      if (level === 'warn') throw new Error(log.message);
    },
  });
  const { output } = await bundle.generate({
    format: 'iife',
    strict: true,
    globals: (name) => `process.getBuiltinModule(${JSON.stringify(name)})`,
    // Names stay, so that stack traces can be read.
    minify: { mangle: false, compress: false, codegen: { removeWhitespace: true } },
  });
  await bundle.close();
  const [{ code, moduleIds }] = output;
  embedded.push(...moduleIds);
  return licenceComment(moduleIds) + code;
}
