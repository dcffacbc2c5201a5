/**
 * Entries as JSON: as `export` writes them, as people write them, and as other stores do. A file has one
 * form. From the first entry that may be another store's, entries are buffered until the form is decided.
 */
import { Buffer, isUtf8 } from 'node:buffer';

import { EntryFault, malformedInput } from '../base/entry-fault.ts';
import { HeapLimits } from '../base/heap-limits.ts';
import { located, type EntryParser } from '../parser/entry-parser.ts';
import {
  foreignEntry,
  foreignFormOf,
  hasShapeOf,
  isEtcdResponse,
  isMemberOf,
  isOrdinary,
  mayBeForeign,
  needsCloudflare,
  partialFormOf,
  type ForeignForm,
} from './foreign-json.ts';
import type { ImportNotes } from '../base/import-notes.ts';
import { JsonValues } from './json-values.ts';
import { documentFault, wrapperFault, wrapperFaultOfMap } from './shape-advice.ts';
import { RecordEntries, type FileRecord, type RecordOptions } from '../parser/record-entries.ts';
import { isObject, type Members, type TransferEntry } from '../base/transfer-entry.ts';

/** The store whose form the entries have; `json` is this store's own. */
export type JsonForm = 'json' | ForeignForm;

export interface JsonOptions extends RecordOptions {
  /** The file format. Default: detected from the content. */
  readonly form?: JsonForm | undefined;
}

/**
 * How many entries, or characters of them, are buffered to decide the form. Expiry times that have passed
 * decide nothing, so for entries with one only the limit on characters applies.
 */
const BUFFERED_ENTRIES_MAX = 100;
const BUFFERED_CHARACTERS_MAX = 1024 * 1024;
/** Matches a string, or a trailing comma after the last member, which people leave there. */
const STRING_OR_LAST_COMMA = /("[^"\\]*(?:\\.[^"\\]*)*"?)|,(?=\s*[}\]])/g;
/** What other languages write for a value, and JSON does not have. */
const NO_JSON = /\b(?:NaN|Infinity|None|True|False|undefined)\b/;

/** `JSON.rawJSON` is newer than the compiler's types. */
const { rawJSON: rawJson } = JSON as unknown as { readonly rawJSON: (text: string) => object };

export class JsonEntries implements EntryParser {
  readonly #options: JsonOptions;
  readonly #notes: ImportNotes;
  readonly #records: RecordEntries;
  readonly #values: JsonValues;
  readonly #now = Date.now();
  readonly #isGuessed: boolean;
  #form: JsonForm | undefined;
  #entries: TransferEntry[] = [];
  #count = 0;
  #buffered: JsonRecord[] = [];
  #bufferedCharacters = 0;
  #isArray = false;
  #first: JsonRecord | undefined;
  /** An entry had the member `expiration`, whose meaning depends on the form. */
  #hasExpiration = false;
  /** The first value, if it may be an object of keys and values. It is one only if no other value follows. */
  #map: JsonRecord | undefined;

  constructor(options: JsonOptions, notes: ImportNotes) {
    this.#options = options;
    this.#notes = notes;
    this.#form = options.form ?? ((options.key ?? options.value) === undefined ? undefined : 'json');
    this.#isGuessed = this.#form === undefined;
    this.#records = new RecordEntries(options, notes, 'field');
    this.#values = new JsonValues(
      (bytes, line, isInArray) => this.#take(this.#parsed(bytes, line), isInArray),
      () => notes.add('lines skipped as comments'),
      options.limits ?? new HeapLimits(),
    );
  }

  push(chunk: Uint8Array, entries: TransferEntry[]): void {
    this.#entries = entries;
    this.#values.push(chunk);
  }

  end(entries: TransferEntry[]): void {
    this.#entries = entries;
    this.#values.end();
    if (this.#buffered.length > 0) this.#decide();
    const map = this.#map;
    if (map === undefined) return;
    for (const entry of located(map.location, () => this.#entriesOfMap(map))) entries.push(entry);
  }

  #entriesOfMap(map: JsonRecord): TransferEntry[] {
    try {
      return this.#records.entriesOfMap(map);
    } catch (error) {
      if (!(error instanceof EntryFault)) throw error;
      throw wrapperFaultOfMap(error, map.members) ?? error;
    }
  }

  #take(record: JsonRecord, isInArray: boolean): void {
    const { members } = record;
    this.#count += 1;
    if (this.#count === 1) [this.#first, this.#isArray] = [record, isInArray];
    if (this.#map !== undefined) this.#add(this.#map);
    if (this.#isEtcdResponse(members)) this.#takeResponse(record);
    else if (
      this.#count === 1 &&
      !isInArray &&
      (this.#form ?? 'json') === 'json' &&
      this.#records.isMap(members)
    ) {
      this.#map = record;
    } else if (this.#form === undefined && (this.#buffered.length > 0 || mayBeForeign(members))) {
      this.#isArray = isInArray;
      this.#buffered.push(record);
      this.#bufferedCharacters += record.text.length;
      this.#hasExpiration ||= hasExpiration(members);
      const isEnough = this.#buffered.length === BUFFERED_ENTRIES_MAX && !this.#hasExpiration;
      if (isEnough || this.#bufferedCharacters >= BUFFERED_CHARACTERS_MAX) this.#decide();
    } else this.#add(record);
  }

  #isEtcdResponse(members: Members): boolean {
    if (this.#form === 'etcd') return !('key' in members) && ('header' in members || 'kvs' in members);
    return this.#form === undefined && this.#count === 1 && isEtcdResponse(members);
  }

  #takeResponse({ members: { kvs = [], more }, line }: JsonRecord): void {
    if (!Array.isArray(kvs))
      throw malformedInput(`line ${line}`, 'the field "kvs" of an etcd response must be an array');
    if (this.#form === undefined) this.#notes.recognise('etcd');
    this.#form = 'etcd';
    if (more === true)
      this.#notes.addLoss(
        'responses from etcd with only part of the keys; run etcdctl without --limit',
        'the response from etcd has only part of the keys; run etcdctl without --limit',
      );
    for (const each of kvs) {
      const { members, location } = new JsonRecord(each, '', line);
      this.#entries.push(located(location, () => this.#foreignEntry('etcd', members)));
    }
  }

  #decide(): void {
    const buffered = this.#buffered.splice(0);
    const evidence = {
      isArray: this.#isArray,
      hasPlainEntries: this.#count > buffered.length,
      now: this.#now,
    };
    const entries = buffered.map(({ members }) => members);
    const form = foreignFormOf(entries, evidence);
    const partial = form === undefined ? partialFormOf(entries, evidence) : undefined;
    if (partial !== undefined) {
      const problem = `only some entries match the ${partial} format`;
      throw new EntryFault(problem, this.#choice(partial)).at(`line ${buffered[0]!.line} or later`);
    }
    if (form !== undefined) this.#notes.recognise(form);
    this.#form = form ?? 'json';
    for (const record of buffered) this.#add(record);
  }

  #add(record: JsonRecord): void {
    this.#entries.push(located(record.location, () => this.#entryOf(record)));
  }

  #entryOf(record: JsonRecord): TransferEntry {
    if (this.#isGuessed && this.#form === 'json') this.#reconsider(record.members);
    const form = this.#form ?? 'json';
    if (form === 'json') return this.#plainEntry(record);
    if (this.#isGuessed && form === 'cloudflare' && isOrdinary(record.members))
      return this.#records.entryOf(record);
    const members =
      form === 'cloudflare'
        ? { ...record.members, value: this.#records.memberOf(record, 'value') }
        : record.members;
    if (!this.#isGuessed) return this.#foreignEntry(form, members);
    if (hasShapeOf(form, record.members)) return this.#records.guessed(this.#foreignEntry(form, members));
    throw new EntryFault(
      `the entry does not match the ${form} format detected for this file`,
      this.#choice(form),
    );
  }

  #plainEntry(record: JsonRecord): TransferEntry {
    try {
      return this.#records.entryOf(record);
    } catch (error) {
      if (!(error instanceof EntryFault)) throw error;
      const { members } = record;
      const wrapper =
        record === this.#first ? wrapperFault(members, this.#options, this.#isArray) : undefined;
      throw wrapper ?? documentFault(error, members) ?? error;
    }
  }

  /** Changes to Cloudflare's form for a late entry that needs it, unless earlier entries would have been stored differently. */
  #reconsider(members: Members): void {
    if (!needsCloudflare(members, this.#now)) {
      this.#hasExpiration ||= hasExpiration(members);
      return;
    }
    if (this.#hasExpiration) {
      throw new EntryFault(
        'the entry is in the cloudflare format, but earlier entries were read ' +
          'as plain JSON and their expiration was ignored',
        this.#choice('cloudflare'),
      );
    }
    this.#form = 'cloudflare';
    this.#notes.recognise('cloudflare');
  }

  /** The advice for a file that may be of `form` or of this store's own. */
  #choice(form: ForeignForm): string {
    const { formOf } = this.#notes.optionNames;
    return `choose the format with ${formOf(form)} or ${formOf('json')}`;
  }

  #foreignEntry(form: ForeignForm, members: Members): TransferEntry {
    for (const name in members)
      if (!isMemberOf(form, name, members[name]))
        this.#notes.addUnused('field', name, members[name], { isForeign: true });
    this.#records.countUnpairedSurrogate(members['key'] ?? members['Key'], members['value']);
    return foreignEntry(form, members, this.#now, this.#notes.optionNames);
  }

  #parsed(bytes: Buffer, line: number, isRepaired = false): JsonRecord {
    if (!isUtf8(bytes)) {
      throw malformedInput(
        `line ${line}`,
        `invalid UTF-8; specify the file's encoding with ${this.#notes.optionNames.charset}`,
      );
    }
    const text = bytes.toString('utf8');
    let value: unknown;
    try {
      value = JSON.parse(text);
    } catch (error) {
      const without = text.replaceAll(STRING_OR_LAST_COMMA, '$1');
      if (without !== text && !isRepaired) return this.#parsed(Buffer.from(without, 'utf8'), line, true);
      // The rest of the parser's message may contain a part of the line.
      const offset = /position (\d+)/.exec(String(error))?.[1];
      const location = `line ${line}${offset === undefined ? '' : `, character ${Number(offset) + 1} of the entry`}`;
      const word = NO_JSON.exec(text.replaceAll(STRING_OR_LAST_COMMA, ''))?.[0];
      throw malformedInput(
        location,
        word === undefined ? 'invalid JSON' : `invalid JSON; ${word} is not a JSON value`,
      );
    }
    return new JsonRecord(value, text, line);
  }
}

function hasExpiration({ expiration }: Members): boolean {
  return expiration !== undefined && expiration !== null;
}

class JsonRecord implements FileRecord {
  readonly members: Members;
  readonly text: string;
  readonly line: number;
  #exact: Members | undefined;

  /** Throws `MalformedFile` unless `value` is an object. */
  constructor(value: unknown, text: string, line: number) {
    if (!isObject(value))
      throw malformedInput(`line ${line}`, 'an entry must be an object such as {"key":"a","value":"1"}');
    this.members = value;
    this.text = text;
    this.line = line;
  }

  readonly location = (): string => `line ${this.line}`;

  whole(): string {
    return JSON.stringify(this.#exactMembers());
  }

  jsonOf(name: string): string {
    return JSON.stringify(this.#exactMembers()[name]);
  }

  #exactMembers(): Members {
    return (this.#exact ??= JSON.parse(this.text, keepNumber) as Members);
  }
}

/** Keeps each number as it is written: large ones and many fractions would be changed. */
function keepNumber(_: string, value: unknown, context?: { readonly source?: string }): unknown {
  const source = context?.source;
  return typeof value === 'number' && source !== undefined ? rawJson(source) : value;
}
