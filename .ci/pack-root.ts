/** Packs `hightower-kv`, the package at the root of the repository. */
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { root, runCommand } from '../packages/repo-tests/runner/run-command.ts';

/** Packs `source`, a copy of the repository, with the tools installed here. Returns the path of the tarball in `folder`. */
export function packRoot(source: string, folder: string): string {
  symlinkSync(join(root, 'node_modules'), join(source, 'node_modules'), 'junction');
  const output = runCommand('pnpm', ['pack', '--pack-destination', folder], { directory: source });
  return output.trim().split('\n').at(-1)!;
}
