/** Wrote `surface.json`, `openapi.json` and `declarations.json.gz` with f1121b15. It never overwrites them. */
import { loadThird } from '../lib/earlier.mjs';

await loadThird(import.meta.url, 'api/freeze.mjs');
