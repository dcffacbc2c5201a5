/**
 * A release's data sets. A set has `about` and `check(folder, expected)`. While releases still write it, it also has `write(folder, work)`,
 * which fills `folder` and returns `expected`.
 *
 * `COMMIT/stores/NAME/` has `expected.json`, the files of `folder` itself, and an archive for each folder below: `data/0` is `data.0.tar.gz`.
 */
import { copyFileSync, globSync, mkdirSync, readdirSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

import { checkStore } from '../golden/check.mjs';
import { freshFolder, readJson, writeJson } from './checks.mjs';
import { pack, unpack } from './pack.mjs';

const RELEASED = join(import.meta.dirname, '..');

export const storesOf = (commit) => join(RELEASED, commit, 'stores');

/** The sets that several releases have written, and those of `commit` alone. */
export async function setsOf(commit) {
  const sets = {};
  for (const folder of ['sets', `${commit}/sets`]) {
    for (const file of globSync(`${folder}/*.mjs`, { cwd: RELEASED })) Object.assign(sets, (await import(pathToFileURL(join(RELEASED, file)))).sets);
  }
  return sets;
}

/** A set with `state` also goes through everything that the stores of the first release go through. */
export async function checkSet({ check }, kept) {
  const folder = freshFolder();
  for (const file of readdirSync(kept).filter((name) => name !== 'expected.json')) {
    if (file.endsWith('.tar.gz')) {
      const target = join(folder, ...file.split('.').slice(0, -2));
      mkdirSync(target, { recursive: true });
      unpack(join(kept, file), target);
    } else copyFileSync(join(kept, file), join(folder, file));
  }
  const expected = readJson(join(kept, 'expected.json'));
  await check(folder, expected);
  if (expected.state !== undefined) await checkStore(kept, freshFolder());
}

/** Leaves out locks, which name a process and a machine, and the ballast, which holds nothing. */
export async function freezeSet({ about, write }, kept) {
  const folder = freshFolder();
  const expected = await write(folder, freshFolder());
  mkdirSync(kept, { recursive: true });
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((file) => file.isFile() && !/^(?:LOCK|BALLAST|\.)/.test(file.name));
  for (const [parent, inside] of Map.groupBy(files, (file) => file.parentPath)) {
    const [path, names] = [relative(folder, parent), inside.map((file) => file.name)];
    if (path === '') for (const name of names) copyFileSync(join(folder, name), join(kept, name));
    else if (!path.includes('.')) pack(parent, join(kept, `${path.replaceAll(sep, '.')}.tar.gz`), names);
  }
  writeJson(join(kept, 'expected.json'), { about, ...expected });
}
