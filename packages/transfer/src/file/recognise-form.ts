/**
 * Recognises the form of a file by its first bytes. A file that cannot be imported is refused with advice on
 * how to convert it.
 */
import { Buffer } from 'node:buffer';

import { MalformedFile, malformedInput } from '../base/entry-fault.ts';
import type { OptionNames } from '../base/import-notes.ts';
import { findHeader, incompleteHeader, withoutHeader } from '../csv/csv-entries.ts';
import { RDB_START, REDIS_MANIFEST } from './redis-parts.ts';
import type { RecordOptions } from '../parser/record-entries.ts';

export const SOURCE_FORMS = [
  'json',
  'csv',
  'cbor',
  'redis',
  'etcd',
  'consul',
  'cloudflare',
  'mdb',
  'ldb',
] as const;
export type SourceForm = (typeof SOURCE_FORMS)[number];

/** Files that cannot be imported, by their first bytes, each with advice for the user. */
const OTHERS: readonly (readonly [start: string | RegExp, what: string])[] = [
  ['htkv-backup 1\n', 'a backup; use htkvctl restore'],
  ['htkv-stores 1\n', 'a backup; use htkvctl restore'],
  ['HTKVSNAP', 'a backup; use htkvctl restore'],
  [
    'SQLite format 3\0',
    'an SQLite database; import the output of sqlite3 -json FILE "SELECT key, value FROM ..."',
  ],
  [
    RDB_START,
    'a Redis RDB file; run htkvctl import redis://HOST:PORT with the server that wrote it, or with one that you start on a copy of its files and configuration',
  ],
  [REDIS_MANIFEST, 'a Redis manifest without its files; give htkvctl import the path of its directory'],
  ['PK\u0003\u0004', 'a ZIP archive or spreadsheet workbook; extract it, or save it as CSV'],
  ['BZh', 'a bzip2 file; decompress it first'],
  ['\u00fd7zXZ\0', 'an xz file; decompress it first'],
  ['\u0028\u00b5\u002f\u00fd', 'a Zstandard file; decompress it first'],
  [/^[^]{16}\u00de\u00c0\u00ef\u00be/, 'an LMDB database; import the output of mdb_dump'],
  [
    /^[^]{16}\u00ed\u00da\f\u00ed/,
    'a bbolt database, such as an etcd snapshot; import the output of etcdctl get -w json',
  ],
  [
    /^\s*(?:PRAGMA foreign_keys|BEGIN TRANSACTION|CREATE TABLE|INSERT INTO)\b/i,
    'SQL; export the table as JSON or CSV',
  ],
  [/^\s*<(?:\?xml|!doctype|html)\b/i, 'XML or HTML; convert it to JSON or CSV'],
  [/^[^\n]* ==> /, 'a plain-text ldb dump; create the dump with --hex'],
];

/** Two consecutive lines with a separator each. */
const TABLE = /^[^\r\n{},;\t]*[,;\t].*[\r\n]+[^\r\n{},;\t]*[,;\t]/m;

const FORMS: readonly (readonly [form: SourceForm, start: RegExp])[] = [
  // A map, or an array of maps. No UTF-8 text begins with one of these bytes.
  [
    'cbor',
    /^(?:\u00d9\u00d9\u00f7)?(?:[\u0080-\u0097\u009f]|\u0098[^]|\u0099[^]{2}|\u009a[^]{4}|\u009b[^]{8})?[\u00a0-\u00bf]/,
  ],
  ['mdb', /^VERSION=3\s*[\r\n]/],
  ['ldb', /^0x[\dA-F]* (?:==>|:) 0x/i],
  ['json', /^\s*(?:[[{]|$)/],
  [
    'redis',
    /^(?:#TS:\d+\s+)?\*\d+\s*[\r\n]+\$|^(?:#.*[\r\n]|\s)*(?:SET|MSET|SETEX|HSET|SADD|LPUSH|RPUSH|ZADD|SELECT|DEL|FLUSHALL) /i,
  ],
];

/** Throws `MalformedFile` for a file of another kind. */
export function recogniseForm(sample: Uint8Array, options: RecordOptions, names: OptionNames): SourceForm {
  const start = Buffer.from(sample.buffer, sample.byteOffset, sample.byteLength).toString('latin1');
  const form = FORMS.find(([, pattern]) => pattern.test(start))?.[0];
  if (form !== undefined) return form;
  const other = OTHERS.find(([expected]) =>
    typeof expected === 'string' ? start.startsWith(expected) : expected.test(start),
  );
  if (other !== undefined) throw new MalformedFile(`cannot import ${other[1]}`);
  const text = new TextDecoder().decode(sample);
  if (findHeader(text, options) !== undefined) return 'csv';
  if (mayBeJson(start)) return 'json';
  const incomplete = incompleteHeader(text, options, names);
  if (incomplete !== undefined) throw incomplete;
  if (!start.includes('\0') && TABLE.test(start)) throw withoutHeader(options, names);
  throw malformedInput(
    'line 1',
    `unrecognised file format; use JSON objects or CSV with the header key,value, or choose a format with ${names.form}`,
  );
}

/** Whether an object, an array or nothing follows the comments and separators that the JSON reader skips. */
function mayBeJson(start: string): boolean {
  const first = /(?![,\u00ef\u00bb\u00bf])[!-\u00ff]/.exec(start.replaceAll(/[#/`].*/g, ''))?.[0];
  // The rows of a table whose keys are paths look like comments.
  return first === undefined ? start.search(TABLE) !== 0 : first === '{' || first === '[';
}
