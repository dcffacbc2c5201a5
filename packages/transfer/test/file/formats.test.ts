/**
 * Proves that each supported format is detected and parsed, whichever program saved the file, and that the error
 * for an unusable file says what is wrong and what to do.
 */
import { Buffer } from 'node:buffer';
import { gzipSync } from 'node:zlib';

import { decoderOf } from '@htkv/transfer/internal';
import { expect, test } from 'vitest';

import { parse, parseMalformed } from './parse-file.ts';

const TWO = 'a\t1\nb\tzwei\n';
const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
const LINES = '{"key":"a","value":"1"}\n{"key":"b","value":"zwei"}\n';
/** As Python's cbor2 writes an expiry time, and an entry without one. */
const CBOR = `a3636b657961616576616c75656131696578706972657341741b000003bb2cc3d800a2636b657961626576616c7565647a776569`;
const PAIRS = 'a2636b657961616576616c75656131a2636b657961626576616c7565647a776569';
const ARRAY = '[{"key":"a","value":"1"},{"key":"b","value":"zwei"}]';

test.for<[form: string, content: Uint8Array | string]>([
  ['lines of JSON', LINES],
  ['lines that end as on Windows, behind a byte-order mark', `\uFEFF${LINES.replaceAll('\n', '\r\n')}`],
  ['lines that end as on an old Macintosh', LINES.replaceAll('\n', '\r')],
  ['what PowerShell saves, UTF-16', utf16(`\uFEFF${LINES}`)],
  ['UTF-16 the other way round', utf16(`\uFEFF${LINES}`).swap16()],
  ['UTF-16 without a mark', utf16(LINES)],
  ['gzip', gzipSync(LINES)],
  [
    'two files of gzip, one behind the other',
    Buffer.concat([gzipSync(LINES.slice(0, 30)), gzipSync(LINES.slice(30))]),
  ],
  ['an array', ARRAY],
  ['an array over several lines', JSON.stringify(JSON.parse(ARRAY), undefined, 2)],
  [
    'an array with a comma too much, comments and a fence',
    `\`\`\`json\n// both\n${ARRAY.replace(']', ',]')}\n\`\`\``,
  ],
  ['objects over several lines', '{\n "key": "a",\n "value": "1" }\n{\n "key": "b", "value": "zwei"\n}'],
  ['an object of keys and values', '{"a":"1","b":"zwei"}'],
  ['commas behind the last members', '{"a":"1","b":"zwei",}'],
  ['an integer of 8 bytes in CBOR', Buffer.from(CBOR, 'hex')],
  ['an array of CBOR', Buffer.from(`82${PAIRS}`, 'hex')],
  ['an array of CBOR that says at its end that it ends', Buffer.from(`d9d9f79f${PAIRS}ff`, 'hex')],
  ['a map of keys and values in CBOR', Buffer.from('a2616161316162647a776569', 'hex')],
  ['CSV', 'key,value\na,1\nb,zwei\n'],
  ['CSV with semicolons, of Windows', '\uFEFFKey;Value\r\na;1\r\nb;zwei\r\n'],
  ['CSV as text with tabs, in UTF-16', utf16('\uFEFFkey\tvalue\r\na\t1\r\nb\tzwei\r\n')],
  ['CSV with some blanks behind the separators', 'key, value, expiresAt\na, 1, \nb,"zwei", \n'],
  ['CSV with every cell in quotes', '"key","value"\n"a","1"\n"b","zwei"\n'],
  ['CSV with blanks behind the separators', 'key, value\na, 1\nb, "zwei"\n'],
  ['CSV with line ends of two systems', 'key,value\na,1\r\nb,"zwei"\n\r\n'],
  ['CSV with a title, empty rows and quotes', 'Our keys,\n,\n"value","key"\n1,a\n,\n"zwei",b\n,\n'],
  ['commands for another database of Redis', 'SELECT 3\nSET a 1\nSELECT 3\nSET b zwei\n'],
  ['commands of Redis', 'SELECT 0\nset a 0\nINCR a\nSET b zw\nAPPEND b ei\nSET c 1\nDEL c\n'],
  ['commands of Redis in lines that end as on an old Macintosh', '# two\rSET a 1\rSET b zwei\r'],
  [
    'an append-only file that an editor has saved',
    '*3\n$3\nSET\n$1\na\n$1\n1\n\n*3\n$3\nSET\n$1\nb\n$4\nzwei',
  ],
  [
    'an append-only file',
    '*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*5\r\n$4\r\nMSET\r\n$1\r\na\r\n$1\r\n1\r\n$1\r\nb\r\n$4\r\nzwei\r\n',
  ],
  [
    'etcdctl get -w json',
    '{"header":{"revision":4},"kvs":[{"key":"YQ==","mod_revision":2,"version":1,"value":"MQ=="},{"key":"Yg==","mod_revision":3,"version":1,"value":"endlaQ=="}],"count":2}',
  ],
  [
    'what jq makes of it, a line for each entry',
    '{"key":"YQ==","create_revision":2,"value":"MQ=="}\n{"key":"Yg==","create_revision":3,"value":"endlaQ=="}\n',
  ],
  [
    'lines of Consul from jq',
    '{"key":"a","flags":0,"value":"MQ=="}\n{"key":"b","flags":0,"value":"endlaQ=="}\n',
  ],
  ['consul kv export', '[{"key":"a","flags":0,"value":"MQ=="},\n{"key":"b","flags":0,"value":"endlaQ=="}]'],
  [
    'the answer of Consul',
    '[{"LockIndex":0,"Key":"a","Flags":0,"Value":"MQ=="},{"Key":"b","Flags":0,"Value":"endlaQ=="}]',
  ],
  [
    'mdb_dump',
    'VERSION=3\nformat=bytevalue\ntype=btree\nmapsize=1048576\nHEADER=END\n 61\n 31\n 62\n 7a776569\nDATA=END\n',
  ],
  ['mdb_dump -p', 'VERSION=3\nformat=print\ntype=btree\nHEADER=END\n a\n \\31\n b\n zwei\nDATA=END\n'],
  [
    'mdb_dump with blanks and other line ends',
    'VERSION=3 \rformat=bytevalue \rHEADER=END \r 61 \r 31 \r 62 \r 7a776569 \rDATA=END \r \r',
  ],
  ['ldb scan --hex, saved with blanks', '0x61 ==> 0x31 \r\n0x62 ==> 0x7A776569 \r\n  \r\n'],
  ['ldb scan --hex', '0x61 ==> 0x31\n0x62 ==> 0x7A776569\n'],
])('%s', async ([, content]) => {
  const { listing, report } = await parse(content);
  expect(listing).toBe(TWO);
  expect(report).toMatch(/^(?:read as .*\n)?(?:\d+ .* skipped.*\n)*$/);
});

test.for<[kind: RegExp, content: Uint8Array | string]>([
  [/cannot import a backup; use htkvctl restore/, 'htkv-backup 1\n'],
  [/cannot import a backup; use htkvctl restore/, 'HTKVSNAP'],
  [/cannot import an SQLite database; import the output of sqlite3 -json/, 'SQLite format 3\0'],
  [/cannot import a Redis RDB file/, 'REDIS0011'],
  [/cannot import a ZIP archive/, 'PK\u0003\u0004'],
  [/cannot import SQL/, 'PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;\n'],
  [/no CSV header with a column "key"/, '"user:1","Anna"\n"user:2","Bob"\n'],
  [/no CSV header with a column "key"/, 'id;name\na;1\n'],
  [/expiresAt must be .* or a date/, 'key,value,expiresAt\na,1,31/31/2100\n'],
  [/row 2: the order of day and month is ambiguous/, 'key,value,expiresAt\na,1,01/02/2100\n'],
  [/the time has no time zone/, 'key,value,expiresAt\na,1,2100-01-31 12:00:00\n'],
  [/line 1, character 12 of the entry: invalid JSON/, '{"key":"a" "value":"1"}\n'],
  [/line 1: invalid JSON; NaN is not/, '{"key":"a","value":"1","expiresAt":NaN}\n'],
  [/line 2: the line has trailing spaces/, 'VERSION=3\nformat=print \nHEADER=END \n a \n 1 \nDATA=END \n'],
  [/the value is longer than its declared length/, '*2\r\n$3\r\nDEL\r\n$1\r\nab\r\n'],
  [/cannot import a plain-text ldb dump; create the dump with --hex/, 'a ==> 1\n'],
  [/line 1: the value must be a string, received a number; use --json-values/, '{"key":"a","value":1}\n'],
  [/line 1: the value must be a string, received null/, '{"key":"a","value":null}\n'],
  [
    /expiresAt must be Unix time in milliseconds; .* looks like seconds/,
    '{"key":"a","value":"1","expiresAt":1924992000}',
  ],
  [/expiresAt must be .* omit it instead of using 0/, '{"key":"a","value":"1","expiresAt":0}'],
  [/line 1: unrecognised file format/, 'a = 1\n'],
  [/--charset/, Buffer.from('{"key":"a","value":"Zoë"}', 'latin1')],
  [/the gzip file is truncated/, gzipSync(LINES).subarray(0, -3)],
  [/the JSON array is not closed/, '[{"key":"a","value":"1"}'],
  [/line 2: invalid JSON/, '\n{"key":"a","val'],
  [/byte 34: incomplete CBOR array/, Buffer.from(`83${PAIRS}`, 'hex')],
  [/byte 0: .* indefinite-length strings/, Buffer.from('a2636b65797f6161ff', 'hex')],
  [/DATA=END is missing/, 'VERSION=3\nformat=print\nHEADER=END\n a\n 1\n'],
  [/line 6: the key has multiple values/, 'VERSION=3\nformat=print\nHEADER=END\n a\n 1\n a\n 2\nDATA=END\n'],
  [/row 2: the key cell is empty/, 'key,value\n,1\n'],
  [/row 3: the row has more cells than the header; quote/, 'key,value\na,1\nb,1,2\n'],
  [/row 2/, 'key,value\na,"1\nb,2\n'],
  [/line 3: the file uses more than one Redis database/, 'SET a 1\nSELECT 0\nSELECT 1\n'],
  [/line 2: the file uses more than one Redis database/, 'SET a 0\nSELECT 1\nSET a 1\n'],
  [/line 3: the file uses more than one Redis database/, 'SELECT 2\nHSET a b c\nSELECT 0\nSET a 1\n'],
  [/unknown option for SET; quote/, 'SET a two words\n'],
])('%s is reported', async ([kind, content]) => {
  expect((await parseMalformed(content)).report).toMatch(kind);
});

test.for<{ line: string; says: RegExp }>([
  { line: 'no json', says: /line 2: invalid JSON/ },
  { line: '[1]', says: /line 2: an entry must be an object/ },
  { line: '{"key":"a"}', says: /line 2: the field "value" is missing/ },
  { line: '{"key":1,"value":"x"}', says: /line 2: the key must be a string, received a number/ },
  { line: '{"key":"zz","value":"x","encoding":"hex"}', says: /line 2: the key is not valid hex/ },
  { line: '{"key":"a","value":"x","encoding":"rot13"}', says: /encoding must be/ },
  {
    line: '{"key":"a","value":"x","version":0}',
    says: /line 2: version must be an integer of at least 1/,
  },
  {
    line: '{"key":"a","value":"x","expiresAt":-1}',
    says: /line 2: expiresAt must be an integer of at least 0/,
  },
])('$line is reported with its position, after the earlier entries', async ({ line, says }) => {
  const content = `{"key":"first","value":"1"}\n${line}\n{"key":"third","value":"3"}\n`;
  const { listing, report } = await parseMalformed(content, { keepsVersions: true });
  expect(report).toMatch(says);
  expect(listing).toBe('first\t1\n');
});

test.for<{ bytes: number[]; says: RegExp }>([
  { bytes: [0x1c], says: /byte 0: cannot decode the CBOR entry/ },
  { bytes: [0x01], says: /entry 1: an entry must be a map/ },
  { bytes: [0xa1, 0x63, 0x6b], says: /byte 0: incomplete CBOR entry/ },
])('$bytes are no entries', async ({ bytes, says }) => {
  expect((await parseMalformed(Uint8Array.from(bytes), { form: 'cbor' })).report).toMatch(says);
});

test('what has no meaning here is counted, and what would change an entry is understood', async () => {
  const cloudflare = `[{"key":"a","value":"aGk=","base64":true,"expiration_ttl":600,"metadata":{"x":1}}]`;
  const { report, listing } = await parse(cloudflare);
  expect(report).toContain('1 entries with the unknown field metadata, which was ignored\n');
  expect(listing).toBe('a\thi\n');
  expect((await parse('{"key":"a","value":"1","_id":7}\n')).report).toMatch(
    /^1 entries with the unknown field _id/m,
  );
  expect((await parse('key,value,note\na,1,x\nb,2,\n')).report).toMatch(
    /^2 entries with the unknown column note/m,
  );
  const redis = await parse(
    'SET a 1 EX 600\nSET b 2\nEXPIREAT b 4102444800\nHSET h f v\nRPUSH l 1 2\nDEL l\n',
  );
  expect(redis.listing).toBe('a\t1\nb\t2\n');
  expect(redis.report).toContain('1 keys skipped because the value is a hash\n');
  const expired = await parse('{"key":"a","value":"1","expiresAt":1600000000000}\n');
  expect(expired.report).toBe('1 entries had already expired\n');
});

test('expiry times of other stores are kept', async () => {
  const files = [
    '{"key":"a","value":"1","expiration":4102444800}',
    '{"key":"b","value":"1","expires_at":4102444800000}',
    '{"key":"c","value":"1","expiresAt":"2100-01-01T00:00:00Z"}',
    'key;value;expiresAt\nd;1;2100-01-01\n',
    'SET e 1 EXAT 4102444800\n',
  ];
  for (const file of files)
    expect((await parse(file)).entries, file).toMatchObject([{ expiresAt: 4_102_444_800_000 }]);
});

test('dates are read as spreadsheets, databases and people write them', async () => {
  const dates = [
    '2100-01-31',
    '2100/01/31',
    '2100-01-31 00:00:00',
    '2100-01-31 01:00:00 +0100',
    '31.1.2100',
    '31. Januar 2100',
    '31-Jan-2100',
    '"Jan 31, 2100"',
    '31/01/2100',
    '1/31/2100',
  ];
  const table = `key,value,Expires at\n${dates.map((date, index) => `${index},1,${date}\n`).join('')}`;
  expect((await parse(table)).entries).toMatchObject(dates.map(() => ({ expiresAt: Date.UTC(2100, 0, 31) })));
});

test('quotes and blanks within the cells of a table are kept', async () => {
  const table = 'key,value\r\na,5" pipe\r\nb, "x" \r\nc,"1, 2\r\n3"\r\n';
  expect((await parse(table)).listing).toBe('a\t5" pipe\nb\t "x" \nc\t1, 2\r\n3\n');
});

test('an encoding can be named, and a form', async () => {
  const latin = Buffer.from('key;value\na;Zoë\n', 'latin1');
  expect(await parse(latin, { decoder: decoderOf('windows-1252') })).toMatchObject({ listing: 'a\tZoë\n' });
  expect(decoderOf('klingon')).toBeUndefined();
  const plain = '{"key":"YQ==","value":"MQ=="}';
  expect(await parse(plain)).toMatchObject({ listing: 'YQ==\tMQ==\n' });
  expect(await parse(plain, { form: 'etcd' })).toMatchObject({ listing: 'a\t1\n' });
  const flags = '{"key":"a","value":"text","flags":1}';
  expect(await parse(flags, { form: 'json' })).toMatchObject({ listing: 'a\ttext\n' });
});

test('values that are no text are taken as JSON where that is asked for, to the last digit', async () => {
  const lines = '{"key":"a","value":{"n":12345678901234567890,"f":1.0}}\n{"key":"b","value":true}\n';
  expect(await parse(lines, { keepsJson: true })).toMatchObject({
    listing: 'a\t{"n":12345678901234567890,"f":1.0}\nb\ttrue\n',
  });
  expect(await parse('{"a":1.50,"b":"x"}', { keepsJson: true })).toMatchObject({
    listing: 'a\t1.50\nb\tx\n',
  });
});

test('chunks may end anywhere', async () => {
  for (const content of [
    LINES,
    ARRAY,
    'key;value\na;1\nb;"zwei"\n',
    '*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n',
  ]) {
    const chunks = Array.from(Buffer.from(content), (byte) => Uint8Array.of(byte));
    expect(await parse(chunks)).toEqual(await parse(content));
  }
});
