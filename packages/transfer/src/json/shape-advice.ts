/** Advice for JSON that is rejected because it is not a list of entries: records inside a wrapper, or the documents of a collection. */
import { EntryFault } from '../base/entry-fault.ts';
import { isObject, type Members } from '../base/transfer-entry.ts';
import { nameIn, type RecordOptions } from '../parser/record-entries.ts';

/** Where the records are, as a filter of jq. */
interface Nested {
  readonly path: string;
  readonly count: number;
}

const DEPTH_MAX = 6;
const DOCUMENT_MEMBERS: ReadonlySet<string> = new Set(['key', 'value', 'expiresAt']);

/** For the fault of the first record of a file, which `isInArray` or not. */
export function wrapperFault(
  members: Members,
  { key = 'key' }: RecordOptions,
  isInArray: boolean,
): EntryFault | undefined {
  const nested = nameIn(members, key) === undefined ? findRecords(members, key, DEPTH_MAX) : undefined;
  if (nested === undefined) return undefined;
  const filter = `${isInArray ? '[]' : ''}${nested.path}`.replace(/^\[/, '.[');
  return new EntryFault(
    `the field "${key}" is only in nested records`,
    `extract them first, for example with jq '${filter}' FILE`,
  );
}

/** For the fault of an object that was read as keys and values. Its names may be keys, so none is shown. */
export function wrapperFaultOfMap(fault: EntryFault, members: Members): EntryFault | undefined {
  if (!hasListOfRecords(members, DEPTH_MAX)) return undefined;
  return new EntryFault(
    `${fault.message}. If the object only wraps a list of records, extract that first, for example with jq '.FIELD' FILE`,
  );
}

/** Lines of `htkvctl collection export` cannot be told from other entries, and an option would store them outside of the collection. */
export function documentFault(fault: EntryFault, members: Members): EntryFault | undefined {
  const { key, value } = members;
  const isDocument =
    key !== undefined &&
    value !== undefined &&
    (typeof key !== 'string' || typeof value !== 'string') &&
    Object.keys(members).every((name) => DOCUMENT_MEMBERS.has(name));
  if (!isDocument) return undefined;
  const copy =
    'this is the output of "htkvctl collection export", it cannot be imported; ' +
    'to copy the collection, import the output of "htkvctl export --prefix collections/NAME/"';
  // The more likely remedy comes first.
  if (!isObject(value)) return new EntryFault(`${fault.message}. If ${copy}`);
  const otherwise = fault.remedy === undefined ? '' : `. Otherwise ${fault.remedy}`;
  return new EntryFault(fault.problem, `if ${copy}${otherwise}`);
}

/** The largest group of objects in `value` that have the field `key`. */
function findRecords(value: unknown, key: string, depth: number): Nested | undefined {
  const isRecord = (each: unknown): boolean => isObject(each) && nameIn(each, key) !== undefined;
  if (isRecord(value)) return { path: '', count: 1 };
  if (typeof value !== 'object' || value === null || depth === 0) return undefined;
  const children: unknown[] = Object.values(value);
  if (Array.isArray(value) || (children.length > 1 && children.every(isRecord))) {
    const first = findRecords(children[0], key, depth - 1);
    return first && { path: `[]${first.path}`, count: children.length * first.count };
  }
  let largest: Nested | undefined;
  for (const [name, child] of Object.entries(value)) {
    const found = findRecords(child, key, depth - 1);
    if (found !== undefined && found.count > (largest?.count ?? 0))
      largest = { ...found, path: `.${fieldOf(name)}${found.path}` };
  }
  return largest;
}

function fieldOf(name: string): string {
  // The filter is shown between single quotes.
  return /^[a-z_]\w*$/i.test(name) ? name : JSON.stringify(name).replaceAll("'", String.raw`\u0027`);
}

function hasListOfRecords(value: unknown, depth: number): boolean {
  if (Array.isArray(value)) return isObject(value[0]);
  return (
    depth > 0 && isObject(value) && Object.values(value).some((each) => hasListOfRecords(each, depth - 1))
  );
}
