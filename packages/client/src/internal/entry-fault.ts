/** What is wrong with a file of entries, or with an entry before it is known where in the file that is. */

/** The file cannot be read as it was asked. Each program reports it with a code of its own. */
export class MalformedFile extends Error {
  override readonly name = 'MalformedFile';
}

/** `place` says where, as in `line 7`. */
export function malformedInput(place: string, expected: string): MalformedFile {
  return new MalformedFile(`expected ${expected} at ${place}`);
}

/** Something that is no entry. The reader of the file adds the place to make a `MalformedFile` of it. */
export class EntryFault extends Error {
  readonly #expected: string;
  readonly #found: string | undefined;

  constructor(expected: string, found?: string) {
    super(expected);
    this.#expected = expected;
    this.#found = found;
  }

  at(place: string): Error {
    return malformedInput(
      this.#found === undefined ? place : `${place}, found ${this.#found}`,
      this.#expected,
    );
  }
}
