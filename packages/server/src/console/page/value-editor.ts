/** The fields in which an entry is edited: its value as text, JSON or hexadecimal digits, and its expiry time. */
import { formatOf, read, textOf, written, type Format } from './bytes.ts';
import type { Draft } from './drafts.ts';
import { element, labelled, report } from './elements.ts';
import { highlighted } from './highlight.ts';
import { isJson } from './json-text.ts';
import type { StoredEntry } from './key-space.ts';

/** The media type of a new value, by the format in which it was written. */
export const TYPES: Readonly<Record<Format, string>> = {
  text: 'text/plain; charset=utf-8',
  json: 'application/json',
  hex: 'application/octet-stream',
};

/** Longer texts have no colours, which would slow typing down. */
const HIGHLIGHTED_LENGTH_MAX = 50_000;

type Fields = Pick<Draft, 'text' | 'format' | 'source' | 'expiry'>;

export interface EditorOptions {
  readonly isReadOnly: boolean;
}

export class ValueEditor {
  readonly elements: readonly HTMLElement[];
  readonly #entry: StoredEntry | undefined;
  readonly #text = element('textarea', { ariaLabel: 'Value', spellcheck: false });
  readonly #copy = element('pre', { ariaHidden: 'true' });
  readonly #box = element('div', { className: 'editor' }, this.#copy, this.#text);
  readonly #expiry = element('input', { type: 'datetime-local', step: '1' });
  /**
   * The stored expiry as the field shows it. The field drops milliseconds, so the exact time is kept while it
   * is unchanged.
   */
  readonly #storedExpiry: string;
  #format: Format;
  #source: Uint8Array<ArrayBuffer>;

  constructor(entry: StoredEntry | undefined, draft: Fields | undefined, options: EditorOptions) {
    this.#entry = entry;
    this.#source = draft?.source ?? entry?.bytes ?? new Uint8Array();
    this.#format = draft?.format ?? formatOf(this.#source);
    this.#text.value = draft?.text ?? written(this.#source, this.#format);
    this.#expiry.value = localTime(entry?.expiresAt);
    this.#storedExpiry = this.#expiry.value;
    if (draft !== undefined) this.#expiry.value = draft.expiry;
    this.#text.readOnly = this.#expiry.readOnly = options.isReadOnly;
    this.#text.addEventListener('input', () => this.#paint());
    this.#paint();
    const expiry = labelled('Expires (empty: never)', this.#expiry);
    const row = element('div', { className: 'row' }, labelled('Shown as', this.#formatField()), expiry);
    this.elements = [this.#box, row];
  }

  get fields(): Fields {
    return { text: this.#text.value, format: this.#format, source: this.#source, expiry: this.#expiry.value };
  }

  /** Whether saving would change the entry, or fail. */
  get isChanged(): boolean {
    if (this.#expiry.value !== this.#storedExpiry) return true;
    const stored = this.#entry?.bytes ?? new Uint8Array();
    try {
      const bytes = this.#bytes;
      return bytes.length !== stored.length || bytes.some((byte, index) => byte !== stored[index]);
    } catch {
      return true;
    }
  }

  /** Throws if the text is not valid in its format, or the time is incomplete or has passed. */
  get content(): Pick<StoredEntry, 'bytes' | 'type' | 'expiresAt'> {
    return { bytes: this.#bytes, type: this.#entry?.type ?? TYPES[this.#format], expiresAt: this.#expiresAt };
  }

  get #bytes(): Uint8Array<ArrayBuffer> {
    return read(this.#text.value, this.#format, textOf(this.#source));
  }

  get #expiresAt(): number | undefined {
    const { value, validity } = this.#expiry;
    if (validity.badInput) throw new RangeError('The expiry time is incomplete.');
    if (value === '') return undefined;
    const time = value === this.#storedExpiry ? this.#entry!.expiresAt! : new Date(value).getTime();
    if (time <= Date.now())
      throw new RangeError('The expiry time has passed: saving would delete the value.');
    return time;
  }

  #formatField(): HTMLElement {
    const options = Object.keys(TYPES).map((format) => element('option', { value: format }, format));
    const field = element('select', {}, ...options);
    field.value = this.#format;
    field.addEventListener('input', () => {
      const wanted = field.value as Format;
      try {
        // Text that is no valid JSON can still become a value in another format.
        const isPlain = this.#format === 'json' && !isJson(this.#text.value);
        const bytes = isPlain ? read(this.#text.value, 'text', textOf(this.#source)) : this.#bytes;
        this.#text.value = written(bytes, wanted);
        this.#source = bytes;
        this.#format = wanted;
        this.#paint();
      } catch (error) {
        field.value = this.#format;
        report(error);
      }
    });
    return field;
  }

  #paint(): void {
    const text = this.#text.value;
    const isPlain = this.#format !== 'json' || text.length > HIGHLIGHTED_LENGTH_MAX;
    this.#box.classList.toggle('plain', isPlain);
    // A `pre` does not show an empty last line, and a field does.
    this.#copy.replaceChildren(isPlain ? '' : highlighted(`${text}\n`));
  }
}

/** Formats a time for a `datetime-local` field: local time, without a zone. */
function localTime(time: number | undefined): string {
  if (time === undefined) return '';
  const local = new Date(Math.min(time, Date.UTC(9999, 0)));
  return new Date(local.getTime() - local.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}
