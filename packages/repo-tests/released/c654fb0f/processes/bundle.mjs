/** Wrote `open.mjs.gz` with c654fb0f: its built `open` and everything that it loads, as one module. It never overwrites the file. */
import { loadFifth } from '../lib/earlier.mjs';

await loadFifth(import.meta.url, 'processes/bundle.mjs');
