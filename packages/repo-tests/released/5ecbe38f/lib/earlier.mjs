/** The machinery of the earlier releases' checks. Load modules that import `hightower-kv` only after this one has run. */
import { registerHooks } from 'node:module';
import { setTimeout as delay } from 'node:timers/promises';

export * from '../../21aa9dc/lib/earlier.mjs';

// Since this release, the main entry point of `hightower-kv` is `@htkv/open`. The earlier checks map it to `@htkv/engine`.
registerHooks({
  resolve: (specifier, context, nextResolve) => nextResolve(specifier === 'hightower-kv' ? 'hightower-kv/open' : specifier, context),
});

/** Waits for the result of background work that has no event. `holds` fails a check that waits for ever. */
export async function until(condition) {
  while (!(await condition())) await delay(10);
}
