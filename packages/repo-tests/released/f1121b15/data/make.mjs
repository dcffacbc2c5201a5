/** Wrote `stores/` with f1121b15. It creates only missing sets: data written by a later version proves nothing about this one. */
import { existsSync } from 'node:fs';

import { finish, holds } from '../lib/earlier.mjs';
import { backdate } from '../../21aa9dc/data/clock.mjs';

backdate();
const { keptIn, makeSet, SETS } = await import('./sets.mjs');

for (const name of Object.keys(SETS)) {
  if (!existsSync(keptIn(name))) await holds(name, () => makeSet(name));
}
finish();
