/** All sets of data. They have the form of those of the second release, and are kept as those are. */
import { describeEngine, freshFolder, loadFirst, pack, readJson, unpack, writeJson } from '../lib/earlier.mjs';

import { mkdirSync, readdirSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const { checkStore } = await loadFirst('golden/check.mjs');
const { openEngine } = await loadFirst('5900646/data/contents.mjs');

export const SETS = {};
for (const name of ['documents', 'engine', 'namespaces', 'cluster', 'tiering']) Object.assign(SETS, (await import(`./sets/${name}.mjs`)).sets);
// The same requests leave other records than in the second release: receipts, totals, and the epochs of users.
Object.assign(SETS, (await loadFirst('5900646/data/sets/server.mjs')).sets);

export const keptIn = (name) => fileURLToPath(new URL(`stores/${name}`, import.meta.url));

export async function makeSet(name) {
  const { about, write, isGolden } = SETS[name];
  const folder = freshFolder();
  const expected = await write(folder, freshFolder());
  if (isGolden) {
    await using engine = await openEngine(join(folder, 'store'), { readOnly: true });
    expected.state = await describeEngine(engine, [0, engine.size - 1]);
  }
  mkdirSync(keptIn(name), { recursive: true });
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((file) => file.isFile() && !/^(?:LOCK|BALLAST|\.)/.test(file.name));
  for (const [parent, inside] of Map.groupBy(files, (file) => file.parentPath)) {
    pack(parent, join(keptIn(name), `${relative(folder, parent).replaceAll(sep, '.')}.tar.gz`), inside.map((file) => file.name));
  }
  writeJson(join(keptIn(name), 'expected.json'), { about, ...expected });
}

/** A set with `isGolden` also goes through all that the stores of the first release go through. */
export async function checkSet(name) {
  const folder = freshFolder();
  for (const archive of readdirSync(keptIn(name)).filter((file) => file.endsWith('.tar.gz'))) {
    const target = join(folder, ...archive.split('.').slice(0, -2));
    mkdirSync(target, { recursive: true });
    unpack(join(keptIn(name), archive), target);
  }
  await SETS[name].check(folder, readJson(join(keptIn(name), 'expected.json')));
  if (SETS[name].isGolden) await checkStore(keptIn(name), freshFolder());
}
