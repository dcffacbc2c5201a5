/** `check-data.mjs RELEASE [NAME ...]` opens what that release wrote with the checkout, and compares it with what was written. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { CHECKS } from './golden/check.mjs';
import { finish, freshFolder, holds, readJson } from './lib/checks.mjs';
import { checkSet, setsOf, storesOf } from './lib/sets.mjs';

async function checksOf(commit) {
  const [sets, stores] = [await setsOf(commit), storesOf(commit)];
  const checks = Object.fromEntries(readdirSync(stores).map((name) => [name, () => checkSet(sets[name], join(stores, name))]));
  const vectors = new URL(`${commit}/vectors.json`, import.meta.url);
  if (existsSync(vectors)) checks.vectors = async (work) => (await import(`./${commit}/vectors.mjs`)).checkVectors(readJson(vectors), work);
  return checks;
}

const [release, ...names] = process.argv.slice(2);
const checks = release === 'golden' ? CHECKS : await checksOf(release);
for (const name of names.length > 0 ? names : Object.keys(checks)) await holds(name, () => checks[name](freshFolder()));
finish();
