/** A copy of the repository for a gate that installs from it or changes it. */

import { cpSync } from 'node:fs';
import { join } from 'node:path';

import { root, runCommand } from '../packages/repo-tests/runner/run-command.ts';
import { listFiles } from '../packages/repo-tests/tidy/repository.ts';

/** Makes `directory` a git repository, without a remote, of the sources as they are now, committed or not. */
export function copySources(directory: string): string {
  for (const path of listFiles()) cpSync(join(root, path), join(directory, path));
  const git = (...words: string[]): string => runCommand('git', words, { directory });
  git('init', '--quiet', '--initial-branch=main');
  git('config', 'user.name', 'gate');
  git('config', 'user.email', 'gate@localhost');
  git('add', '--all');
  git('commit', '--quiet', '--message', 'Sources');
  return directory;
}
