/** Has written `stores/`, with f87adfe. It makes only what is missing: data that a later version has made proves nothing about this one. */
import { existsSync } from 'node:fs';

import { finish, holds } from '../lib/earlier.mjs';
import { checkSet, keptIn, makeSet, SETS } from './sets.mjs';

for (const name of Object.keys(SETS)) {
  if (!existsSync(keptIn(name))) await holds(name, () => makeSet(name).then(() => checkSet(name)));
}
finish();
