/**
 * Packs every package that is published, as it was built, the way it would go to the registry: `pnpm pack` is what turns
 * the exports of the sources into those of `dist` and `workspace:` ranges into versions. `check.ts` runs this once, after the
 * build, and the gates read the result.
 */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { root, runCommand, runScript } from '../packages/repo-tests/runner/run-command.ts';
import { type Manifest, workspacePackages } from '../packages/repo-tests/tidy/repository.ts';

export interface PackedPackage {
  readonly directory: string;
  /** The manifest as it stands in the workspace, not as it is published. */
  readonly manifest: Manifest;
  /** Path of the tarball. */
  readonly tarball: string;
  /** Size of the tarball in bytes. */
  readonly bytes: number;
  /** What is inside, such as `dist/index.js`. */
  readonly files: readonly string[];
}

const FOLDER = join(root, 'node_modules/.cache/tarballs');
const LIST = join(FOLDER, 'packed.json');

if (import.meta.main) {
  await runScript(() => {
    rmSync(FOLDER, { recursive: true, force: true });
    mkdirSync(FOLDER, { recursive: true });
    writeFileSync(LIST, JSON.stringify(packPackages(FOLDER)));
  });
}

/** What the last run of this script has packed, in the order of the workspace. */
export function packedPackages(): PackedPackage[] {
  return JSON.parse(readFileSync(LIST, 'utf8')) as PackedPackage[];
}

function packPackages(target: string): PackedPackage[] {
  return publishedPackages().map(({ directory, manifest }) => {
    // By the names of the packages, `@htkv/server` and `htkv-server` would be one file.
    const file = join(target, `${directory.replace('/', '-')}.tgz`);
    const options = ['--dir', directory, 'pack', '--json', '--out', file];
    const output = runCommand('pnpm', options);
    const { filename, size, files } = JSON.parse(output) as {
      filename: string;
      size: number;
      files: { path: string }[];
    };
    return { directory, manifest, tarball: filename, bytes: size, files: files.map(({ path }) => path) };
  });
}

function publishedPackages(): { directory: string; manifest: Manifest }[] {
  return workspacePackages().filter(({ manifest }) => manifest.private !== true);
}
