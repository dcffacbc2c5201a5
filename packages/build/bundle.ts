/**
 * Makes what is published of a package: in its `dist` one file for each entry point, instead of one for each source, because
 * finding and linking a module takes Node about a millisecond, at every start and in every thread. What is in one file is also
 * compiled better. Packages stay apart: each imports the others by their names. A binary has the packages of this workspace
 * inside; what comes from outside stays a dependency, with its own licence and its own updates.
 *
 *     node ../build/bundle.ts     in the folder of the package, after `tsc -b`; `npx -y pnpm@12 build` does both for all
 */
import { existsSync, globSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { isAbsolute, join } from 'node:path';
import { cwd } from 'node:process';

import { rolldown, type RolldownOutput } from 'rolldown';

import { readManifest } from './manifest.ts';
import { writeCommonJs } from './common-js.ts';
import { filesInside } from './files-inside.ts';
import { lateNames, nodeCheck } from './node-check.ts';
import { withSlashes } from './slashes.ts';

const directory = cwd();
const dist = join(directory, 'dist');
const manifest = readManifest(directory);
const isBinary = manifest.bin !== undefined;

const entries = publishedEntries();
const check = nodeCheck(manifest, isBinary);

const bundle = await rolldown({
  input: entries,
  platform: 'node',
  plugins: [filesInside(), lateNames],
  external: (id) => !(id.startsWith('.') || isAbsolute(id) || (isBinary && id.startsWith('@htkv/'))),
  onLog: (level, log) => {
    if (level === 'warn') throw new Error(log.message);
  },
});
// Remove the chunks of an earlier bundle: they have other names, and would be published with the new ones.
for (const name of globSync('**/*.{js,map,cjs,d.cts}', { cwd: dist })) rmSync(join(dist, name));
removeTypesWithoutSource();
requireDeclared(
  await bundle.write({
    dir: dist,
    entryFileNames: '[name].js',
    chunkFileNames: '[name]-[hash].js',
    // A chunk runs before the entry point that imports it.
    banner: check,
    // The types have the documentation. Names and layout stay, so that a stack trace can be followed without a source map.
    comments: { legal: true, annotation: true, jsdoc: false },
    // Binaries lose their whitespace, which Node would read at every command. Names stay, so that stack
    // traces can be read.
    minify: isBinary && { mangle: false, compress: false, codegen: { removeWhitespace: true } },
  }),
);
await bundle.close();
if (!isBinary) {
  await writeCommonJs(directory, entries, check);
  leaveOutUnreachedTypes();
}

/** The sources of what others import or run, by the names that they have in `dist`, without their ending. */
function publishedEntries(): Record<string, string> {
  const byCondition = Object.values(manifest.imports ?? {}).flatMap((each) => Object.values(each));
  const exported = [...Object.values(manifest.exports ?? {}), ...byCondition].map((each) => each.default);
  return Object.fromEntries(
    [...exported, ...Object.values(manifest.bin ?? {})].map((source) => [
      source.replace(/^\.\/src\/(.+)\.ts$/, '$1'),
      join(directory, source),
    ]),
  );
}

/** `tsc -b` never deletes: the types of a source that is gone would still be published. */
function removeTypesWithoutSource(): void {
  for (const name of globSync('**/*.d.ts', { cwd: dist })) {
    const source = join(directory, 'src', name.replace(/\.d\.ts$/, '.ts'));
    if (!existsSync(source)) rmSync(join(dist, name));
  }
}

/**
 * Types that no entry point reaches, and that so have no CommonJS twin, are not published. They stay in `dist`, since `tsc -b`
 * would not write them again.
 */
function leaveOutUnreachedTypes(): void {
  const unreached = globSync('**/*.d.ts', { cwd: dist })
    .filter((name) => !existsSync(join(dist, name.replace(/\.ts$/, '.cts'))))
    .map((name) => `/${withSlashes(name)}`);
  writeFileSync(join(dist, '.npmignore'), unreached.map((path) => `${path}\n`).join(''));
}

/**
 * Checks that the manifest declares the bundle's external imports. A library may declare more, for its types.
 */
function requireDeclared({ output }: RolldownOutput): void {
  const inside = new Set(output.map(({ fileName }) => fileName));
  const imported = output
    .flatMap((file) => (file.type === 'chunk' ? [...file.imports, ...file.dynamicImports] : []))
    .filter((id) => !inside.has(id) && !isBuiltin(id) && manifest.imports?.[id] === undefined)
    .map((id) => /^(?:@[^/]+\/)?[^/]+/.exec(id)![0]);
  const declared = Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }).toSorted();
  const found = [...new Set(imported)].toSorted();
  const isRight = isBinary ? found.join() === declared.join() : found.every((id) => declared.includes(id));
  if (isRight) return;
  throw new Error(
    `expected the dependencies ${found.join(', ')} in the manifest of ${manifest.name}, got ${declared.join(', ')}`,
  );
}
