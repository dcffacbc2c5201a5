/**
 * Proves that the manifest of the root describes the package that is made of the whole repository: it exports what the
 * packages export, and npm, which installs the dependencies of the root alone, gets what is needed to make it.
 */

import { isBuiltin } from 'node:module';
import { join } from 'node:path';

import { rolldown } from 'rolldown';
import { expect, test } from 'vitest';
import { isSource, listFiles, type Manifest, parseJson, read, workspacePackages } from './repository.ts';

const manifest = parseJson(read('package.json')) as Omit<Manifest, 'exports'> & {
  readonly exports: Readonly<Record<string, object>>;
};
const published = workspacePackages().filter((each) => each.manifest.private !== true);

test('`hightower-kv/x` is `@htkv/x`, and `hightower-kv` is `@htkv/open`', () => {
  const names = published
    .flatMap(({ manifest: { name, exports = {} } }) =>
      Object.keys(exports).map((key) => name.replace('@htkv', '.') + key.slice(1)),
    )
    .filter((name) => !name.endsWith('/internal'));
  const targets = ['./open', ...names.toSorted()].map((name) => {
    const target = `./dist/${name.slice(2)}/index`;
    return { 'module-sync': `${target}.js`, require: `${target}.cjs`, default: `${target}.js` };
  });
  expect(Object.keys(manifest.exports)).toEqual(['.', ...names.toSorted()]);
  expect(Object.values(manifest.exports)).toEqual(targets);
});

test('what a package imports by condition, the root imports by the same conditions', () => {
  const inDist = published.flatMap(({ manifest: { name: owner, publishConfig } }) =>
    Object.entries(publishConfig?.imports ?? {}).map(([name, targets]) => [
      name,
      Object.entries(targets).map(([when, path]) => [
        when,
        path.replace('dist', owner.replace('@htkv', 'dist')),
      ]),
    ]),
  );
  const own = Object.entries(manifest.imports ?? {}).map(([name, targets]) => [
    name,
    Object.entries(targets),
  ]);
  expect(own).toEqual(inDist);
});

test.for(['keyv', 'unstorage'])('the adapter for %s bundles for a browser', async (name) => {
  const ofNode: string[] = [];
  await using bundle = await rolldown({
    input: join(import.meta.dirname, `../../adapters/src/${name}/index.ts`),
    platform: 'browser',
    external: (id) => isBuiltin(id) && ofNode.push(id) > 0,
  });
  await bundle.generate();
  expect(ofNode).toEqual([]);
});

test('the root has what making the package takes, and everything else is in `packages/repo-tests/development`', () => {
  const fromOutside = published.flatMap(
    ({ directory, manifest: { dependencies, devDependencies, ...rest } }) =>
      Object.entries({ ...dependencies, ...devDependencies })
        .filter(([name, version]) => version === 'catalog:' && rest.peerDependencies?.[name] === undefined)
        .map(([name]) => name)
        // What only its tests import is not in there.
        .filter((name) => dependencies?.[name] !== undefined || isImported(directory, name)),
  );
  const needed = [...new Set([...fromOutside, 'rolldown'])].toSorted();
  expect(Object.keys(manifest.devDependencies ?? {})).toEqual(needed);
  const development = parseJson(read('packages/repo-tests/development/package.json')) as Manifest;
  const hoisted = /^publicHoistPattern:\n((?: {2}- .+\n)+)/m.exec(read('pnpm-workspace.yaml'))?.[1] ?? '';
  expect(Array.from(hoisted.matchAll(/- '?([^'\n]+)/g), ([, name]) => name)).toEqual(
    [development.name, ...Object.keys(development.devDependencies ?? {})].toSorted(),
  );
});

/** Whether a source in `directory` imports the package `name`. */
function isImported(directory: string, name: string): boolean {
  const sources = listFiles((path) => isSource(path) && path.startsWith(`${directory}/`));
  return sources.some((path) => read(path).includes(`from '${name}`));
}

test('what only some users need is left to them, in the same versions', () => {
  const own = new Set(published.map((each) => each.manifest.name));
  const peers = published.flatMap(({ manifest: { peerDependencies } }) =>
    Object.entries({ ...peerDependencies }).filter(([name]) => !own.has(name)),
  );
  expect(manifest.peerDependencies).toEqual(Object.fromEntries(peers));
  // With a range, npm refuses a project that has another version, even if it uses no adapter.
  expect(peers.filter(([, range]) => range !== '*')).toEqual([]);
  const { peerDependenciesMeta } = manifest;
  expect(peerDependenciesMeta).toEqual(Object.fromEntries(peers.map(([name]) => [name, { optional: true }])));
});
