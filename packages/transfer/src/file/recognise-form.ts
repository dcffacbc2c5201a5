/**
 * Recognises the form of a file by its first bytes. A file that cannot be imported is refused with advice on
 * how to convert it.
 */
import { Buffer } from 'node:buffer';

import { malformedInput } from '../base/entry-fault.ts';
import type { OptionNames } from '../base/import-notes.ts';
import { findHeader, withoutHeader } from '../csv/csv-entries.ts';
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
  ['htkv-backup 1\n', 'a backup: htkvctl restore makes a store of it'],
  ['htkv-stores 1\n', 'a backup: htkvctl restore makes a folder of it'],
  ['HTKVSNAP', 'a backup: htkvctl restore makes a store of it'],
  [
    'SQLite format 3\0',
    'a database of SQLite: import what sqlite3 -json FILE "SELECT key, value FROM ..." prints',
  ],
  ['REDIS', 'an RDB file of Redis: import its append-only file, or commands'],
  ['PK\u0003\u0004', 'a ZIP archive: unpack it first'],
  ['BZh', 'compressed with bzip2: unpack it first'],
  ['\u00fd7zXZ\0', 'compressed with xz: unpack it first'],
  ['\u0028\u00b5\u002f\u00fd', 'compressed with Zstandard: unpack it first'],
  [/^[^]{16}\u00de\u00c0\u00ef\u00be/, 'a file of LMDB: import what mdb_dump prints'],
  [
    /^[^]{16}\u00ed\u00da\f\u00ed/,
    'a file of bbolt, such as a snapshot of etcd: import what etcdctl get -w json prints',
  ],
  [
    /^\s*(?:PRAGMA foreign_keys|BEGIN TRANSACTION|CREATE TABLE|INSERT INTO)\b/i,
    'SQL: export JSON or CSV instead',
  ],
  [/^[^\n]* ==> /, 'a dump of ldb that does not say where keys end: dump it with --hex'],
];

/** {@link TABLE} backtracks, so it is matched against only this many bytes. */
const TABLE_BYTES = 2048;
/** Two lines with a separator each. */
const TABLE = /^[^\r\n{}]*[,;\t][^\r\n]*[\r\n]+[^\r\n{}]*[,;\t]/;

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
    /^\*\d+\s*[\r\n]+\$|^(?:#.*[\r\n]|\s)*(?:SET|MSET|SETEX|HSET|SADD|LPUSH|RPUSH|ZADD|SELECT|DEL|FLUSHALL) /i,
  ],
];

/** Throws `MalformedFile` for a file of another kind. JSON if nothing is recognised: its reader names the line. */
export function recogniseForm(sample: Uint8Array, options: RecordOptions, names: OptionNames): SourceForm {
  const start = Buffer.from(sample.buffer, sample.byteOffset, sample.byteLength).toString('latin1');
  const form = FORMS.find(([, pattern]) => pattern.test(start))?.[0];
  if (form !== undefined) return form;
  const other = OTHERS.find(([expected]) =>
    typeof expected === 'string' ? start.startsWith(expected) : expected.test(start),
  );
  if (other !== undefined) throw malformedInput(`the first byte, found ${other[1]}`, 'entries');
  if (findHeader(new TextDecoder().decode(sample), options) !== undefined) return 'csv';
  if (TABLE.test(start.slice(0, TABLE_BYTES))) throw withoutHeader(options, names);
  return 'json';
}
