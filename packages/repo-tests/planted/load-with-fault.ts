/** For `--import`: applies the fault named by `HTKV_PLANTED` to sources as they are loaded, so that no file changes. */
import { registerHooks } from 'node:module';

import { edited, plantedFaults } from './faults.ts';

const fault = plantedFaults().find(({ name }) => name === process.env['HTKV_PLANTED']);
if (fault === undefined) throw new Error('expected HTKV_PLANTED to be the name of a planted fault');

registerHooks({
  load: (url, context, load) => {
    const loaded = load(url, context);
    const edits = fault.edits.filter(({ file }) => url.endsWith(`/${file}`));
    if (edits.length === 0) return loaded;
    const source =
      typeof loaded.source === 'string' ? loaded.source : new TextDecoder().decode(loaded.source);
    return { ...loaded, source: edits.reduce((text, edit) => edited(text, edit), source) };
  },
});
