/** The list of planted faults: small changes to the sources that the tests have to notice, in the JSON files here. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Replaces text that occurs exactly once in a file, whose path is from the root of the repository. */
export interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export interface PlantedFault {
  readonly name: string;
  readonly edits: readonly Edit[];
  /** Test files of the default run, of which at least one has to fail. */
  readonly tests: readonly string[];
}

export function plantedFaults(): PlantedFault[] {
  return readdirSync(import.meta.dirname)
    .filter((name) => name.endsWith('.json'))
    .toSorted()
    .flatMap((name) => JSON.parse(readFileSync(join(import.meta.dirname, name), 'utf8')) as PlantedFault[]);
}

/** Throws unless the text to find occurs exactly once. */
export function edited(source: string, { file, find, replace }: Edit): string {
  const parts = source.split(find);
  if (parts.length === 2) return parts.join(replace);
  throw new Error(`expected ${JSON.stringify(find)} once in ${file}, found it ${parts.length - 1} times`);
}
