/** Proves that a batch is applied whole or not at all, by its conditions, and that several keys are read at once. */
import { afterAll, beforeAll, expect, test } from 'vitest';

import { sendJson } from '../request.ts';
import { served, type Served } from '../served.ts';

let server: Served;
beforeAll(async () => {
  server = await served();
});
afterAll(() => server[Symbol.asyncDispose]());

const batch = (body: unknown): ReturnType<typeof sendJson> => sendJson(`${server.url}/batch`, body);
const read = async (...keys: string[]): Promise<unknown> =>
  (await sendJson(`${server.url}/read`, { keys })).json;

test('sets and deletes are one unit', async () => {
  const commands = [
    { type: 'set', key: 'a', value: '1' },
    { type: 'set', key: 'ff', value: '00', encoding: 'hex' },
    { type: 'delete', key: 'none' },
  ];
  const { status, json } = await batch({ commands });
  const { versions } = json as { versions: (number | null)[] };
  expect([status, json]).toEqual([
    200,
    {
      applied: true,
      outcomes: ['applied', 'applied', 'removed'],
      existed: [false, false, false],
      versions: [server.engine.getEntry('a')!.version, expect.any(Number), null],
      sequence: server.engine.latestSequence(),
    },
  ]);
  expect(await read('a', 'b')).toMatchObject({
    entries: [{ key: 'a', value: '1', version: versions[0] }, null],
  });
  expect(server.engine.get(new Uint8Array([0xff]))).toEqual(new Uint8Array([0]));
});

test('conditions on keys and ranges decide about all of it', async () => {
  const { version } = server.engine.getEntry('a')!;
  const set = { type: 'set', key: 'b', value: '2' };
  const refusals = [
    { commands: [set], conditions: [{ key: 'a' }] },
    { commands: [set], conditions: [{ key: 'a', version: version + 1 }] },
    { commands: [set], ranges: [{ prefix: 'a', versions: [] }] },
    { commands: [set, { ...set, ifPresent: true, key: 'c' }], atomic: 'allOrNothing' },
  ];
  for (const refusal of refusals) expect((await batch(refusal)).json).toMatchObject({ applied: false });
  expect(server.engine.has('b')).toBe(false);
  const ranges = [{ prefix: 'a', versions: [['a', version]] }];
  expect((await batch({ commands: [set], ranges, conditions: [{ key: 'a', version }] })).json).toMatchObject({
    applied: true,
  });
});

test('a key that no store takes refuses the batch', async () => {
  const commands = ['small', 'k'.repeat(70_000)].map((key) => ({ type: 'set', key, value: '' }));
  expect(await batch({ commands })).toMatchObject({ status: 400, json: { code: 'VALIDATION_RANGE' } });
  expect(server.engine.has('small')).toBe(false);
});

test('hidden keys are no part of a range, and no part of a batch', async () => {
  await server.engine.putMany([
    ['auth/user/usr-x', 'x'],
    ['auth0', ''],
  ]);
  const versions = [['auth0', server.engine.getEntry('auth0')!.version]];
  const set = { type: 'set', key: 'c', value: '3' };
  expect((await batch({ commands: [set], ranges: [{ prefix: 'auth', versions }] })).json).toMatchObject({
    applied: true,
  });
  const forbidden = { status: 403, json: { code: 'SERVER_FORBIDDEN' } };
  expect(await batch({ commands: [{ type: 'delete', key: 'auth/user/usr-x' }] })).toMatchObject(forbidden);
  expect(await batch({ commands: [set], conditions: [{ key: 'auth/user/usr-x' }] })).toMatchObject(forbidden);
  expect(await sendJson(`${server.url}/read`, { keys: ['auth/user/usr-x'] })).toMatchObject(forbidden);
  expect(server.engine.has('auth/user/usr-x')).toBe(true);
});

test.for([
  {},
  { commands: 'all' },
  { commands: [{ type: 'set', key: 'x' }] },
  { commands: [{ type: 'put', key: 'x', value: '' }] },
  { commands: [{ type: 'set', key: 'x', value: '', ttl: 1, expiresAt: 1 }] },
  { commands: [{ type: 'set', key: 'x', value: '', ifVersion: 0 }] },
  { commands: [{ type: 'set', key: 'x', value: '', unknown: 1 }] },
  { commands: [{ type: 'delete', key: 'x', value: '' }] },
  { commands: [{ type: 'set', key: 'x', value: 'a', encoding: 'base64' }] },
  { commands: [{ type: 'set', key: '\uD800', value: '' }] },
  { commands: [], unknown: 1 },
  { commands: [], atomic: 'sometimes' },
] as const)('%o is refused', async (body) => {
  expect(await batch(body)).toMatchObject({ status: 400, json: { code: 'SERVER_REQUEST_INVALID' } });
  expect(server.engine.has('x')).toBe(false);
});
