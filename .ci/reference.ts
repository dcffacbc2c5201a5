/**
 * Makes the API reference from the declarations and their comments: every export of the packages that programs use, in `dist/reference/index.html`.
 * Fails if a link in a comment leads nowhere.
 */
import { join } from 'node:path';

import { packageFolders, readManifest } from '../packages/build/manifest.ts';
import { installTools } from './install-tools.ts';
import { root, runCommand, runScript } from '../packages/repo-tests/runner/run-command.ts';

/** Packages of which others are made, and no program. */
const INNER = new Set(['cli', 'storage']);

await runScript(() => {
  const typedoc = join(installTools('reference'), 'node_modules/typedoc/bin/typedoc');
  const options = {
    name: 'Hightower KV',
    tsconfig: 'tsconfig.tests.json',
    out: 'dist/reference',
    readme: 'none',
    // What adapters inherit from other libraries is described there.
    excludeExternals: 'true',
    treatWarningsAsErrors: 'true',
    // The gate `types` does that, with the compiler of this repository.
    skipErrorChecking: 'true',
    // Types that only appear within others are explained there.
    'validation.notExported': 'false',
  };
  const words = Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]);
  runCommand(process.execPath, [typedoc, ...words, ...entryPoints()], { show: true });
});

/** The sources that the packages export. */
function entryPoints(): string[] {
  const names = packageFolders(join(root, 'packages')).filter((name) => !INNER.has(name));
  return names.flatMap((name) => {
    const { exports = {} } = readManifest(join(root, 'packages', name));
    const entries = Object.entries(exports).filter(([key]) => key !== './internal');
    return entries.map(([, source]) => join('packages', name, source.default));
  });
}
