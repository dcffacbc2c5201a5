/** `#htkv-open-directory` in bundles for browsers and edge runtimes, which have no files. */
import { argumentTypeError } from '../base/argument-type-error.ts';

export async function openDirectory(dataDir: string): Promise<never> {
  throw argumentTypeError(
    `cannot open dataDir ${dataDir} in a bundle that does not target Node; pass the store option instead`,
  );
}
