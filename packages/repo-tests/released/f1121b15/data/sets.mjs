/** All data sets. They are stored and checked like those of the third release. */
import { loadThird } from '../lib/earlier.mjs';

// This leaves only the set `server`, which each release writes again.
export const { checkSet, keptIn, makeSet, SETS } = await loadThird(import.meta.url, 'data/sets.mjs', { "['documents', 'engine', 'namespaces', 'cluster', 'tiering']": '[]' });

for (const name of ['database', 'exports']) Object.assign(SETS, (await import(`./sets/${name}.mjs`)).sets);
