/** Proves that a client which loses its connection misses no change, and sees none twice. */
import { until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { request } from '../request.ts';
import { served } from '../served.ts';

interface Event {
  readonly id: string | undefined;
  readonly event: string | undefined;
  readonly data: unknown;
}

/** Reads events until `isEnough`, and leaves. */
async function events(
  url: string,
  isEnough: (events: readonly Event[]) => boolean,
  headers: Record<string, string> = {},
): Promise<Event[]> {
  const controller = new AbortController();
  const response = await fetch(url, { headers, signal: controller.signal });
  expect(response.headers.get('content-type')).toBe('text/event-stream; charset=utf-8');
  const found: Event[] = [];
  let text = '';
  for await (const chunk of response.body!.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    const blocks = text.split('\n\n');
    text = blocks.pop()!;
    for (const block of blocks) {
      const fields = Object.fromEntries(block.split('\n').map((line) => line.split(/: (.*)/s).slice(0, 2)));
      const { id, event, data } = fields as Record<string, string>;
      found.push({ id, event, data: data === undefined ? undefined : JSON.parse(data) });
    }
    if (isEnough(found)) break;
  }
  controller.abort();
  return found;
}

const changes = (found: readonly Event[]): readonly Event[] =>
  found.filter(({ event }) => event !== undefined);

test('the id of the last event is where the next connection begins', async () => {
  await using server = await served();
  const { engine, url } = server;
  for (let index = 0; index < 30; index += 1) await engine.put(`key ${index % 3}`, `${index}`);
  await engine.delete('key 0');
  const seen: Event[] = [];
  let id = '0';
  while (seen.length < 31) {
    const found = await events(`${url}/watch`, (all) => all.length > 1, { 'last-event-id': id });
    // A client may lose its connection after any event.
    const kept = found.slice(0, 2 + (seen.length % 4));
    id = kept.at(-1)!.id!;
    seen.push(...changes(kept));
  }
  expect(seen.map(({ data }) => (data as { value?: string }).value)).toEqual([
    ...Array.from({ length: 30 }, (_, index) => `${index}`),
    undefined,
  ]);
  expect(seen.at(-1)).toMatchObject({ event: 'delete', data: { key: 'key 0' } });
});

test('a watch sends new changes of its keys, and no hidden ones', async () => {
  await using server = await served();
  const { engine, url } = server;
  await engine.put('a/1', 'old');
  const reading = events(`${url}/watch?prefix=a`, (all) => changes(all).length >= 2);
  // The first id comes when the watch has begun.
  await events(`${url}/watch`, (all) => all.length > 0);
  let isRead = false;
  void reading.then(() => (isRead = true));
  await until(async () => {
    await engine.putMany([
      ['auth/user/usr-x', 'hidden'],
      ['b', 'other'],
      ['a/2', 'new'],
    ]);
    return isRead;
  });
  const found = changes(await reading);
  expect(new Set(found.map(({ data }) => (data as { key: string }).key))).toEqual(new Set(['a/2']));
  await engine.flush();
});

test('a position that cannot be read from is refused before the events begin', async () => {
  await using server = await served(
    {},
    { maxSegmentSize: 4096, compactionIntervalMs: 0, tombstoneGraceMs: 0 },
  );
  const { engine, url } = server;
  expect((await request(`${url}/watch?since=99`)).status).toBe(410);
  expect((await request(`${url}/watch?since=nowhere`)).status).toBe(400);
  for (let index = 0; index < 200; index += 1) await engine.put('key', 'x'.repeat(200));
  await engine.runCompactionNow();
  expect(await request(`${url}/watch?since=1`)).toMatchObject({
    status: 410,
    json: { code: 'ENGINE_SEQUENCE_COMPACTED' },
  });
});

test('a server that stops ends its watches', async () => {
  const server = await served();
  const reading = events(`${server.url}/watch`, () => false);
  await events(`${server.url}/watch`, (all) => all.length > 0);
  await server[Symbol.asyncDispose]();
  expect((await reading).length).toBeGreaterThan(0);
});

test('values=false leaves the values out', async () => {
  await using server = await served();
  await server.engine.put('a', 'one');
  const found = await events(`${server.url}/watch?since=0&values=false`, (all) => changes(all).length > 0);
  expect(changes(found)).toEqual([
    {
      id: '1',
      event: 'set',
      data: { key: 'a', encoding: 'utf8', version: 1, timestamp: expect.any(Number) },
    },
  ]);
});
