/**
 * Makes entries of the objects of JSON and CBOR and the rows of CSV. One with a key and a value is an entry. Any other
 * record, such as a row of a table, becomes the value of the member that is its key. The first one decides for the file.
 */
import { managedFolderOf } from '@htkv/store/internal';

import { EntryFault } from '../base/entry-fault.ts';
import type { HeapLimits } from '../base/heap-limits.ts';
import type { ImportNotes, OptionNames } from '../base/import-notes.ts';
import {
  bytesOf,
  checkedEntry,
  counterMembersOf,
  ordinalMembersOf,
  endMemberOf,
  entryFrom,
  expiryOf,
  stampsOf,
  type Members,
  type TransferEntry,
} from '../base/transfer-entry.ts';

export interface RecordOptions {
  /** The field or column that contains the key. Default: `key`. */
  readonly key?: string | undefined;
  /** The field or column that contains the value. Default: `value`. */
  readonly value?: string | undefined;
  /** Stores a value that is not a string as its JSON. */
  readonly keepsJson?: boolean;
  /** Whether versions and timestamps are used, so that invalid ones must be refused. */
  readonly keepsVersions?: boolean;
  /** Whether `contentType`, which a server exports, is used. */
  readonly keepsTypes?: boolean;
  /** How much may be parsed at a time. Default: what the heap allows. */
  readonly limits?: HeapLimits;
}

export interface FileRecord {
  readonly members: Members;
  /** All of the record as one value. */
  whole(): Uint8Array | string;
  /** A member as JSON, with numbers as the file has them. */
  jsonOf(name: string): string | undefined;
  /** The columns that the header has, but this CSV row is too short for. */
  readonly missingCells?: readonly string[];
}

/** What an entry may have beside its key and its value. */
const ATTRIBUTES: ReadonlySet<string> = new Set(['encoding', 'version', 'timestamp', 'expiresAt']);

/** The data file of NeDB is a log, which also has these lines. */
const NEDB_INDEXES = ['$$indexCreated', '$$indexRemoved'];
const NOTHING = new Uint8Array();

/** A media type that an HTTP header can carry. */
const MEDIA_TYPE = /^[\t\x20-\x7e\x80-\xff]{1,16384}$/;

export class RecordEntries {
  readonly #options: RecordOptions;
  readonly #notes: ImportNotes;
  readonly #noun: 'field' | 'column';
  readonly #now = Date.now();
  #isWhole: boolean | undefined;

  constructor(options: RecordOptions, notes: ImportNotes, noun: 'field' | 'column') {
    this.#options = options;
    this.#notes = notes;
    this.#noun = noun;
  }

  /** Whether the members of an object that is alone in its file are keys with their values. */
  isMap(members: Members): boolean {
    const { key, value } = this.#options;
    return (
      key === undefined && value === undefined && !['key', 'Key', 'value'].some((name) => name in members)
    );
  }

  /** The entries of an object for which {@link isMap} holds. Throws {@link EntryFault}. */
  entriesOfMap(record: FileRecord): TransferEntry[] {
    this.#notes.readAs('a single object that maps keys to values');
    return Object.keys(record.members).map((key) =>
      this.#entryFrom({ key, value: this.memberOf(record, key) }),
    );
  }

  /** The entry of a record. Throws {@link EntryFault}. */
  entryOf(record: FileRecord): TransferEntry {
    const { members } = record;
    const end = endMemberOf(members);
    if (end?.endOfExport !== undefined) this.#notes.countExport(end.endOfExport);
    const keyName = nameIn(members, this.#options.key ?? 'key');
    if (
      keyName === undefined &&
      this.#options.key !== undefined &&
      NEDB_INDEXES.some((name) => name in members)
    ) {
      this.#notes.add('lines skipped as index declarations of NeDB');
      return { key: NOTHING, value: NOTHING, isLeftOut: true };
    }
    if (keyName === undefined) throw this.#missing('key', record);
    if (this.#options.key !== undefined && members['$$deleted'] === true) {
      this.#notes.add("entries deleted by NeDB's $$deleted markers");
      const key = bytesOf(namedKeyOf(record, keyName), 'utf8', 'key');
      return { ...checkedEntry({ key, value: NOTHING, expiresAt: 1 }), isDeletion: true };
    }
    const valueName = nameIn(members, this.#options.value ?? 'value');
    this.#isWhole ??= this.#isRecord(members, keyName, valueName);
    const isPlain = this.#options.key === undefined && !this.#isWhole;
    const key = isPlain ? members[keyName] : namedKeyOf(record, keyName);
    if (this.#isWhole) {
      this.countUnpairedSurrogate(key);
      return checkedEntry({
        key: bytesOf(key, 'utf8', 'key'),
        value: bytesOf(record.whole(), 'utf8', 'value'),
      });
    }
    if (valueName === undefined) throw this.#missing('value', record);
    const { encoding, expiresAt } = members;
    const entry = this.#entryFrom({ key, value: this.memberOf(record, valueName), encoding, expiresAt });
    const otherExpiry = entry.expiresAt === undefined ? readable(expiryOf, members['expires_at']) : undefined;
    const contentType = this.#typeOf(members);
    const counter = counterMembersOf(members, entry.key);
    // A foreign record may have such members too.
    const position = managedFolderOf(entry.key) === undefined ? undefined : ordinalMembersOf(members);
    for (const name in members) {
      if (position !== undefined && (name === 'ordinal' || name === 'total')) continue;
      if (name === 'endOfExport' && (end !== undefined || members[name] === undefined)) continue;
      const isType = name === 'contentType' && contentType !== undefined;
      const isCounter = name === 'versionCounter' && counter !== undefined;
      const isUsed = name === keyName || name === valueName || ATTRIBUTES.has(name) || isType || isCounter;
      if (!isUsed && (name !== 'expires_at' || otherExpiry === undefined)) this.#drop(members, name);
    }
    const stamps = this.#stampsOf(members);
    const stamped = {
      ...entry,
      version: stamps?.version,
      timestamp: stamps?.timestamp,
      contentType,
      ...counter,
      ...position,
      ...end,
    };
    return otherExpiry === undefined ? stamped : this.guessed({ ...stamped, expiresAt: otherExpiry });
  }

  /** An entry whose expiry time rests on a guess. If it has passed, the entry must not remove what the store has. */
  guessed(entry: TransferEntry): TransferEntry {
    if (entry.expiresAt === undefined || entry.expiresAt > this.#now) return entry;
    this.#notes.add('entries skipped because the expiry time has passed');
    return { ...entry, isLeftOut: true };
  }

  #isRecord(members: Members, keyName: string, valueName: string | undefined): boolean {
    const { key, value } = this.#options;
    const others = Object.keys(members).filter((name) => name !== keyName && name !== valueName);
    // Without the option `key`, `encoding` marks the output of another command that has left the values out.
    const hasNoValue =
      valueName === undefined && !('encoding' in members) && others.some((name) => !ATTRIBUTES.has(name));
    const isRecord =
      value === undefined && (key === undefined ? hasNoValue : valueName === undefined || others.length > 0);
    if (!isRecord) return false;
    const reason =
      key === undefined
        ? `: there is no ${this.#noun} "value", so each record is stored as JSON; use ${this.#notes.optionNames.value} to name the ${this.#noun} that contains the value`
        : '';
    this.#notes.readAs(`whole records, keyed by the ${this.#noun} ${keyName}${reason}`);
    return true;
  }

  /** The member `name`, as JSON if it is not a string and the options ask for that. */
  memberOf(record: FileRecord, name: string): unknown {
    const value = record.members[name];
    return this.#options.keepsJson === true && typeof value !== 'string'
      ? (record.jsonOf(name) ?? value)
      : value;
  }

  #entryFrom(members: Members): TransferEntry {
    this.countUnpairedSurrogate(members['key'], members['value']);
    return entryFrom(members, this.#notes.optionNames);
  }

  /** Counts an entry whose key or value has an unpaired surrogate. */
  countUnpairedSurrogate(key: unknown, value?: unknown): void {
    if (hasUnpairedSurrogate(key) || hasUnpairedSurrogate(value))
      this.#notes.addLoss(
        'entries with an unpaired surrogate (such as a truncated emoji), stored as U+FFFD',
        'an entry has an unpaired surrogate (such as a truncated emoji), which UTF-8 cannot store',
      );
  }

  #typeOf({ contentType }: Members): string | undefined {
    const isKept = this.#options.keepsTypes === true && typeof contentType === 'string';
    return isKept && MEDIA_TYPE.test(contentType) ? contentType : undefined;
  }

  #stampsOf(members: Members): Partial<TransferEntry> | undefined {
    if (this.#options.keepsVersions === true) return stampsOf(members);
    const stamps = readable(stampsOf, members);
    if (stamps !== undefined) return stamps;
    for (const name of ['version', 'timestamp']) if (name in members) this.#drop(members, name);
    return undefined;
  }

  #drop(members: Members, name: string): void {
    this.#notes.addUnused(this.#noun, name, members[name], { isChosen: this.#options.value !== undefined });
  }

  #missing(role: 'key' | 'value', { missingCells = [] }: FileRecord): EntryFault {
    if (missingCells.includes(this.#options[role] ?? role))
      return new EntryFault('the row has fewer cells than the header', `add its ${role}, or remove the row`);
    return missingFault(role, this.#noun, this.#options, this.#notes.optionNames);
  }
}

/** The fault of a record or CSV header that lacks the key or the value. */
export function missingFault(
  role: 'key' | 'value',
  noun: 'field' | 'column',
  options: RecordOptions,
  names: OptionNames,
): EntryFault {
  return new EntryFault(
    `the ${noun} "${options[role] ?? role}" is missing`,
    `add it, or use ${names[role]} to name the ${noun} that contains the ${role}`,
  );
}

/** The name of the member that is `wanted`, ignoring case. */
export function nameIn(members: Members, wanted: string): string | undefined {
  if (Object.hasOwn(members, wanted)) return wanted;
  return Object.keys(members).find((name) => name.toLowerCase() === wanted.toLowerCase());
}

/** The text of a number, and of an ObjectId as mongoexport writes it. */
function namedKeyOf(record: FileRecord, name: string): unknown {
  const key = record.members[name];
  if (typeof key === 'number') return record.jsonOf(name);
  const isObjectId = typeof key === 'object' && key !== null && '$oid' in key && typeof key.$oid === 'string';
  return isObjectId ? key.$oid : key;
}

function hasUnpairedSurrogate(text: unknown): boolean {
  return typeof text === 'string' && !text.isWellFormed();
}

/** What `read` returns; `undefined` if it refuses `input`. */
function readable<Input, Result>(read: (input: Input) => Result, input: Input): Result | undefined {
  try {
    return read(input);
  } catch (error) {
    if (error instanceof EntryFault) return undefined;
    throw error;
  }
}
