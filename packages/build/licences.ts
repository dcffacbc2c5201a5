/** The licences of bundled third-party code, which require their text to accompany the code. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { withSlashes } from './slashes.ts';

/** The directories of the third-party packages that the modules belong to. */
export function librariesOf(moduleIds: readonly string[]): string[] {
  const packages = moduleIds.map((id) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(withSlashes(id))?.[0]);
  return [...new Set(packages)].filter((directory) => directory !== undefined);
}

/** The texts, one after the other, for the modules of a bundle. Throws where a package has none. */
export function licencesOf(moduleIds: readonly string[]): string {
  return librariesOf(moduleIds)
    .map((directory) => `${directory.replace(/^.*\/node_modules\//, '')}\n\n${readLicence(directory)}\n`)
    .toSorted()
    .join('\n');
}

/** The licence texts as a comment for the bundle; empty if all of its code is our own. */
export function licenceComment(moduleIds: readonly string[]): string {
  const texts = licencesOf(moduleIds);
  return texts === '' ? '' : `/*!\n${texts}*/\n`;
}

/** A package without a file of its own names its licence and its author in its manifest. */
function readLicence(directory: string): string {
  const file = readdirSync(directory).find((name) => /^licen[cs]e/i.test(name));
  if (file !== undefined) return readFileSync(join(directory, file), 'utf8').trim();
  const manifest = readFileSync(join(directory, 'package.json'), 'utf8');
  const { license, author } = JSON.parse(manifest) as { license?: unknown; author?: unknown };
  if (typeof license === 'string' && typeof author === 'string') return `${license}, ${author}`;
  throw new Error(`expected a licence in ${directory}, whose code is published`);
}
