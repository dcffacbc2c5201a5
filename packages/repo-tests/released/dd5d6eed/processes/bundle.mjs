/** Wrote `open.mjs.gz` with dd5d6eed: its built `open` and everything that it loads, as one module. It never overwrites the file. */
import { loadFifth } from '../lib/earlier.mjs';

await loadFifth(import.meta.url, 'processes/bundle.mjs');
