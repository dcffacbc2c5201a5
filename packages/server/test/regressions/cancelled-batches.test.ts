/** A batch without `atomic` that a condition cancels is an error over HTTP, so that no caller takes it for partly applied. */
import { HttpStore } from '@htkv/client';
import { expect, test } from 'vitest';

import { served } from '../served.ts';

const FAILING = { type: 'set', key: 'from', value: '0', ifVersion: 77 } as const;
const OTHER = { type: 'set', key: 'to', value: '100' } as const;
const CANCELLED = { code: 'SERVER_BATCH_CANCELLED', error: expect.stringContaining('commands[1]') as string };

test.for([
  [{ commands: [OTHER, FAILING] }, 409, CANCELLED],
  [{ commands: [OTHER, FAILING], atomic: 'allOrNothing' }, 200, { outcomes: ['applied', 'conflict'] }],
  [{ commands: [FAILING, FAILING] }, 200, { outcomes: ['conflict', 'conflict'] }],
  [{ commands: [OTHER], conditions: [{ key: 'from', version: 77 }] }, 200, { outcomes: ['conflict'] }],
] as const)('%j writes nothing, and gets %i alone and in a group', async ([batch, status, body]) => {
  await using server = await served();
  const post = (path: string, sent: object): Promise<Response> =>
    fetch(`${server.url}/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(sent),
    });
  const alone = await post('batch', batch);
  expect({ status: alone.status, body: await alone.json() }).toMatchObject({ status, body });
  const group = await post('batch/group', { batches: [{ idempotencyKey: 'a', batch }] });
  expect(await group.json()).toMatchObject({ status, body });
  expect(server.engine.has('to')).toBe(false);
});

test('a client gets the outcomes, also of a batch with both conditions and versions', async () => {
  await using server = await served();
  await using client = new HttpStore(server.url);
  for (const other of [OTHER, { ...OTHER, version: 5 }])
    expect(await client.commit([other, FAILING])).toMatchObject({
      applied: false,
      outcomes: ['applied', 'conflict'],
    });
  expect(server.engine.has('to')).toBe(false);
});
