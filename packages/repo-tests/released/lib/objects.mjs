/** The objects of a backup directory as one JSON file, because the names of forks are too long for the archives of `stores/`. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { readJson, writeJson } from './checks.mjs';

export const namesIn = (location) => globSync('*/*', { cwd: location }).sort();

export function writeObject(location, name, bytes) {
  mkdirSync(dirname(join(location, name)), { recursive: true });
  writeFileSync(join(location, name), bytes);
}

export function saveObjects(location, folder) {
  mkdirSync(join(folder, 'files'), { recursive: true });
  writeJson(join(folder, 'files', 'objects.json'), Object.fromEntries(namesIn(location).map((name) => [name, readFileSync(join(location, name), 'base64')])));
}

/** Returns the backup's location. */
export function loadObjects(folder, location = join(folder, 'backup')) {
  for (const [name, bytes] of Object.entries(readJson(join(folder, 'files', 'objects.json')))) writeObject(location, name, Buffer.from(bytes, 'base64'));
  return location;
}
