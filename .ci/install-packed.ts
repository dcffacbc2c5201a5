/**
 * Installs the packed packages with plain npm in an empty project. Nothing is downloaded: the store is installed from its own
 * tarballs alone, which shows that it takes nothing from outside, and everything else with those of what it takes.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { NodeRuntime } from './node-runtimes.ts';
import { packDependencies } from './pack-dependencies.ts';
import { type PackedPackage, packPackages } from './pack-packages.ts';
import { runCommand } from '../packages/repo-tests/runner/run-command.ts';

export interface Tarballs {
  readonly packed: readonly PackedPackage[];
  /** In the order in which they are installed. */
  readonly groups: readonly (readonly string[])[];
}

/** What takes something from outside, or stands on what does. */
const others = new Set([
  '@htkv/adapters',
  '@htkv/auth',
  '@htkv/cli',
  '@htkv/crypto',
  '@htkv/documents',
  '@htkv/server',
  'htkv-server',
  'htkvctl',
]);

/** Packs everything into a new folder `tarballs` in `folder`. */
export function packAll(folder: string): Tarballs {
  const target = join(folder, 'tarballs');
  mkdirSync(target);
  const packed = packPackages(target);
  const pathsOf = (each: readonly PackedPackage[]): string[] => each.map(({ tarball }) => tarball);
  const ofStore = packed.filter(({ manifest }) => !others.has(manifest.name));
  const ofOthers = packed.filter(({ manifest }) => others.has(manifest.name));
  return { packed, groups: [pathsOf(ofStore), [...pathsOf(ofOthers), ...packDependencies(target)]] };
}

/** Makes the empty project `project` and installs there; returns its path. */
export function installPacked(
  { groups }: Tarballs,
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
  for (const group of groups) {
    runCommand('npm', [...options, ...group], { directory: project, environment });
  }
  return project;
}
