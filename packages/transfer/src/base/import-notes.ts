/** Refuses an import that would lose data, and counts what it has understood only in part, to report it at the end. */
import { MalformedFile } from './entry-fault.ts';
import { Ordinals } from './ordinals.ts';

/** The maximum number of distinct notes, bounded because member names may come from the data. */
const KINDS_MAX = 20;
const OTHERS = 'other warnings, not shown';
const UNVERSIONED =
  'entries without a version, so versions and fencing tokens may go back; export as JSON or CBOR instead';

/** Matches names of members or columns that look as if they were meant to change the entry. */
const MEANINGFUL_NAME = /expir|ttl|base64|encod|compress|delete/i;
/** The form in which a member has a meaning. */
const FORM_OF_MEMBER: ReadonlyMap<string, string> = new Map([
  ['flags', 'consul'],
  ['Flags', 'consul'],
  ['mod_revision', 'etcd'],
  ['base64', 'cloudflare'],
  ['expiration', 'cloudflare'],
  ['expiration_ttl', 'cloudflare'],
]);

/** How a program spells the options that messages advise. */
export interface OptionNames {
  readonly form: string;
  /** The option `form` with a value, such as `--from csv`. */
  readonly formOf: (form: string) => string;
  readonly key: string;
  readonly value: string;
  readonly charset: string;
  readonly jsonValues: string;
  /** How to send a file with its line breaks, if a client may have removed them. */
  readonly lineBreakAdvice?: string;
}

/** The part of an entry that tells whether it needs a version. */
interface Stamped {
  readonly version?: number | undefined;
  readonly isLeftOut?: boolean | undefined;
  readonly isDeletion?: boolean | undefined;
}

interface Unused {
  /** The file is read as another store's. */
  readonly isForeign?: boolean;
  /** An option names the member that is the value. */
  readonly isChosen?: boolean;
}

export class ImportNotes {
  readonly optionNames: OptionNames;
  /** Of the entries that have been read. */
  readonly ordinals: Ordinals = new Ordinals();
  readonly #lossOption: string | undefined;
  #reading: string | undefined;
  /** A count, because exports may have been concatenated or sorted. */
  #unendedExports = 0;
  #exportedEntries = 0;
  readonly #counts = new Map<string, number>();

  /** With `lossOption`, a loss is refused, and the error names that option as the way to accept it. */
  constructor(optionNames: OptionNames, lossOption?: string) {
    this.optionNames = optionNames;
    this.#lossOption = lossOption;
  }

  /**
   * Counts a note. `what` must read well after a number, as in `12 entries with the unknown field flags`.
   */
  add(what: string): void {
    this.#count(this.#counts.size < KINDS_MAX || this.#counts.has(what) ? what : OTHERS);
  }

  /** For an import that keeps versions: counts the entries that have none. Other notes never displace this one. */
  addUnversioned(entries: readonly Stamped[]): void {
    for (const { version, isLeftOut, isDeletion } of entries)
      if (version === undefined && isLeftOut !== true && isDeletion !== true) this.#count(UNVERSIONED);
  }

  /** Like {@link add}, for data of the input that the store will lack. Throws {@link MalformedFile} with `problem` unless losses are accepted. */
  addLoss(what: string, problem: string): void {
    if (this.#lossOption === undefined) return this.add(what);
    throw new MalformedFile(`${problem}; to accept this loss, pass ${this.#lossOption}`);
  }

  /** Records that the input has the start of an export, or with the number of its entries the end. */
  countExport(mark: false | number): void {
    this.#unendedExports += mark === false ? 1 : -1;
    this.#exportedEntries += Number(mark);
  }

  /** At the end of the input, which had `entries`: an export that lacks a part is a loss. */
  requireWholeExports(entries: number = Infinity): void {
    const [unended, missing] = [this.#unendedExports, this.#exportedEntries - entries];
    if (unended === 0 && missing <= 0) return;
    [this.#unendedExports, this.#exportedEntries] = [0, 0];
    const part = unended === 0 ? `${missing} of its entries` : `its ${unended > 0 ? 'last' : 'first'} entry`;
    this.addLoss(
      'inputs that lack a part of an export',
      `the export lacks ${part}, so it may be truncated; import the complete file, or if you removed entries on purpose, remove endOfExport too`,
    );
  }

  /** For an input without entries that does not show that it is complete. */
  addEmpty(advice = 'check the program that wrote it'): void {
    this.addLoss(
      'inputs without entries',
      `the input has no entries, so it may be truncated, unless it is the export of an empty store or range; ${advice}`,
    );
  }

  /** Counts an entry of which a member or column is dropped. That is a loss unless it is empty, or the user has chosen another. */
  addUnused(noun: 'field' | 'column', name: string, member: unknown, { isForeign, isChosen }: Unused): void {
    const form = isForeign !== true && noun === 'field' ? FORM_OF_MEMBER.get(name) : undefined;
    const isMeaningful = MEANINGFUL_NAME.test(name);
    const advice =
      isForeign !== true && isMeaningful
        ? '; use expiresAt for an expiry time, or encoding for hex or base64 data'
        : '';
    const hint = form === undefined ? advice : `; pass ${this.optionNames.formOf(form)} to interpret it`;
    const what = `entries with the unknown ${noun} ${name}, which was ignored${hint}`;
    // etcd writes a lease of 0 for a key without one.
    const isEmpty = (member ?? '') === '' || (name === 'lease' && String(member) === '0');
    if (isEmpty || (isChosen === true && !isMeaningful)) this.add(what);
    else this.addLoss(what, `the ${noun} ${name} is unknown, and would be dropped${hint}`);
  }

  /** Records that the file was recognised as the output of another store. */
  recognise(form: string): void {
    this.readAs(`${form}; use ${this.optionNames.form} to choose another format`);
  }

  /** Records how the file is interpreted, where its content decided that. */
  readAs(what: string): void {
    this.#reading = `read as ${what}`;
  }

  /** The line for {@link readAs}. */
  get reading(): string | undefined {
    return this.#reading;
  }

  /** How often each note was added. */
  get counts(): ReadonlyMap<string, number> {
    return this.#counts;
  }

  #count(what: string): void {
    this.#counts.set(what, (this.#counts.get(what) ?? 0) + 1);
  }
}
