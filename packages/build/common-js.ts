/**
 * Makes the CommonJS side of a package, for tools that know `require` and cannot load a module by it, such as Jest. Node
 * itself takes the modules for `import` and `require` alike, so that a process has each package once.
 *
 * ESM-only dependencies are bundled, since these tools could not load them either. The types are those of the
 * modules, under names that tell TypeScript that `require` gets them.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { createRequire, findPackageJSON, isBuiltin } from 'node:module';
import { dirname, isAbsolute, join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { rolldown } from 'rolldown';

import { licenceComment } from './licences.ts';
import { filesInside } from './files-inside.ts';
import { withSlashes } from './slashes.ts';

/** `entries` are sources by the name of what is made of them in `dist`; `head` is run before anything else. */
export async function writeCommonJs(
  directory: string,
  entries: Readonly<Record<string, string>>,
  head: string,
): Promise<void> {
  const bundle = await rolldown({
    input: entries,
    platform: 'node',
    plugins: [filesInside()],
    external: (id, importer) => isBuiltin(id) || (importer !== undefined && isRequired(id, importer)),
    onLog: (level, log) => {
      if (level === 'warn') throw new Error(log.message);
    },
  });
  const dist = join(directory, 'dist');
  await bundle.write({
    dir: dist,
    format: 'cjs',
    // A default export is the member `default`, beside the others.
    exports: 'named',
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name]-[hash].cjs',
    banner: ({ isEntry, moduleIds }) => `${licenceComment(moduleIds)}'use strict';\n${isEntry ? head : ''}`,
    // Whitespace is removed, since everyone installs this bundle and few read it. Names stay, so that stack
    // traces can be read.
    minify: { mangle: false, compress: false, codegen: { removeWhitespace: true } },
  });
  await bundle.close();
  const written = new Set<string>();
  for (const name of Object.keys(entries)) writeTypes(join(dist, `${name}.d.ts`), written);
}

/** Whether `id` stays external: a direct dependency of our packages that `require` resolves to CommonJS. */
function isRequired(id: string, importer: string): boolean {
  if (id.startsWith('@htkv/') || id.startsWith('#')) return true;
  if (id.startsWith('.') || isAbsolute(id) || withSlashes(importer).includes('/node_modules/')) return false;
  const path = createRequire(importer).resolve(id);
  if (!path.endsWith('.js')) return path.endsWith('.cjs');
  const manifest = JSON.parse(readFileSync(findPackageJSON(pathToFileURL(path))!, 'utf8')) as {
    type?: string;
  };
  return manifest.type !== 'module';
}

/** Writes the `.d.cts` twin of a declaration file, and of all that it imports. */
function writeTypes(path: string, written: Set<string>): void {
  if (written.has(path)) return;
  written.add(path);
  const types = readFileSync(path, 'utf8').replaceAll(
    /((?:from |import\()(["'])\.[^"']+)\.[jt]s\2/g,
    (_, specifier: string, quote: string) => {
      writeTypes(join(dirname(path), `${specifier.replace(/^.*["']/, '')}.d.ts`), written);
      return `${specifier}.cjs${quote}`;
    },
  );
  writeFileSync(path.replace(/\.ts$/, '.cts'), types);
}
