/**
 * Proves that the client of S3 does what the tier needs of it: it repeats what can be repeated, ends in time, knows its own
 * uploads again, tells causes apart, and makes no request but to the address that it was given.
 */
import { execFile } from 'node:child_process';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

import { systemTime, until } from '@htkv/development/real-time';
import { errorCode } from '@htkv/engine';
import { afterEach, beforeEach, expect, test } from 'vitest';

import type { ObjectStore } from '../../src/base/object-store.ts';
import { openS3 as openWithTimeouts } from '../../src/s3/s3-objects.ts';
import type { S3Options } from '../../src/s3/s3-options.ts';
import { S3Server } from './s3-server.ts';

let server: S3Server;
let objects: ObjectStore;
const LARGE = Buffer.alloc(12_000_000, 'large ');

function openS3(options: S3Options): Promise<ObjectStore> {
  return openWithTimeouts(options, { readTimeoutMs: 10_000, writeTimeoutMs: 60_000 });
}

function optionsOf(changes: Partial<S3Options> = {}): S3Options {
  return {
    endpoint: server.endpoint,
    region: 'nowhere',
    bucket: 'bucket',
    prefix: 'store/',
    credentials: { accessKeyId: 'right', secretAccessKey: 'secret' },
    ...changes,
  };
}

/** The signal of a caller without a time-out. */
const patient = new AbortController().signal;

async function codeOf(call: Promise<unknown>): Promise<unknown> {
  return call.then(() => 'done', errorCode);
}

beforeEach(async () => {
  server = await new S3Server().start();
  objects = await openS3(optionsOf());
});

afterEach(async () => {
  objects.close();
  await server.stop();
});

test('objects are written once, read in parts, and removed', async () => {
  const bytes = Buffer.from('0123456789');
  await objects.put('a', bytes, patient);
  expect([...server.objects.keys()]).toEqual(['store/a']);
  expect(Buffer.from(await objects.read('a', 2, 3, patient)).toString()).toBe('234');
  expect(Buffer.from(await objects.read('a', 8, 100, patient)).toString()).toBe('89');
  expect(await objects.read('a', 10, 5, patient)).toHaveLength(0);
  expect(await codeOf(objects.put('a', Buffer.from('other'), patient))).toBe('TIERING_PREFIX_TAKEN');
  await objects.remove('a', patient);
  await objects.remove('a', patient);
  expect(await codeOf(objects.read('a', 0, 1, patient))).toBe('TIERING_OBJECT_MISSING');
});

test('a long object goes up in one piece, and is whole', async () => {
  await objects.put('large', LARGE, patient);
  expect(Buffer.compare(server.objects.get('store/large')!, LARGE)).toBe(0);
  expect(server.requests.filter((method) => method === 'PUT')).toHaveLength(1);
});

test('a read goes into the buffer of the caller', async () => {
  await objects.put('a', Buffer.from('0123456789'), patient);
  const memory = new Uint8Array(5);
  for (const [offset, expected] of [
    [2, '23456'],
    [7, '789'],
  ] as const) {
    const found = await objects.read('a', offset, 5, patient, memory);
    expect([found.buffer === memory.buffer, Buffer.from(found).toString()]).toEqual([true, expected]);
  }
});

test.for([Buffer.from('short'), LARGE])('an upload whose response is lost is recognised', async (bytes) => {
  server.fault = 'lose the answer to an upload';
  await objects.put('a', bytes, patient);
  expect(Buffer.compare(server.objects.get('store/a')!, bytes)).toBe(0);
});

test.for(['busy', 'cut'] as const)('a read is repeated after a response that is %s', async (fault) => {
  await objects.put('a', Buffer.from('0123456789'), patient);
  server.fault = fault;
  expect(Buffer.from(await objects.read('a', 0, 10, patient)).toString()).toBe('0123456789');
});

test.for(['hang', 'busy', 'cut'] as const)(
  'a server that is always %s is left when the caller gives up',
  async (fault) => {
    await objects.put('a', Buffer.from('0123456789'), patient);
    Object.assign(server, { fault, isLasting: true });
    const codeAfterAbort = async (call: (signal: AbortSignal) => Promise<unknown>): Promise<unknown> => {
      const caller = new AbortController();
      const requestsBefore = server.requests.length;
      const code = codeOf(call(caller.signal));
      await until(() => server.requests.length > requestsBefore);
      caller.abort();
      return Promise.race([code, setImmediate('still waits')]);
    };
    expect(await codeAfterAbort((signal) => objects.read('a', 0, 10, signal))).toBe('TIERING_UNAVAILABLE');
    expect(await codeAfterAbort((signal) => objects.put('b', Buffer.from('b'), signal))).toMatch(
      /^(done|TIERING_UNAVAILABLE)$/,
    );
  },
);

test('causes have their codes', async () => {
  const codeWith = async (changes: Partial<S3Options>): Promise<unknown> => {
    const other = await openS3(optionsOf(changes));
    try {
      return await codeOf(other.read('a', 0, 1, patient));
    } finally {
      other.close();
    }
  };
  expect(await codeWith({ bucket: 'other' })).toBe('TIERING_BUCKET_MISSING');
  expect(await codeWith({ credentials: { accessKeyId: 'wrong', secretAccessKey: 'w' } })).toBe(
    'TIERING_DENIED',
  );
  expect(await codeWith({})).toBe('TIERING_OBJECT_MISSING');
  await server.stop();
  expect(await codeWith({})).toBe('TIERING_UNAVAILABLE');
  await expect(objects.read('a', 0, 1, patient)).rejects.toThrow('cannot read a: ECONNREFUSED');
});

test('credentials may be a function, and end', async () => {
  let asked = 0;
  const credentials = async (): Promise<{
    accessKeyId: string;
    secretAccessKey: string;
    expiration: Date;
  }> => {
    asked += 1;
    return { accessKeyId: 'right', secretAccessKey: 's', expiration: new Date(systemTime() + 1_000) };
  };
  const other = await openS3(optionsOf({ credentials }));
  await other.put('a', Buffer.from('a'), patient);
  await other.put('b', Buffer.from('b'), patient);
  expect(asked).toBeGreaterThan(1);
  other.close();
});

test.for([
  { endpoint: '' },
  { region: '' },
  { bucket: '' },
  { credentials: undefined },
  { credentials: null },
])('nothing is looked for that is not given: %o', async (missing) => {
  expect(await codeOf(openS3(optionsOf(missing as never)))).toBe('VALIDATION_TYPE');
  expect(server.requests).toEqual([]);
});

/** What a program beside this file prints, if it ends. */
async function printed(name: string, ...words: string[]): Promise<string> {
  const program = fileURLToPath(new URL(name, import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [program, ...words]);
  return stdout.trim();
}

test('a program ends although a server has not sent all of a response', async () => {
  await objects.put('a', Buffer.from('0123456789'), patient);
  Object.assign(server, { fault: 'stop in the middle', isLasting: true });
  expect(await printed('leaving-program.ts', server.endpoint)).toBe('given up');
});

test('a missing client is reported, and only a tier with a bucket needs it', async () => {
  expect(await printed('without-client.ts')).toBe('TIERING_CLIENT_MISSING');
});
