/** The code of the last release, as `freeze.mjs` has bundled it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';

import { freshFolder } from '../lib/checks.mjs';

/** Returns the URL of the module, in a temporary folder. */
export function unpack(name) {
  const url = pathToFileURL(join(freshFolder(), `${name}.mjs`));
  writeFileSync(url, gunzipSync(readFileSync(new URL(`${name}.mjs.gz`, import.meta.url))));
  return url;
}
