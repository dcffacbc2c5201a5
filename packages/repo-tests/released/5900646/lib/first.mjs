/** What is used of the checks of the first release. */
export { binaryOfHtkvctl, isBuilt, packages, source } from '../../lib/source.mjs';

export { describeEngine, FAR, sha256, shownKey } from '../../golden/describe.mjs';
export { pack, unpack } from '../../golden/pack.mjs';

/** Loads a module of the first release's checks that imports the checkout, such as `golden/check.mjs`. */
export const loadFirst = (path) => import(pathInFirst(path));

export const pathInFirst = (path) => new URL(`../../${path}`, import.meta.url);
