/**
 * Installs the packed packages with plain npm in an empty project, with the versions of outside libraries that the tests ran on.
 * That each package also installs alone is shown by `rehearse-release.ts`.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { NodeRuntime } from './node-runtimes.ts';
import { packDependencies } from './pack-dependencies.ts';
import { type PackedPackage, packedPackages } from './pack-packages.ts';
import { runCommand } from '../packages/repo-tests/runner/run-command.ts';

export interface Tarballs {
  readonly packed: readonly PackedPackage[];
  /** Of those, and of the outside libraries. */
  readonly paths: readonly string[];
}

/** Adds the outside libraries to the packed packages, in a new folder `tarballs` in `folder`. */
export function packAll(folder: string): Tarballs {
  const target = join(folder, 'tarballs');
  mkdirSync(target);
  const packed = packedPackages();
  return { packed, paths: [...packed.map(({ tarball }) => tarball), ...packDependencies(target)] };
}

/** Makes the empty project `project` and installs there; returns its path. */
export function installPacked(
  { paths }: Tarballs,
  project: string,
  { environment }: Pick<NodeRuntime, 'environment'>,
): string {
  mkdirSync(project);
  writeFileSync(
    join(project, 'package.json'),
    JSON.stringify({ name: 'smoke', private: true, type: 'module' }),
  );
  // A dependency that is needed in two versions is packed in one; the other comes from the registry.
  const options = ['install', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error'];
  runCommand('npm', [...options, ...paths], { directory: project, environment });
  return project;
}
