/**
 * `changeset version`, and what it cannot see. The programs bundle packages that are only their development dependencies, and
 * `hightower-kv` bundles all of them without being a member of the workspace: each needs a release when its contents have one.
 *
 *     npx -y pnpm@12 version-packages
 */

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { listVersions, sectionsOf } from './changelog.ts';
import { readManifest } from '../packages/build/manifest.ts';
import { root, runCommand, runScript } from '../packages/repo-tests/runner/run-command.ts';
import { type Manifest, read, workspacePackages } from '../packages/repo-tests/tidy/repository.ts';

const BUMPS = ['major', 'minor', 'patch'] as const;
type Bump = (typeof BUMPS)[number];

/** The sources that name the version of their package. */
const VERSION_FILES = {
  open: 'src/version.ts',
  server: 'src/serve/package-version.ts',
  store: 'src/base/version.ts',
};

interface Release {
  readonly name: string;
  readonly type: Bump | 'none';
  readonly newVersion: string;
}

/** What `changeset status --output` writes. */
interface Plan {
  readonly releases: readonly Release[];
  readonly changesets: readonly {
    readonly summary: string;
    readonly releases: readonly Pick<Release, 'name' | 'type'>[];
  }[];
}

const manifests = new Map(workspacePackages().map(({ manifest }) => [manifest.name, manifest]));

await runScript(() => {
  const { releases, changesets } = readPlan();
  for (const manifest of manifests.values()) if (manifest.bin !== undefined) addChangeset(manifest, releases);
  const all = readPlan().releases;
  runCommand('changeset', ['version'], { show: true });
  if (all.length > 0) versionWholePackage({ releases: all, changesets });
  for (const [folder, path] of Object.entries(VERSION_FILES)) {
    const { version } = readManifest(join(root, 'packages', folder));
    replaceIn(`packages/${folder}/${path}`, /(?<=VERSION = ')[^']+/, version);
  }
  // The image is built from the whole package, and reports its version.
  const { version: ofImage } = readManifest(root);
  replaceIn('k8s/kustomization.yaml', /(?<=name: htkv-server\n +newTag: ).+/, ofImage);
});

function readPlan(): Plan {
  const path = join(root, '.changeset/plan.json');
  try {
    runCommand('changeset', ['status', '--output', path]);
    const { releases, changesets } = JSON.parse(readFileSync(path, 'utf8')) as Plan;
    return { releases: releases.filter(({ type }) => type !== 'none'), changesets };
  } finally {
    rmSync(path, { force: true });
  }
}

/** Gives a program at least a patch release if a package in its bundle has a release. */
function addChangeset(program: Manifest, releases: readonly Release[]): void {
  const bundled = new Set(Object.keys(program.devDependencies ?? {}));
  // The loop also visits the names that it adds.
  for (const name of bundled) {
    for (const dependency of Object.keys(manifests.get(name)?.dependencies ?? {})) bundled.add(dependency);
  }
  const changed = releases.filter(({ name }) => bundled.has(name));
  if (changed.length === 0) return;
  writeFileSync(
    join(root, `.changeset/bundle-of-${program.name}.md`),
    `---\n'${program.name}': patch\n---\n\nContains ${listVersions(changed)}.\n`,
  );
}

/** `hightower-kv` gets the largest bump of any package, and all notes in its changelog. */
function versionWholePackage({ releases, changesets }: Plan): void {
  const version = raise(readManifest(root).version, largestBump(releases));
  replaceIn('package.json', /(?<="version": ")[^"]+/, version);
  const notes = changesets
    .filter((changeset) => changeset.releases.length > 0)
    .map((changeset) => ({
      summary: changeset.summary,
      isFeature: largestBump(changeset.releases) !== 'patch',
    }));
  const entry = [`## ${version}`, ...sectionsOf(notes), `Contains ${listVersions(releases)}.`].join('\n\n');
  replaceIn('CHANGELOG.md', /^(?=## )/m, `${entry}\n\n`);
}

function largestBump(releases: readonly Pick<Release, 'type'>[]): Bump {
  return BUMPS.find((bump) => releases.some(({ type }) => type === bump)) ?? 'patch';
}

function raise(version: string, bump: Bump): string {
  const [major = 0, minor = 0, patch = 0] = version.split('.').map(Number);
  if (bump === 'major') return `${major + 1}.0.0`;
  return bump === 'minor' ? `${major}.${minor + 1}.0` : `${major}.${minor}.${patch + 1}`;
}

function replaceIn(path: string, pattern: RegExp, replacement: string): void {
  const text = read(path);
  if (!pattern.test(text)) throw new Error(`expected ${pattern.source} in ${path}`);
  writeFileSync(
    join(root, path),
    text.replace(pattern, () => replacement),
  );
}
