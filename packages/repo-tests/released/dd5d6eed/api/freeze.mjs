/** Wrote `surface.json`, `openapi.json` and `declarations.json.gz` with dd5d6eed. It never overwrites them. */
import { loadThird } from '../lib/earlier.mjs';

await loadThird(import.meta.url, 'api/freeze.mjs');
