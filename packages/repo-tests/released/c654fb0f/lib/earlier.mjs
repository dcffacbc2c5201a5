/** The machinery of the earlier releases' checks. Load modules that import `hightower-kv` only after this one has run. */
import assert from 'node:assert/strict';
import { registerHooks } from 'node:module';

export * from '../../5ecbe38f/lib/earlier.mjs';

/** Like `loadThird`, for a module of the fifth release's checks. Each edit replaces all occurrences. */
export function loadFifth(url, path, edits = {}) {
  const script = new URL(`../../5ecbe38f/${path}`, import.meta.url).href;
  registerHooks({
    load(loaded, context, nextLoad) {
      const module = nextLoad(loaded, context);
      if (loaded !== script) return module;
      let source = String(module.source);
      for (const [piece, replacement] of Object.entries({ 'import.meta.url': JSON.stringify(url), ...edits })) {
        assert.ok(source.includes(piece), `${path} does not contain ${piece}`);
        source = source.replaceAll(piece, replacement);
      }
      return { ...module, source };
    },
  });
  return import(script);
}
