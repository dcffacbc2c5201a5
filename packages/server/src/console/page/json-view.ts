/** Shows the JSON form of documents and of job data, in which `{ "$date": … }` and the like stand for other types. */
import { element } from './elements.ts';
import { highlighted } from './highlight.ts';

const PREVIEW_LENGTH = 120;
/** Highlighting makes an element for each token. */
const HIGHLIGHTED_LENGTH_MAX = 100_000;
const PLACEHOLDERS: ReadonlyMap<string | undefined, string> = new Map([
  ['$encrypted', 'Encrypted: only the application can read it'],
  ['$unreadable', 'Unreadable: missing, or not in the expected format'],
  ['$tooLarge', 'Too large to show here; use htkvctl'],
]);

/** The type that `value` stands for, such as `$date`. */
export function tagOf(value: unknown): string | undefined {
  const names = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  return names.length === 1 && names[0]!.startsWith('$') ? names[0] : undefined;
}

/** Empty unless `value` is a plain object. */
export function propertiesOf(value: unknown): Map<string, unknown> {
  const isPlain =
    typeof value === 'object' && value !== null && !Array.isArray(value) && tagOf(value) === undefined;
  return new Map(isPlain ? Object.entries(value) : []);
}

/** One short line for a table cell. */
export function previewOf(value: unknown): HTMLElement | string {
  const tag = tagOf(value);
  if (PLACEHOLDERS.has(tag)) return element('em', { className: 'quiet' }, PLACEHOLDERS.get(tag)!);
  const isScalar = tag === '$date' || tag === '$bigint' || tag === '$number';
  const plain = isScalar ? (value as Record<string, unknown>)[tag] : value;
  const text = typeof plain === 'string' && plain.trim() !== '' ? plain : (JSON.stringify(plain) ?? '');
  return text.length > PREVIEW_LENGTH ? `${text.slice(0, PREVIEW_LENGTH)}…` : text;
}

export function jsonView(value: unknown): HTMLElement {
  if (PLACEHOLDERS.has(tagOf(value))) return element('p', {}, previewOf(value));
  const text = JSON.stringify(value, undefined, 2);
  return element(
    'pre',
    { className: 'json' },
    text.length > HIGHLIGHTED_LENGTH_MAX ? text : highlighted(text),
  );
}
