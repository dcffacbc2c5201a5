/**
 * The form of entries in export and import, independent of the file format. Entries from a file are validated here,
 * before any of them is used.
 */
import { Buffer } from 'node:buffer';

import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '@htkv/store';

import { EntryFault } from './entry-fault.ts';
import type { OptionNames } from './import-notes.ts';
import { momentOf } from './written-date.ts';

export interface TransferEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly version?: number | undefined;
  /** Milliseconds since the epoch. */
  readonly timestamp?: number | undefined;
  /** Milliseconds since the epoch from which on the entry has expired. */
  readonly expiresAt?: number | undefined;
  /** The highest version that the exported store had assigned, if no entry has it. */
  readonly versionCounter?: number | undefined;
  /** Its position among the exported entries of its collection or queue, from 1. */
  readonly ordinal?: number | undefined;
  /** The number of those entries. Only the last has it, and only if the export has all of them. */
  readonly total?: number | undefined;
  /** False in the first of several entries of an export, and their number in the last. */
  readonly endOfExport?: false | number | undefined;
  /** The media type of the value, which a server keeps. */
  readonly contentType?: string | undefined;
  /** The value is offloaded to object storage, and `value` is its tier pointer. */
  readonly outside?: true | undefined;
  /** The entry is not written. It keeps its position, so that a resumed import skips the same entries. */
  readonly isLeftOut?: true | undefined;
  /** The file deletes the key, which the entry does with an expiry time in the past. */
  readonly isDeletion?: true | undefined;
}

export type Members = Readonly<Record<string, unknown>>;

export type ByteEncoding = 'utf8' | 'hex' | 'base64';

/** The key of an entry or deletion that only carries a version counter. It is among those that locks keep for themselves. */
export const COUNTER_KEY: Uint8Array = Buffer.from('locks/.waiting/counter');

const SLICE_LENGTH = 65_536;
const ENCODINGS: ReadonlySet<unknown> = new Set(['utf8', 'hex', 'base64']);
/** A smaller time in milliseconds is in the first years of the epoch, so it is probably meant as seconds. */
const SECONDS_MAX = 100_000_000_000;

export function isObject(value: unknown): value is Members {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The members that an export writes after the key and the value, in their order. */
export function attributesOf(entry: TransferEntry): Members {
  const { version, timestamp, expiresAt, contentType, versionCounter, ordinal, total, endOfExport } = entry;
  return { version, timestamp, expiresAt, contentType, versionCounter, ordinal, total, endOfExport };
}

/** The entry of an object in the form that `export` writes. Throws {@link EntryFault}. */
export function entryFrom(members: Members, names: OptionNames): TransferEntry {
  const encoding = members['encoding'] ?? 'utf8';
  if (!ENCODINGS.has(encoding)) throw new EntryFault("encoding must be 'utf8', 'hex' or 'base64'");
  const { version, timestamp } = stampsOf(members);
  return checkedEntry({
    key: bytesOf(members['key'], encoding as ByteEncoding, 'key'),
    value: valueBytesOf(members['value'], encoding as ByteEncoding, names),
    version,
    timestamp,
    expiresAt: expiryOf(members['expiresAt']),
  });
}

/** The version and timestamp of an entry. Throws {@link EntryFault}. */
export function stampsOf({ version, timestamp }: Members): Pick<TransferEntry, 'version' | 'timestamp'> {
  const date = typeof timestamp === 'string' ? momentOf(timestamp) : undefined;
  return {
    version: optionalCount(version, 'version', 1),
    timestamp: optionalCount(date ?? timestamp, 'timestamp'),
  };
}

/** The member `versionCounter`, if it is that of an export. An entry that has no other purpose is left out. */
export function counterMembersOf(
  members: Members,
  key: Uint8Array,
): Pick<TransferEntry, 'versionCounter' | 'isLeftOut'> | undefined {
  const { version, versionCounter: given } = members;
  const versionCounter = typeof given === 'bigint' ? Number(given) : given;
  if (version === undefined || typeof versionCounter !== 'number' || !Number.isSafeInteger(versionCounter))
    return undefined;
  return Buffer.compare(key, COUNTER_KEY) === 0 ? { versionCounter, isLeftOut: true } : { versionCounter };
}

/** The members `ordinal` and `total`, if they are those of an export. */
export function ordinalMembersOf({
  version,
  ordinal,
  total,
}: Members): Pick<TransferEntry, 'ordinal' | 'total'> | undefined {
  if (version === undefined || !Number.isSafeInteger(ordinal)) return undefined;
  return { ordinal: ordinal as number, total: Number.isSafeInteger(total) ? (total as number) : undefined };
}

/** The member `endOfExport`, if it is that of an export. */
export function endMemberOf({ endOfExport }: Members): Pick<TransferEntry, 'endOfExport'> | undefined {
  const mark = typeof endOfExport === 'bigint' ? Number(endOfExport) : endOfExport;
  return mark === false || typeof mark === 'number' ? { endOfExport: mark } : undefined;
}

/** Throws {@link EntryFault} for a key or a value that no store takes. */
export function checkedEntry(entry: TransferEntry): TransferEntry {
  const { key, value } = entry;
  if (key.length > KEY_BYTES_MAX) throw new EntryFault(`the key exceeds the limit of ${KEY_BYTES_MAX} bytes`);
  if (value.length > VALUE_BYTES_MAX)
    throw new EntryFault(`the value exceeds the limit of ${VALUE_BYTES_MAX} bytes`);
  return entry;
}

/** {@link bytesOf} for a value, which an option can take as JSON. */
export function valueBytesOf(member: unknown, encoding: ByteEncoding, names: OptionNames): Uint8Array {
  return bytesOf(member, encoding, 'value', `use ${names.jsonValues} to store it as JSON under a raw key`);
}

/** Decodes a string; bytes are returned unchanged. Throws {@link EntryFault}. */
export function bytesOf(member: unknown, encoding: ByteEncoding, name: string, remedy?: string): Uint8Array {
  if (member instanceof Uint8Array) return member;
  if (member === undefined) throw new EntryFault(`the ${name} is missing`);
  if (typeof member !== 'string') {
    throw new EntryFault(`the ${name} must be a string, received ${kindOf(member)}`, remedy);
  }
  // The file was decoded as UTF-8, so U+FFFD is an ordinary character here.
  if (encoding === 'utf8') return Buffer.from(member, 'utf8');
  // `Buffer` skips what it cannot decode, which would give another key. Tools break long lines.
  const encoded = withoutBlanks(member);
  if (!(encoding === 'hex' ? isHex(encoded) : isBase64(encoded)))
    throw new EntryFault(`the ${name} is not valid ${encoding}`);
  return Buffer.from(encoded, encoding);
}

/** In slices, because a replacement takes much memory for each match. */
function withoutBlanks(text: string): string {
  if (!/\s/.test(text)) return text;
  const slices: Buffer[] = [];
  for (let start = 0; start < text.length; start += SLICE_LENGTH)
    slices.push(Buffer.from(text.slice(start, start + SLICE_LENGTH).replaceAll(/\s+/g, '')));
  return Buffer.concat(slices).toString('latin1');
}

function isHex(text: string): boolean {
  return text.length % 2 === 0 && !/[^\da-f]/i.test(text);
}

/** Whether `text` is base64 in either alphabet, with or without padding. */
function isBase64(text: string): boolean {
  const padding = text.endsWith('==') ? 2 : Number(text.endsWith('='));
  const rest = (text.length - padding) % 4;
  return (
    (rest > 1 || (rest === 0 && padding === 0)) && !/[^\w+/-]/.test(text.slice(0, text.length - padding))
  );
}

/** What a value of JSON or CBOR is, for messages. */
export function kindOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

/** Some encoders of CBOR write every whole number as one of 8 bytes, which is decoded as a `bigint`. */
function optionalCount(member: unknown, name: string, least = 0): number | undefined {
  if (member === undefined || member === null) return undefined;
  const count = typeof member === 'bigint' ? Number(member) : member;
  if (typeof count === 'number' && Number.isSafeInteger(count) && count >= least) return count;
  throw new EntryFault(`${name} must be an integer of at least ${least}`);
}

/** An expiry time in milliseconds since the epoch, from a number or a date. Throws {@link EntryFault}. */
export function expiryOf(member: unknown): number | undefined {
  if (member instanceof Date) return member.getTime();
  const rule = 'expiresAt must be Unix time in milliseconds';
  const text = typeof member === 'string' ? momentOf(member) : undefined;
  if (typeof member === 'string' && text === undefined) {
    throw new EntryFault(`${rule}, or a date such as 2027-01-31 or 2027-01-31T12:00:00Z`);
  }
  const expiry = text ?? optionalCount(member, 'expiresAt');
  if (expiry === undefined || expiry >= SECONDS_MAX) return expiry;
  throw expiry === 0
    ? new EntryFault(rule, 'omit it instead of using 0 for an entry that never expires')
    : new EntryFault(rule, 'this number looks like seconds or days');
}
