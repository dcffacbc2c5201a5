/**
 * Proves that the parsers return what the file says: an extra member never changes an entry, whatever its name;
 * another store's dump is reported as such; and whatever is left out is counted.
 */
import { Buffer } from 'node:buffer';

import { expect, test } from 'vitest';

import { parse, parseMalformed, type Options } from './parse-file.ts';

/** Every name that means something to another store, or sounds as if it did. */
const NAMES =
  `header kvs count more flags Flags LockIndex create_revision mod_revision lease base64 expiration
  expiration_ttl expires_at metadata ttl deleted compressed timestamp Key Value`.split(/\s+/);
const CONTENTS = [0, 3600, 'text', false, null, { revision: 1 }, []];

test('no single member of a line changes the entry, unless the line is one of another store', async () => {
  for (const name of NAMES) {
    for (const content of CONTENTS) {
      const line = JSON.stringify({ key: 'a', value: 'true', [name]: content });
      const { listing, report } = await parse(line);
      expect(listing, line).toBe('a\ttrue\n');
      const isCloudflare = name === 'expiration_ttl' && content === 3600;
      const isStamp = name === 'timestamp' && (content === null || typeof content === 'number');
      const note = isStamp ? '$' : `1 entries with the unknown field ${name}, `;
      expect(report, line).toMatch(isCloudflare ? /^read as cloudflare/ : new RegExp(`^${note}`));
    }
  }
});

test.for<[content: string, options: Options, listing: string, said: RegExp]>([
  ['{"key":"a","value":"1","expiration":3600}', {}, 'a\t1\n', /field expiration, .*--from cloudflare/],
  ['{"key":"a","value":"1","expiration":1600000000}', {}, 'a\t1\n', /field expiration/],
  ['{"key":"a","value":"1","ttl":3600}', {}, 'a\t1\n', /field ttl, .*use expiresAt/],
  ['{"key":"a","value":"MQ==","flags":0}', {}, 'a\tMQ==\n', /field flags, .*--from consul/],
  ['{"key":"a","flags":0,"value":"true"}', {}, 'a\ttrue\n', /field flags/],
  ['[{"key":"a","value":"true","flags":0}]', {}, 'a\ttrue\n', /field flags/],
  ['[{"key":"a","flags":0,"value":"MQ=="}]', {}, 'a\t1\n', /^read as consul/],
  ['[{"key":"a","flags":0,"value":"MQ=="}]', { form: 'json' }, 'a\tMQ==\n', /^1 .* field flags/],
  ['{"header":{"revision":1}}', {}, '', /^read as etcd.*\n$/],
  ['{"header":{"revision":1},"kvs":[],"more":true}', {}, '', /only part of the keys/],
  [
    '{"header":{"revision":1}}',
    { form: 'json', keepsJson: true },
    'header\t{"revision":1}\n',
    /a single object/,
  ],
  [
    '{"header":{"title":"S"},"b":"2"}',
    { keepsJson: true },
    'header\t{"title":"S"}\nb\t2\n',
    /a single object/,
  ],
  ['{"key":"a","value":"1","encoding":null}', {}, 'a\t1\n', /^$/],
  ['{"key":"a\\ud83d","value":"\\ud83d"}', {}, 'a\uFFFD\t\uFFFD\n', /1 entries with an unpaired surrogate/],
  ['# one\n{"key":"a","value":"1"}\n// two', {}, 'a\t1\n', /2 lines skipped as comments/],
  ['# one\nSET a 1\n', {}, 'a\t1\n', /^read as redis[^]*1 lines skipped as comments/],
  ['[{"Key":"a","Value":"1"}]', {}, 'a\t1\n', /^$/],
  ['[{"id":7,"n":1.50}]', { key: 'id' }, '7\t{"id":7,"n":1.50}\n', /^read as whole records/],
  ['[{"id":"1","name":"Ada","x":1}]', { key: 'id', value: 'name' }, '1\tAda\n', /field x/],
  [
    '[{"key":"a","name":"Ada"}]',
    {},
    'a\t{"key":"a","name":"Ada"}\n',
    /^read as whole records.*no field "value"/,
  ],
  ['ID;Name;\n1;Ada;\n', { key: 'id' }, '1\t{"ID":"1","Name":"Ada"}\n', /^read as whole records/],
  ['id,value\n1,a\n2,b\n1,c\n', { key: 'id' }, '1\ta\n2\tb\n1\tc\n', /^1 entries with a duplicate key/],
  [
    '[{"key":"a","flags":7,"value":"MQ==","namespace":"x"},{"key":"a","flags":0,"value":"Mg==","namespace":"y"}]',
    {},
    'a\t1\na\t2\n',
    /1 entries with the unknown field flags.*\n2 entries with the unknown field namespace.*\n1 entries with a duplicate key/,
  ],
  ['[{"key":"a","flags":0,"value":"MQ==","namespace":"default"}]', {}, 'a\t1\n', /^read as consul.*\n$/],
  ['{"key":"a","value":"1","expiresAt":"2020-01-01"}', {}, 'a\t1\n', /^1 entries had already expired/],
  ['id,value\n1,Ada\n', { key: 'id' }, '1\tAda\n', /^$/],
  ['key,value,timestamp,ttl\na,1,2024-05-01 10:00,60\n', {}, 'a\t1\n', /column ttl[^]*column timestamp/],
  ['Title,\nkey,value,\na,1,x\n,,\n', {}, 'a\t1\n', /1 rows above[^]*column #3[^]*1 rows without content/],
  ['key,value\r\ntv,27 " screen\r\nb,2\r\n', {}, 'tv\t27 " screen\nb\t2\n', /^$/],
])('%j with %j', async ([content, options, listing, said]) => {
  expect(await parse(content, options)).toMatchObject({ listing, report: expect.stringMatching(said) });
});

test.for<[content: Uint8Array | string, options: Options, said: RegExp]>([
  ['[{"id":"1","name":"Ada"}]', {}, /use --key/],
  ['{"id":"1"}\n{"id":"2"}\n', {}, /use --key/],
  [Buffer.from('81a16269646131', 'hex'), {}, /use --key/],
  ['id,name\n1,Ada\n', {}, /use --key/],
  ['id,name\n1,Ada\n', { key: 'number' }, /no CSV header with a column "number"/],
  ['{"key":"a","encoding":"utf8"}', {}, /the field "value" is missing/],
  ['{"key":"a","value":"1"}\n{"key":"b","name":"2"}', {}, /line 2: the field "value" is missing/],
  ['{"key":"a","value":"1","version":0}', { keepsVersions: true }, /version must be an integer/],
  [
    '[{"key":"a","flags":0,"value":"MQ=="},{"key":"b","flags":0,"value":"?"}]',
    {},
    /--from consul or --from json/,
  ],
  ['[{"key":"a","value":"MQ==","base64":true,"expiration":"N/A"}]', {}, /--from cloudflare or --from json/],
  ['SET a 1\n', { key: 'id' }, /not to the redis format/],
  [
    `${'{"key":"a","flags":0,"value":"MQ=="}\n'.repeat(100)}{"key":"b","value":"text"}`,
    {},
    /^read as consul[^]*line 101/,
  ],
])('refusal %#', async ([content, options, said]) => {
  expect((await parseMalformed(content, options)).report).toMatch(said);
});

test.for<[content: string, options: Options, error: string]>([
  ['key\na\nb\n', {}, 'row 1: the column "value" is missing'],
  ['Title\r\n"KEY"\r\na\r\n', {}, 'row 2: the column "value" is missing'],
  ['key\na\n', { form: 'csv' }, 'row 1: the column "value" is missing'],
  ['key,expiresAt\na,2100-01-31\n', {}, 'row 2: the column "value" is missing'],
  ['id\n1\n', { key: 'id' }, 'row 1: the column "value" is missing'],
  ['key;name\na;1\n', { value: 'title' }, 'row 1: the column "title" is missing'],
  ['value\n1\n', {}, 'row 1: the column "key" is missing'],
  ['id|value\na|1\n', {}, 'row 1: the column "key" is missing'],
  ['key,value\na\n', {}, 'row 2: the row has fewer cells than the header'],
  ['id\tname\na\t1\n', {}, 'no CSV header'],
  ['Title\n\nid,name\na,1\n', {}, 'no CSV header'],
  ['/a,1\n/b,2\n', {}, 'no CSV header'],
  ['<?xml version="1.0"?>\n<a/>', {}, 'cannot import XML'],
  ['# settings\nA=1\n', {}, 'line 1: unrecognised file format'],
  ['\u0089PNG\0,\n\0,', {}, 'line 1: unrecognised file format'],
  ['# one\n{"key":}\n', {}, 'line 2: invalid JSON'],
])('the error for %j with %j names the cause', async ([content, options, error]) => {
  expect((await parseMalformed(content, options)).report).toContain(error);
});

const [PAST, FUTURE] = [1_600_000_000, 9_000_000_000];
const linesOf = (entries: readonly object[]): string =>
  entries.map((each) => `${JSON.stringify(each)}\n`).join('');
const repeated = (count: number, members: object): object[] =>
  Array.from({ length: count }, (_, index) => ({ key: `k${index}`, value: '1', ...members }));

test.for<[name: string, before: object[], stored: number]>([
  ['nothing', [], 0],
  ['a duration as expiration', repeated(1, { expiration: 3600 }), 0],
  ['150 expired entries', repeated(150, { expiration: PAST }), 0],
  ['150 entries that are not encoded', repeated(150, { base64: false, note: 'x' }), 150],
  ['ordinary entries', [...repeated(1, { base64: false }), { key: '6f', value: '31', encoding: 'hex' }], 2],
])(
  'an entry of Cloudflare with other members is decoded and expires, behind %s',
  async ([, before, stored]) => {
    const entries = [...before, { key: 'z', value: 'aGk=', base64: true, expiration: FUTURE, note: 'x' }];
    for (const content of [linesOf(entries), JSON.stringify(entries)]) {
      const parsed = await parse(content);
      expect(parsed.report).toMatch(/^read as cloudflare[^]*field note/);
      expect(parsed.entries).toHaveLength(stored + 1);
      expect(parsed.entries.at(-1)).toMatchObject({
        key: Buffer.from('z'),
        value: Buffer.from('hi'),
        expiresAt: FUTURE * 1000,
      });
    }
  },
);

test('a future expiration is refused once earlier ones were passed over', async () => {
  const expired = repeated(2, { value: 'v'.repeat(600_000), expiration: PAST });
  const { report } = await parseMalformed(
    linesOf([...expired, { key: 'z', value: '1', expiration: FUTURE }]),
  );
  expect(report).toMatch(/line 3.*--from cloudflare or --from json/);
});
