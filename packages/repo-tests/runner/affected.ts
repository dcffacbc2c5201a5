/**
 * Finds the packages whose tests a change can affect. The change is all that differs from the commit in `HTKV_BASE`. Without that
 * variable, or if git does not know the commit, everything is affected.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, globSync } from 'node:fs';
import { join } from 'node:path';

import { readManifest } from '../../build/manifest.ts';
import { root } from './run-command.ts';

/** No test of a package runs these, although some read pages. */
const NOT_CODE =
  /\.md$|^(?:llms\.txt|\.ci\/base)$|^(?:benchmarks|\.github|packages\/repo-tests\/(?:planted|surface|tidy))\//;

/** The folders of all packages and apps, such as `packages/state`. */
const FOLDERS = new Map(
  globSync('{packages,apps}/*/package.json', { cwd: root })
    .map((path) => path.replaceAll('\\', '/').replace('/package.json', ''))
    .filter((folder) => folder !== 'packages/build')
    .map((folder) => [readManifest(join(root, folder)).name, folder]),
);

/** Undefined if they are not known. */
export function changedFiles(base: string | undefined = process.env['HTKV_BASE']): string[] | undefined {
  if (base === undefined || base === '') return undefined;
  const lists = [
    ['diff', '--name-only', '--no-renames', '-z', base, '--'],
    ['ls-files', '--others', '--exclude-standard', '-z'],
  ].map((words) => spawnSync('git', words, { cwd: root, encoding: 'utf8' }));
  if (lists.some(({ status }) => status !== 0)) return undefined;
  return lists.flatMap(({ stdout }) => stdout.split('\0').filter((path) => path !== ''));
}

/** Whether the `changed` files can affect the tests in `folder`. A file outside all packages, such as the lockfile, affects every test. */
export function isAffected(folder: string, changed: readonly string[] | undefined): boolean {
  if (changed === undefined) return true;
  const used = foldersUsedBy(folder);
  return changed.some((path) => {
    if (NOT_CODE.test(path)) return false;
    const owner = folderOf(path);
    if (owner === folder || ![...FOLDERS.values()].includes(owner)) return true;
    return used.has(owner) && !path.startsWith(`${owner}/test/`);
  });
}

export function folderOf(path: string): string {
  return path.split('/', 2).join('/');
}

function foldersUsedBy(folder: string): Set<string> {
  const names = new Set(
    [folder, `${folder}/test`]
      .filter((each) => existsSync(join(root, each, 'package.json')))
      .map((each) => readManifest(join(root, each)))
      .flatMap(({ dependencies, devDependencies }) => Object.keys({ ...dependencies, ...devDependencies })),
  );
  const used = new Set<string>();
  // The loop also visits the names that it adds.
  for (const name of names) {
    const other = FOLDERS.get(name);
    if (other === undefined) continue;
    used.add(other);
    const { dependencies, devDependencies, bin } = readManifest(join(root, other));
    // A program bundles its development dependencies.
    for (const each of Object.keys({ ...dependencies, ...(bin && devDependencies) })) names.add(each);
  }
  return used;
}
