/**
 * Proves that several threads are one server: whichever responds, a client finds the same data, limits and
 * figures, and when one of them dies nothing is lost.
 */
import { once } from 'node:events';
import { createServer, request as httpRequest } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Worker } from 'node:worker_threads';

import { HttpStore } from '@htkv/client';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { runServer } from '@htkv/server';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

const program = new URL('./http-program.ts', import.meta.url);
/** For a machine that is busy with other things. */
/** Enough connections that each thread gets some. */
const MANY = 64;

interface Running {
  readonly url: string;
  /** The HTTP worker threads, including those that have ended. */
  readonly threads: readonly Worker[];
  readonly stop: () => Promise<number>;
}

async function started(env: Record<string, string> = {}): Promise<Running> {
  const threads: Worker[] = [];
  // The commit thread is one too, and says something else.
  const note = (worker: Worker): void =>
    void worker.on('message', (message) => message === 'ready' && threads.push(worker));
  process.on('worker', note);
  let said = '';
  let stop = (): void => undefined;
  const write = (text: string): unknown => (said += text);
  const surroundings = {
    env: { HTTP_PORT: '0', LOG_LEVEL: 'silent', HTTP_THREADS: '2', DATA_DIR: freshDirectory(), ...env },
    stdout: { write },
    stderr: { write },
    once: (_signal: string, listener: () => void) => (stop = listener),
  };
  const code = runServer([], surroundings, '1.2.3', program);
  const end = async (): Promise<number> => {
    stop();
    process.off('worker', note);
    return code;
  };
  onTestFinished(async () => void (await end()));
  await expect.poll(() => said).toMatch(/ is served at /);
  return { url: /http:\S+/.exec(said)![0], threads, stop: end };
}

/** A request on a connection of its own; status 0 if it breaks. */
function send(
  url: string,
  method = 'GET',
  body = '',
  type = 'text/plain',
): Promise<{ status: number; text: string }> {
  return new Promise((resolve) => {
    const headers = body === '' ? {} : { 'content-type': type };
    httpRequest(url, { method, agent: false, headers }, (response) => {
      let text = '';
      response
        .on('data', (data) => (text += String(data)))
        .on('end', () => resolve({ status: response.statusCode ?? 0, text }))
        .on('error', () => resolve({ status: 0, text }));
    })
      .on('error', () => resolve({ status: 0, text: '' }))
      .end(body);
  });
}

const many = <Result>(work: (index: number) => Promise<Result>): Promise<Result[]> =>
  Promise.all(Array.from({ length: MANY }, (_, index) => work(index)));

test('data, figures and limits of namespaces are those of the whole server', async () => {
  const { url, threads, stop } = await started();
  expect(threads).toHaveLength(1);
  const written = await many((index) => send(`${url}/values/${index}`, 'PUT', `value ${index}`));
  expect(written.map(({ status }) => status)).toEqual(Array(MANY).fill(201));
  const read = await many((index) => send(`${url}/kv/${index}`));
  expect(read.map(({ text }) => JSON.parse(text) as unknown)).toEqual(
    Array.from({ length: MANY }, (_, index) => ({
      key: `${index}`,
      value: `value ${index}`,
      tier: 'memory',
    })),
  );

  // Each scrape comes to another thread, and has the requests of all.
  const scrapes = await many(async () => (await send(`${url}/metrics`)).text);
  const count = 'http_request_duration_seconds_count{method="PUT",route="/values/*",status_code="201"}';
  for (const text of scrapes) expect(text.split('\n')).toContain(`${count} ${MANY}`);
  expect(scrapes[0]).toContain(`\nhtkv_memory_reads_total ${MANY}\n`);
  expect(JSON.parse((await send(`${url}/stats`)).text)).toMatchObject({
    disk_entries: MANY,
    memory_hit_rate: 1,
  });

  await send(`${url}/ns/shop`, 'PUT', '{"maxKeys":10}', 'application/json');
  const limited = await many((index) => send(`${url}/ns/shop/values/${index}`, 'PUT', 'x'));
  expect(limited.filter(({ status }) => status === 201)).toHaveLength(10);
  expect(limited.filter(({ status }) => status === 507)).toHaveLength(MANY - 10);
  expect((await send(`${url}/nowhere`)).status).toBe(404);
  expect(await stop()).toBe(0);
});

test.runIf(IS_FULL_SCALE)('every thread reads offloaded values', async () => {
  const DATA_DIR = freshDirectory();
  const objects = new MemoryObjects();
  const engine = await SingleNodeEngine.open({ dataDir: DATA_DIR });
  const tier = await TieredStore.open(engine, { objects, intervalMs: 0 });
  const valueOf = (index: number): string => `${index} `.repeat(500);
  for (let index = 0; index < MANY; index += 1) await engine.put(`${index}`, valueOf(index));
  expect((await tier.tier.migrate(0)).values).toBe(MANY);
  await tier.close();
  await engine.close();

  const bucket = createServer((asked, response) => {
    const [, start, end] = /bytes=(\d+)-(\d+)/.exec(asked.headers.range ?? '') ?? [];
    const object = objects.objects.get(asked.url!.split(/[/?]/)[2]!)!;
    response.writeHead(206).end(object.subarray(Number(start), Number(end) + 1));
  }).listen(0, '127.0.0.1');
  await once(bucket, 'listening');
  onTestFinished(() => bucket.close().closeAllConnections());
  const endpoint = new URL('http://127.0.0.1:8080');
  endpoint.port = String((bucket.address() as AddressInfo).port);
  const credentials = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };
  const { url, stop } = await started({
    DATA_DIR,
    S3_ENDPOINT: endpoint.origin,
    S3_BUCKET: 'cold',
    ...credentials,
  });
  // The second time, some have come back.
  for (let round = 0; round < 2; round += 1) {
    const read = await many((index) => send(`${url}/values/${index}`));
    expect(read.map(({ text }) => text)).toEqual(Array.from({ length: MANY }, (_, index) => valueOf(index)));
  }
  expect(await stop()).toBe(0);
});

test('the limits apply to the whole server', async () => {
  const { url } = await started({ MAX_WATCHES: '5' });
  const leave = new AbortController();
  const answers = await many(() =>
    fetch(`${url}/watch`, { signal: leave.signal, headers: { connection: 'close' } }),
  );
  expect(answers.filter(({ status }) => status === 200)).toHaveLength(5);
  leave.abort();
  await expect.poll(async () => (await send(`${url}/metrics`)).text).toContain('\nhtkv_watches 0\n');
});

test.runIf(IS_FULL_SCALE)(
  'a thread that dies is replaced, and everything that was answered is there',
  async () => {
    const { url, threads, stop } = await started();
    const acknowledged: number[] = [];
    let isWriting = true;
    const writing = many(async (first) => {
      for (let key = first; isWriting; key += MANY) {
        const { status } = await send(`${url}/values/${key}`, 'PUT', `${key}`);
        if (status === 201) acknowledged.push(key);
      }
    });
    await expect.poll(() => acknowledged.length).toBeGreaterThan(200);
    await threads[0]!.terminate();
    await expect.poll(() => threads.length).toBe(2);
    const before = acknowledged.length;
    await expect.poll(() => acknowledged.length).toBeGreaterThan(before + 200);
    isWriting = false;
    await writing;
    const { count } = JSON.parse((await send(`${url}/count`)).text) as { count: number };
    expect(count).toBeGreaterThanOrEqual(acknowledged.length);
    for (const key of acknowledged.slice(-100))
      expect((await send(`${url}/values/${key}`)).text).toBe(`${key}`);
    // The requests that died with the thread hold no slots.
    await expect
      .poll(async () => (await send(`${url}/metrics`)).text)
      .toContain('\nhttp_requests_in_flight 1\n');
    expect(await stop()).toBe(0);
  },
);

test.runIf(IS_FULL_SCALE)('a port that another server has is refused', async () => {
  const { url } = await started();
  let said = '';
  const write = (text: string): unknown => (said += text);
  const { port: HTTP_PORT } = new URL(url);
  const env = { HTTP_PORT, HTTP_THREADS: '2', DATA_DIR: freshDirectory(), LOG_LEVEL: 'silent' };
  const surroundings = { env, stdout: { write }, stderr: { write }, once: () => undefined };
  expect(await runServer([], surroundings, '1.2.3', program)).toBe(1);
  expect(said).toContain('EADDRINUSE');
});

test('any thread reads from a snapshot, and each request shows one state while other threads write', async () => {
  const { url } = await started();
  await using client = new HttpStore(url);
  const keys = Array.from({ length: 2100 }, (_, index) => `k${String(index).padStart(4, '0')}`);
  await client.putMany(keys.map((key) => [key, '100']));
  const { id } = JSON.parse((await send(`${url}/snapshots`, 'POST')).text) as { id: string };
  await client.put('later', '');
  const counts = await many((index) => send(`${url}/count?${index % 2 === 0 ? 's' : '%73'}napshot=${id}`));
  expect(new Set(counts.map(({ text }) => text))).toEqual(new Set(['{"count":2100}']));
  const elsewhere = await many(() => fetch(`${url}/count?snapshot=${'x'.repeat(32)}`));
  expect(new Set(elsewhere.map(({ status, headers }) => `${status} ${headers.get('connection')}`))).toEqual(
    new Set(['421 close']),
  );

  let isReading = true;
  const transfers = Promise.all(
    [0, 1, 2].map(async () => {
      for (let amount = 1; isReading; amount += 1) {
        const commands = [
          { type: 'set', key: keys[0], value: `${100 - amount}` },
          { type: 'set', key: keys.at(-1), value: `${100 + amount}` },
        ];
        await send(`${url}/batch`, 'POST', JSON.stringify({ commands }), 'application/json');
      }
    }),
  );
  const totalOf = (values: readonly unknown[]): number =>
    values.reduce((sum: number, value) => sum + Number(value), 0);
  const totalIn = ({ text }: { text: string }): number =>
    totalOf(Array.from(text.matchAll(/"value":"(-?\d+)"/g), ([, value]) => value));
  const totals = new Set<number>();
  try {
    for (let round = 0; round < 8; round += 1) {
      totals.add(totalIn(await send(`${url}/entries?prefix=k&limit=3000`)));
      totals.add(totalIn(await send(`${url}/read`, 'POST', JSON.stringify({ keys }), 'application/json')));
      totals.add(totalIn(await send(`${url}/export?prefix=k`)));
      totals.add(totalOf((await client.getMany(keys)).map((value) => Buffer.from(value!).toString())));
    }
  } finally {
    isReading = false;
    await transfers;
  }
  expect(totals).toEqual(new Set([210_000]));
});
