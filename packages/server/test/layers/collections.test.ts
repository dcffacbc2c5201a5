/** Proves that a collection batches its requests over HTTP. */
import { HttpStore } from '@htkv/client';
import { collection } from '@htkv/documents';
import { expect, test, vi } from 'vitest';

import { served } from '../served.ts';

test('over HTTP, neither a page nor a putMany takes a request for each document', async () => {
  await using server = await served();
  const send = vi.fn<typeof fetch>(fetch);
  const orders = await collection(new HttpStore(server.url, { fetch: send }), 'orders', {
    indexes: {
      serial: { of: (order: { serial: number }) => order.serial, unique: true },
      day: () => new Date(0),
    },
  });
  const requestsOf = (call: Promise<unknown>): Promise<number> =>
    call.then(() => send.mock.calls.splice(0).length);
  await requestsOf(orders.ready());
  expect(await requestsOf(orders.putMany(Array.from({ length: 300 }, (_, serial) => ({ serial }))))).toBe(3);
  expect(await requestsOf(orders.by.serial.page({ limit: 200 }))).toBe(2);
});
