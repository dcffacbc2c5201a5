/**
 * Proves that a program's own keys below `auth/` are served, and that the records of users and API keys
 * between them are not: the strongest token reads and deletes random ranges, and the responses are compared
 * with a map of the program's keys alone.
 */
import { AUTH_RANGES, createArgon2AesGcmAuth, type AuthService } from '@htkv/auth';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { request, type ErrorResponse } from '../request.ts';
import { served } from '../served.ts';

const NEIGHBOURS = AUTH_RANGES.flatMap(({ gte, lt }) => [gte.slice(0, -1), lt, `${lt}x`]);
const OWN = [
  'auth',
  'auth/',
  'auth/secret/1',
  'auth/session/1',
  'auth/user/',
  'auth/user/42',
  'auth/user/zoe',
  'auth/apikey/stripe',
  'auth0',
  ...NEIGHBOURS,
].toSorted();

test('no range, prefix or key reaches a record, and each reaches the keys around them', async () => {
  let auth!: AuthService;
  await using server = await served(
    {},
    {},
    (engine) => (auth = createArgon2AesGcmAuth(engine, new Uint8Array(32))),
  );
  const { engine } = server;
  const { userId } = await auth.createUserWithMetadata('ada', 'a long password', 'metadata');
  await auth.createApiKeyWithMetadata(userId, 'other', 'metadata');
  await auth.verifyPassword('ada', 'a wrong password');
  const [, token] = await auth.createApiKey(userId, 'test', { scopes: ['admin', 'write:auth/'] });
  const send = (method: string, path: string, body?: unknown): Promise<ErrorResponse> =>
    request(server.url + path, {
      method,
      headers: {
        authorization: `Bearer ${token}`,
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  const stored = (): string[] =>
    engine
      .keys()
      .toArray()
      .map((key) => new TextDecoder().decode(key));
  await send('GET', '/count');
  await auth.settled();
  const records = stored();
  expect(AUTH_RANGES.filter(({ gte, lt }) => !records.some((key) => gte <= key && key < lt))).toEqual([]);

  for (const key of [...records, ...OWN]) {
    const answers = [
      await send('POST', '/import', { key, value: '1' }),
      await send('GET', `/values/${encodeURIComponent(key)}`),
      await send('POST', '/batch', { commands: [{ type: 'delete', key }] }),
    ];
    const status = records.includes(key) ? 403 : 200;
    expect(
      answers.map((answer) => answer.status),
      key,
    ).toEqual([status, status, status]);
  }

  const bounds = [...OWN, ...records, ...AUTH_RANGES.map(({ gte }) => gte)];
  await forSeeds('ranges below auth/', 200, async (seed) => {
    await engine.putMany(
      OWN.map((key) => [key, '1']),
      { durability: 'memory' },
    );
    const pick = <Item>(name: string, items: readonly Item[]): Item =>
      items[Math.abs(numberOf(`${seed} ${name}`)) % items.length]!;
    const names = pick('names', [
      ['prefix'],
      ['gte', 'lt'],
      ['gt', 'lte'],
      ['prefix', 'gt'],
      ['lte'],
      ['gte'],
    ]);
    const range: Record<string, string> = Object.fromEntries(names.map((name) => [name, pick(name, bounds)]));
    const { prefix = '', gt = '', gte = '', lt = '~', lte = '~' } = range;
    const inside = OWN.filter(
      (key) => key.startsWith(prefix) && key > gt && key >= gte && key < lt && key <= lte,
    );
    const query = new URLSearchParams(range).toString();
    const exported = await send('GET', `/export?${query}`);
    const counted = await send('GET', `/count?${query}`);
    const deleted = await send('DELETE', `/entries?${query}`);
    const lines = exported.status === 200 ? exported.text.split('\n').slice(0, -1) : [];
    expect(
      lines.map((line) => (JSON.parse(line) as { key: string }).key),
      query,
    ).toEqual(inside);
    const answers = [{ count: inside.length }, { deleted: inside.length }];
    const refusal = expect.objectContaining({ code: 'SERVER_FORBIDDEN' }) as unknown;
    expect([counted.json, deleted.json], query).toEqual(
      exported.status === 200 ? answers : [refusal, refusal],
    );
    expect(stored(), query).toEqual([...records, ...OWN.filter((key) => !inside.includes(key))].toSorted());
  });
  await auth.settled();
});
