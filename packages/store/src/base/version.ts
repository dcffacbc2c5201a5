/** Lets the bundles of one version share state in a thread, as those of a reloaded module do, and keeps other versions apart. */

/** Set by `.ci/version-packages.ts`. */
const VERSION = '0.4.2';

export function sharedSymbol(name: string): symbol {
  return Symbol.for(`htkv.${name}@${VERSION}`);
}
