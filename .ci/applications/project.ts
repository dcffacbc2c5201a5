/** A temporary project with the packed packages and the tools. Each application is a directory in it. */
import { cpSync, mkdirSync, mkdtempSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { readmeModule } from './readme-module.ts';
import { copySources } from '../copy-sources.ts';
import { installPacked, packAll } from '../install-packed.ts';
import { nodeRuntimes } from '../node-runtimes.ts';
import { packRoot } from '../pack-root.ts';
import { root, runCommand } from '../../packages/repo-tests/runner/run-command.ts';

export const ENVIRONMENT: NodeJS.ProcessEnv = { ...process.env, NEXT_TELEMETRY_DISABLED: '1', NO_COLOR: '1' };

/** Creates the project in `folder` and returns its path. */
export function createProject(folder: string): string {
  const { packed, paths } = packAll(folder);
  const tarballs = { packed, paths: [...paths, packRoot(copySources(join(folder, 'source')), folder)] };
  const installed = installPacked(tarballs, join(folder, 'installed'), nodeRuntimes()[0]!);
  // Bundlers resolve both their plugins and the packages from the application's directory.
  const project = join(folder, 'project');
  mkdirSync(project);
  for (const file of ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml']) {
    cpSync(join(root, '.ci/tools/bundlers', file), join(project, file));
  }
  runCommand('pnpm', ['install', '--frozen-lockfile', '--prefer-offline'], { directory: project });
  const options = { recursive: true, force: false, verbatimSymlinks: true };
  cpSync(join(installed, 'node_modules'), join(project, 'node_modules'), options);
  // Tailwind scans every file that git does not ignore. The data directory is deliberately not listed.
  runCommand('git', ['init', '--quiet'], { directory: project });
  writeFileSync(join(project, '.gitignore'), 'node_modules\n.next\n.svelte-kit\nbuild\n');
  return project;
}

/** Copies a fixture and the modules that all fixtures share into the project. Returns the new directory. */
export function addApplication(project: string, name: string): string {
  const directory = join(project, name);
  for (const fixture of ['shared', name]) {
    cpSync(join(import.meta.dirname, 'fixtures', fixture), directory, { recursive: true });
  }
  writeFileSync(join(directory, 'package.json'), JSON.stringify({ private: true, type: 'module' }));
  writeFileSync(join(directory, 'readme.js'), readmeModule());
  return directory;
}

/** Runs Node in `directory` and returns its output. Throws if it fails. */
export function runNode(directory: string, ...options: string[]): string {
  return runCommand(process.execPath, options, { directory, environment: ENVIRONMENT }).trim();
}

/** Moves an application's build output out of the project, where it cannot reach `node_modules`. Returns its new path. */
export function deploy(directory: string, output: string): string {
  const target = join(mkdtempSync(join(directory, '../../deployed-')), 'app');
  renameSync(join(directory, output), target);
  return target;
}
