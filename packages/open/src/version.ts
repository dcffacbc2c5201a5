/** The version of this package, set by `.ci/version-packages.ts`. */
export const VERSION = '0.5.0';
