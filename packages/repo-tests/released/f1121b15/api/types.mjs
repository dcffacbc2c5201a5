/** Compiles `program.ts`, and compares each export of `surface.json` with its released type, by the rules of the fifth release. */
import { loadFifth } from '../lib/earlier.mjs';

await loadFifth(import.meta.url, 'api/types.mjs');
