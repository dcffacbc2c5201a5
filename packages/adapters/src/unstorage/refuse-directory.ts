/** `#htkv-open-directory` in bundles for browsers and edge runtimes, which have no files. */
import { argumentTypeError } from '../base/argument-type-error.ts';

export async function openDirectory(dataDir: string): Promise<never> {
  throw argumentTypeError(
    `expected the option store in a bundle that is not for Node, got dataDir ${dataDir}`,
  );
}
