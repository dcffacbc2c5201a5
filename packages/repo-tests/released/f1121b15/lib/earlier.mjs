/** The machinery of the earlier releases' checks. Load modules that import `hightower-kv` only after this one has run. */
import { registerHooks } from 'node:module';

import { loadSixth } from '../../dd5d6eed/lib/earlier.mjs';

export * from '../../dd5d6eed/lib/earlier.mjs';

/** Like `loadFifth`, for a module of the seventh release's checks. */
export const loadSeventh = (url, path, edits) => loadSixth(url, `../dd5d6eed/${path}`, edits);

/** Makes a frozen module, which another one will load, export `name` too. Returns a function that resolves with it afterwards. */
export function borrow(path, name) {
  const script = new URL(`../../${path}`, import.meta.url).href;
  registerHooks({
    load(loaded, context, nextLoad) {
      const module = nextLoad(loaded, context);
      return loaded === script ? { ...module, source: `${module.source}\nexport { ${name} };` } : module;
    },
  });
  return async () => (await import(script))[name];
}
