/** The machinery of the earlier releases' checks. Load modules that import `hightower-kv` only after this one has run. */
import { loadFifth } from '../../c654fb0f/lib/earlier.mjs';

export * from '../../c654fb0f/lib/earlier.mjs';

/** Like `loadFifth`, for a module of the sixth release's checks. */
export const loadSixth = (url, path, edits) => loadFifth(url, `../c654fb0f/${path}`, edits);
