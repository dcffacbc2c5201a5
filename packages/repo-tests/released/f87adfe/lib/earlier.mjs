/** The machinery of the earlier releases' checks. Modules that import `hightower-kv` have to be loaded after this one has run. */
import '../../5900646/lib/resolve.mjs';

import { registerHooks } from 'node:module';

export * from '../../5900646/lib/checks.mjs';
export * from '../../5900646/lib/first.mjs';

/** Runs a check of the second release on the files that are beside `url`. Those checks are never changed, so they take no argument for it. */
export function runBeside(url, path) {
  const script = new URL(`../../5900646/${path}`, import.meta.url).href;
  registerHooks({
    load(loaded, context, nextLoad) {
      const module = nextLoad(loaded, context);
      return loaded === script ? { ...module, source: String(module.source).replaceAll('import.meta.url', JSON.stringify(url)) } : module;
    },
  });
  return import(script);
}
