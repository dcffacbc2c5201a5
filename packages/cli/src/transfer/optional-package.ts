/** Loads a package that only some imports need, and that users install for them. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { cwd } from 'node:process';
import { pathToFileURL } from 'node:url';

import { usage } from '../terminal/failure.ts';

/** The package of the user's project, or else of this program's. Throws `CLI_USAGE` without one. */
export async function loadOptional<Exports>(name: string, purpose: string): Promise<Exports> {
  for (const location of [join(cwd(), 'package.json'), import.meta.url]) {
    let path: string;
    try {
      path = createRequire(location).resolve(name);
    } catch {
      // The next directory may have it.
      continue;
    }
    return (await import(pathToFileURL(path).href)) as Exports;
  }
  throw usage(`importing from ${purpose} requires the package ${name}; run npm install ${name}`);
}
