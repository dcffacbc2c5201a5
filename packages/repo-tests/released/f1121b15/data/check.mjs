/** Opens everything that f1121b15 wrote with the checkout, and compares it with what was written then. `check.mjs NAME ...` checks some. */
import { finish, holds } from '../lib/earlier.mjs';
import { checkSet, SETS } from './sets.mjs';

for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(SETS)) await holds(name, () => checkSet(name));
finish();
