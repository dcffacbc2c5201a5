/**
 * Proves that a write with an `Idempotency-Key` is made once, in one commit, and gets its first response at
 * any node.
 */
import { until } from '@htkv/development/real-time';
import { expect, test, vi } from 'vitest';

import { servedPair } from './served-cluster.ts';

const KEY = { 'idempotency-key': 'the request' };
const set = (key: string, more: object = {}): object => ({ type: 'set', key, value: 'v', ...more });
const taken = set('there', { ifAbsent: true });

test.for([
  ['a put', 'PUT /values/new', 'v', 201],
  ['a delete', 'DELETE /values/there', undefined, 204],
  ['a delete of nothing', 'DELETE /values/absent', undefined, 404],
  ['an increment', 'POST /counters/n?by=5', undefined, 200],
  ['a batch of which a part is refused', 'POST /batch', { commands: [set('new'), taken] }, 409],
  ['such a batch with a mode', 'POST /batch', { commands: [set('new'), taken], atomic: 'allOrNothing' }, 200],
  ['a range of several commits', 'DELETE /entries?prefix=many', undefined, 200],
] as const)(
  '%s gets the same answer at another node, and changes nothing there',
  async ([, line, body, status]) => {
    const { a, b } = await servedPair();
    await a.cluster.putMany([
      ['there', 'v'],
      ...Array.from({ length: 1030 }, (_, index) => [`many${index}`, ''] as const),
    ]);
    const marked = vi.spyOn(a.cluster.local, 'commit');
    const first = await a.send(line, body, KEY);
    expect(first.status).toBe(status);
    expect(marked.mock.calls.filter(([, options]) => options?.requestId !== undefined)).toHaveLength(1);
    if (line.includes('/entries')) expect(first.json).toEqual({ deleted: 1030 });
    await a.stop();
    await b.cluster.putMany([
      ['there', 'again'],
      ['absent', 'again'],
      ['many', 'again'],
    ]);
    const before = await b.cluster.versions().toArray();

    const again = await b.send(line, body, KEY);
    expect([again.status, again.text, again.headers.get('etag')]).toEqual([
      status,
      first.text,
      first.headers.get('etag'),
    ]);
    expect(again.headers.get('idempotency-replayed')).toBe('true');
    expect(await b.cluster.versions().toArray()).toEqual(before);
    expect((await b.send('PUT /values/other', 'v', KEY)).json).toMatchObject({ code: 'SERVER_KEY_REUSED' });
  },
);

test('increments that are sent to two nodes at once are each made once', async () => {
  const { a, b } = await servedPair();
  const sums = await Promise.all(
    Array.from({ length: 10 }, (_, request) =>
      Promise.all(
        [a, b].map(async (node) => {
          for (;;) {
            const { status, json } = await node.send('POST /counters/n', undefined, {
              'idempotency-key': `${request}`,
            });
            if (status === 200) return (json as { value: number }).value;
            expect(json).toMatchObject({ code: 'SERVER_BUSY' });
          }
        }),
      ),
    ),
  );
  expect(sums.toSorted(([left], [right]) => left! - right!)).toEqual(
    sums.map((_, index) => [index + 1, index + 1]),
  );
});

test.for(['perItem', 'allOrNothing'])(
  'a try that is late is not applied after another was refused (%s)',
  async (atomic) => {
    const { a, b } = await servedPair();
    await a.cluster.put('there', 'old');
    vi.spyOn(a.cluster, 'silenceMs', 'get').mockReturnValue(0);
    const body = { atomic, commands: [taken] };
    const held = Promise.withResolvers<void>();
    const commit = a.cluster.local.commit.bind(a.cluster.local);
    const late = vi
      .spyOn(a.cluster.local, 'commit')
      .mockImplementation((...all) => held.promise.then(() => commit(...all)));
    const first = a.send('POST /batch', body, KEY);
    await until(() => late.mock.calls.length > 0);

    const refusal = await b.send('POST /batch', body, KEY);
    expect(refusal.json).toMatchObject({ applied: false, outcomes: ['conflict'] });
    await b.cluster.delete('there');
    held.resolve();
    expect((await first).json).toEqual(refusal.json);
    expect(await b.cluster.has('there')).toBe(false);
    expect((await a.send('POST /batch', body, KEY)).json).toEqual(refusal.json);
  },
);

test.for([
  ['a put', 'PUT /values/new', 'v', 201],
  ['a put that is refused', 'POST /batch', { commands: [taken] }, 200],
  ['a delete', 'DELETE /values/there', undefined, 204],
  ['a delete of nothing', 'DELETE /values/absent', undefined, 404],
  ['an increment', 'POST /counters/n?by=5', undefined, 200],
  ['a batch of which a part is refused', 'POST /batch', { commands: [taken, set('new')] }, 409],
  ['such a batch with a mode', 'POST /batch', { commands: [taken, set('new')], atomic: 'allOrNothing' }, 200],
  ['a range', 'DELETE /entries?prefix=there', undefined, 200],
] as const)(
  '%s in a namespace is answered as without a key, and again at another node',
  async ([, line, body, status]) => {
    const { a, b } = await servedPair();
    const within = (name: string, path: string = line): string => path.replace(' ', ` /ns/${name}`);
    for (const name of ['plain', 'shop']) {
      await a.send(`PUT /ns/${name}`, { maxKeys: 10 });
      await a.send(within(name, 'PUT /values/there'), 'v');
    }
    const withoutVersions = ({ text }: { text: string }): string => text.replaceAll(/\d{2,}/g, '');
    const plain = await a.send(within('plain'), body);
    const first = await a.send(within('shop'), body, KEY);
    expect([first.status, withoutVersions(first)]).toEqual([status, withoutVersions(plain)]);
    await b.send(within('shop', 'DELETE /entries?prefix=there'));
    await b.send(within('shop', 'PUT /values/absent'), 'again');
    const before = await b.send('GET /ns/shop/entries');

    const again = await b.send(within('shop'), body, KEY);
    expect([
      again.status,
      again.text,
      again.headers.get('etag'),
      again.headers.get('idempotency-replayed'),
    ]).toEqual([status, first.text, first.headers.get('etag'), 'true']);
    expect((await b.send('GET /ns/shop/entries')).text).toBe(before.text);
  },
);

test('writes to a namespace that are sent to two nodes at once get one answer, also at its limit', async () => {
  const { a, b } = await servedPair();
  await a.send('PUT /ns/shop', { maxKeys: 10 });
  const answerAt = async (node: typeof a, request: number): Promise<unknown> => {
    for (;;) {
      const once = { 'idempotency-key': `${request}`, 'if-none-match': '*' };
      const { status, headers, json } = await node.send(`PUT /ns/shop/values/${request}`, 'v', once);
      if (status === 201) return headers.get('etag');
      expect(json).toMatchObject({ code: 'SERVER_BUSY' });
    }
  };
  for (let request = 0; request < 10; request += 1) {
    const tags = await Promise.all([answerAt(a, request), answerAt(b, request)]);
    const stored = (await a.send(`GET /ns/shop/values/${request}`)).headers.get('etag');
    expect(tags).toEqual([stored, stored]);
  }
});
