/** A clone of the repository for Node under Wine. Wine has no junctions, so pnpm installs on Linux: flat, and for Windows. */
import { cpSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';

import { packageFolders, readManifest } from '../packages/build/manifest.ts';
import { root, runCommand } from '../packages/repo-tests/runner/run-command.ts';

/** Clones `source` as Git for Windows does. As after `npm install`, the packages of the workspace do not find each other. */
export function cloneForWindows(source: string, clone: string): void {
  runCommand('git', ['clone', '--quiet', '--config', 'core.autocrlf=true', source, clone]);
  const forWindows = ['--config.node-linker=hoisted', '--os=win32', '--cpu=x64', '--ignore-scripts'];
  runCommand('pnpm', ['install', '--frozen-lockfile', '--prefer-offline', ...forWindows], {
    directory: clone,
  });
  const links = globSync('{.,*,{apps,packages}/*,packages/*/{development,test}}/node_modules/@htkv', {
    cwd: clone,
  });
  for (const path of links) rmSync(join(clone, path), { recursive: true });
}

/**
 * Adds the build of this checkout, and lets the packages find each other, by packages that only export them again. Wine shows a
 * link as a plain folder, so Node would load a package once for each link, and refuse its TypeScript as part of `node_modules`.
 */
export function linkWorkspace(clone: string): void {
  for (const dist of globSync('{apps,packages}/*/dist', { cwd: root }))
    cpSync(join(root, dist), join(clone, dist), {
      recursive: true,
      filter: (path) => !/\.d\.c?ts$/.test(path),
    });
  const packages = join(clone, 'packages');
  for (const folder of [...packageFolders(packages), 'repo-tests/development']) {
    const { name, exports = {} } = readManifest(join(packages, folder));
    const stub = join(clone, 'node_modules', name);
    const stubs = Object.entries(exports).map(([key, targets]) => {
      const byCondition = Object.entries<string>(
        typeof targets === 'string' ? { default: targets } : { ...targets },
      );
      const files = byCondition.map(([condition, target]) => {
        writeReexport(join(stub, key, `${condition}.js`), join(packages, folder, target));
        return [condition, `${key}/${condition}.js`] as const;
      });
      return [key, Object.fromEntries(files)] as const;
    });
    writeFileSync(
      join(stub, 'package.json'),
      JSON.stringify({ name, type: 'module', exports: Object.fromEntries(stubs) }),
    );
  }
}

function writeReexport(file: string, module: string): void {
  const from = `from '${relative(dirname(file), module)}';\n`;
  const hasDefault = /^export \{[^}]*\bdefault\b/m.test(readFileSync(module, 'utf8'));
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `export * ${from}${hasDefault ? `export { default } ${from}` : ''}`);
}
