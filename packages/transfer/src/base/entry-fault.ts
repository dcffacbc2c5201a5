/** The errors for a malformed file of entries, and for a malformed entry whose location is not yet known. */

/** The file cannot be read in the requested form. Each program reports it with a code of its own. */
export class MalformedFile extends Error {
  override readonly name = 'MalformedFile';
}

/** The error for a problem at `location`, such as `line 7`. */
export function malformedInput(location: string, problem: string): MalformedFile {
  return new MalformedFile(`${location}: ${problem}`);
}

/** A malformed entry. The reader of the file adds the location to make a `MalformedFile` of it. */
export class EntryFault extends Error {
  readonly problem: string;
  readonly remedy: string | undefined;

  constructor(problem: string, remedy?: string) {
    super(remedy === undefined ? problem : `${problem}; ${remedy}`);
    this.problem = problem;
    this.remedy = remedy;
  }

  at(location: string): Error {
    return malformedInput(location, this.message);
  }
}
