/** Proves that only a response of S3 counts as a listing, an object or a completed write, and that any other names the endpoint. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

import { afterAll, beforeAll, expect, test } from 'vitest';

import { LIST_PAGE } from '../../src/base/listing.ts';
import { openS3, type S3ObjectStore } from '../../src/s3/s3-objects.ts';
import { loopback } from './s3-server.ts';

type Answer = readonly [status: number, body: string, headers?: Record<string, string>];

const { signal } = new AbortController();
const [XML, HTML, JSON_TYPE] = ['application/xml', 'Text/HTML', 'application/json'].map((type) => ({
  'content-type': type,
})) as [object, object, object];
const TAG = { etag: '"tag"' };
const CALLS = {
  list: async () => (await objects[LIST_PAGE]({ after: '' }, signal)).objects,
  read: async () => Buffer.from(await objects.read('a', 0, 1000, signal)).toString(),
  put: () => objects.put('a', Uint8Array.of(1), signal),
  replace: () => objects.replace('a', Uint8Array.of(1), signal),
  remove: () => objects.remove('a', signal),
};
const FOREIGN: Readonly<Record<string, Answer>> = {
  'a sign-in page': [200, '<!doctype html><html><body>Sign in</body></html>', { ...HTML, ...TAG }],
  'a part of a static page': [206, '<html></html>', { ...HTML, ...TAG }],
  'a missing page': [404, '<html><body>Not found</body></html>', { ...HTML }],
  JSON: [200, '{"ok":true}', { ...JSON_TYPE, etag: 'W/"b"' }],
  'a health check': [200, 'OK', { 'content-type': 'text/plain' }],
  'a list of buckets': [
    200,
    '<ListAllMyBucketsResult><IsTruncated>false</IsTruncated><Buckets/></ListAllMyBucketsResult>',
    { ...XML },
  ],
  'other XML': [202, '<?xml version="1.0"?><status><Name>bucket</Name></status>', { ...XML }],
};

let answer: Answer;
let endpoint: string;
let objects: S3ObjectStore;
const server = createServer((request, response) => {
  const [status, body, headers] = answer;
  request.resume().on('end', () => response.writeHead(status, headers).end(body));
});

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  endpoint = `${loopback((server.address() as AddressInfo).port)}/bucket`;
  const credentials = { accessKeyId: 'id', secretAccessKey: 'secret' };
  objects = await openS3(
    { bucket: 'bucket', region: 'any', endpoint, credentials },
    { readTimeoutMs: 60_000, writeTimeoutMs: 60_000 },
  );
});

afterAll(() => {
  objects.close();
  server.close();
});

async function expectRefusal(call: () => Promise<unknown>): Promise<void> {
  await expect(call()).rejects.toMatchObject({
    code: expect.stringMatching(/^TIERING_(?:UNAVAILABLE|REFUSED)$/),
    message: expect.stringMatching(`${endpoint}.*check the endpoint`),
  });
}

test.for(Object.keys(FOREIGN))('%s fails every call', async (name) => {
  answer = FOREIGN[name]!;
  for (const call of Object.values(CALLS)) await expectRefusal(call);
});

test.for<readonly [keyof typeof CALLS, Answer]>([
  ['list', [204, '']],
  ['list', [200, '']],
  ['list', [200, ' \n', { ...XML }]],
  ['list', [200, '<?xml version="1.0"?>', { ...XML }]],
  ['list', [200, '<ListBucketResult><Name>bucket</Name>', { ...XML }]],
  ['list', [200, '<ListBucketsResult></ListBucketsResult>', { ...XML }]],
  ['list', [200, '<EnumerationResults><Blobs/></EnumerationResults>', { ...XML }]],
  ['list', [404, '<Error><Code>NoSuchKey</Code></Error>', { ...XML }]],
  ['read', [204, '']],
  ['put', [200, '', { location: '/a' }]],
])('%s rejects %j', async ([call, given]) => {
  answer = given;
  await expectRefusal(CALLS[call]);
});

test.for(['list', 'put', 'remove'] as const)('%s reports an error that has status 200', async (call) => {
  answer = [200, '<Error><Code>InternalError</Code></Error>', { ...XML, ...TAG }];
  await expect(CALLS[call]()).rejects.toMatchObject({
    code: 'TIERING_UNAVAILABLE',
    message: expect.stringContaining('InternalError'),
  });
});

test.for<Answer>([
  [200, 'abc', TAG],
  [206, 'abc', { 'content-range': 'bytes 0-2/3' }],
])('the start of an object does not pass for a later range: %j', async (given) => {
  answer = given;
  await expect(objects.read('a', 2, 10, signal)).rejects.toThrow('support Range requests');
});

test.for<readonly [keyof typeof CALLS, Answer, unknown]>([
  ['list', [200, '<ListBucketResult/>'], []],
  [
    'list',
    [
      200,
      '<?xml version="1.0" encoding="UTF-8"?>\n<ListBucketResult xmlns="urn:s3"><Name>bucket</Name><Prefix/><KeyCount>0</KeyCount></ListBucketResult>\n',
      { ...XML },
    ],
    [],
  ],
  [
    'list',
    [
      200,
      "<?xml version='1.0'?> \n<!-- slow -->\n<ListObjectsV2Response><IsTruncated>false</IsTruncated></ListObjectsV2Response>",
    ],
    [],
  ],
  ['list', [200, '<Listing><Contents><Key>a</Key><Size>1</Size></Contents></Listing>'], [['a', 1]]],
  ['read', [200, 'abc'], 'abc'],
  ['read', [200, '{}', { ...JSON_TYPE, ...TAG }], '{}'],
  ['read', [206, 'abc', { 'content-range': 'bytes 0-2/3' }], 'abc'],
  ['put', [200, '', { ...HTML, ...TAG, location: '/bucket/a' }], undefined],
  ['put', [200, '<PutObjectResponse/>', { ...XML, ...TAG }], undefined],
  ['remove', [200, ''], undefined],
])('%s accepts %j', async ([call, given, result]) => {
  answer = given;
  expect(await CALLS[call]()).toEqual(result);
});
