/** The machinery of the earlier releases' checks. Load modules that import `hightower-kv` only after this one has run. */
import assert from 'node:assert/strict';
import { registerHooks } from 'node:module';

export * from '../../f87adfe/lib/earlier.mjs';

/**
 * Loads a module of the third release's checks so that it works on the files next to `url`. Those modules are frozen and take no
 * parameters, so `edits` maps pieces of their source to replacements.
 */
export function loadThird(url, path, edits = {}) {
  const script = new URL(`../../f87adfe/${path}`, import.meta.url).href;
  registerHooks({
    load(loaded, context, nextLoad) {
      const module = nextLoad(loaded, context);
      if (loaded !== script) return module;
      let source = String(module.source).replaceAll('import.meta.url', JSON.stringify(url));
      for (const [piece, replacement] of Object.entries(edits)) {
        assert.ok(source.includes(piece), `${path} does not contain ${piece}`);
        source = source.replace(piece, replacement);
      }
      return { ...module, source };
    },
  });
  return import(script);
}
