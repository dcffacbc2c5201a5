/** The errors for a malformed file of entries, and for a malformed entry whose location is not yet known. */

/** The file cannot be read in the requested form. Each program reports it with a code of its own. */
export class MalformedFile extends Error {
  override readonly name = 'MalformedFile';
}

/** The error for input that is not as `expected` at `location`, such as `line 7`. */
export function malformedInput(location: string, expected: string): MalformedFile {
  return new MalformedFile(`expected ${expected} at ${location}`);
}

/** A malformed entry. The reader of the file adds the location to make a `MalformedFile` of it. */
export class EntryFault extends Error {
  readonly #expected: string;
  readonly #found: string | undefined;

  constructor(expected: string, found?: string) {
    super(expected);
    this.#expected = expected;
    this.#found = found;
  }

  at(location: string): Error {
    return malformedInput(
      this.#found === undefined ? location : `${location}, found ${this.#found}`,
      this.#expected,
    );
  }
}
