/** Wrote `surface.json`, `openapi.json` and `declarations.json.gz` with c654fb0f. It never overwrites them. */
import { loadThird } from '../lib/earlier.mjs';

await loadThird(import.meta.url, 'api/freeze.mjs');
