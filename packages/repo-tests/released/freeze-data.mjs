/** `freeze-data.mjs COMMIT` writes the missing sets of `COMMIT/stores` with the build of that commit, which HTKV_SRC names. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { backdate } from './lib/clock.mjs';
import { source } from './lib/source.mjs';

const [commit] = process.argv.slice(2);
const git = (...words) => execFileSync('git', words, { cwd: source, encoding: 'utf8' });
assert.ok(git('rev-parse', 'HEAD').startsWith(commit) && git('diff', 'HEAD', '--name-only') === '', `HTKV_SRC must name an unchanged checkout of ${commit}`);

// The packages keep the clock that they find when they are loaded.
backdate();
const { finish, holds } = await import('./lib/checks.mjs');
const { freezeSet, setsOf, storesOf } = await import('./lib/sets.mjs');

for (const [name, set] of Object.entries(await setsOf(commit))) {
  const kept = join(storesOf(commit), name);
  if (!existsSync(kept)) await holds(name, () => freezeSet(set, kept));
}
finish();
