/**
 * Writes and checks through the Service until it gets SIGTERM: `client.ts NAME`. It then reads back the writes that any client has had
 * acknowledged, and prints what has happened. It exits with 1 after a wrong result, and with 3 after a failed call.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

import type * as Client from '../../packages/client/src/index.ts';

const URL_OF_SERVICE = 'http://htkv:8080';
const ACKNOWLEDGED = '/state/acknowledged';
/** The build in the image. */
const ENTRY = '/state/app/dist/client/index.js';
const PAUSE_MS = 200;

const { HttpStore } = (await import(ENTRY)) as typeof Client;
const name = process.argv[2]!;
const token = process.env['HTKV_TOKEN']!;
const store = new HttpStore(URL_OF_SERVICE, { token });
const acknowledged = existsSync(ACKNOWLEDGED) ? readFileSync(ACKNOWLEDGED, 'utf8').trimEnd().split('\n') : [];
const counts = { calls: 0, slowestMs: 0, failed: [] as string[], wrong: [] as string[] };
const stop = new AbortController();
let [serial, increments, unknownIncrements] = [0, 0, 0];

process.on('SIGTERM', () => stop.abort());
await put();
process.stdout.write('started\n');
await Promise.all([put, get, getOnce, increment].map(repeat));
const found = new Map<string, string>();
for await (const [key, value] of store.entries({ prefix: 'key:' })) found.set(textOf(key), textOf(value));
counts.wrong.push(...acknowledged.filter((key) => found.get(key) !== valueOf(key)));
await store.close();
process.stdout.write(
  `${JSON.stringify({ ...counts, failed: counts.failed.length, first: counts.failed.slice(0, 5), acknowledged: acknowledged.length })}\n`,
);
if (counts.failed.length > 0) process.exitCode = 3;
if (counts.wrong.length > 0) process.exitCode = 1;

async function repeat(call: () => Promise<void>): Promise<void> {
  for (; !stop.signal.aborted; await sleep(PAUSE_MS)) {
    const beganAt = performance.now();
    await call().catch(({ code, message }: NodeJS.ErrnoException) =>
      counts.failed.push(`${new Date().toISOString().slice(11, 19)} ${call.name} ${code ?? message}`),
    );
    counts.calls += 1;
    counts.slowestMs = Math.max(counts.slowestMs, Math.round(performance.now() - beganAt));
  }
}

async function put(): Promise<void> {
  const key = `key:${name}:${(serial += 1)}`;
  await store.put(key, valueOf(key));
  acknowledged.push(key);
  appendFileSync(ACKNOWLEDGED, `${key}\n`);
}

async function get(): Promise<void> {
  const key = someKey();
  if (textOf(await store.get(key)) !== valueOf(key)) counts.wrong.push(key);
}

/** As curl does: on a new connection, and without a retry. */
function getOnce(): Promise<void> {
  const options = {
    agent: false,
    headers: { authorization: `Bearer ${token}` },
    signal: AbortSignal.timeout(20_000),
  };
  return new Promise((resolve, reject) => {
    request(`${URL_OF_SERVICE}/values/${encodeURIComponent(someKey())}`, options, (response) => {
      response.resume();
      if (response.statusCode === 200) resolve();
      else reject(new Error(`status ${response.statusCode}`));
    })
      .on('error', reject)
      .end();
  });
}

async function increment(): Promise<void> {
  unknownIncrements += 1;
  const sum = await store.increment(`counter:${name}`);
  unknownIncrements -= 1;
  increments += 1;
  if (sum < increments || sum > increments + unknownIncrements) counts.wrong.push(`counter ${sum}`);
}

function someKey(): string {
  return acknowledged[Math.floor(Math.random() * acknowledged.length)]!;
}

/** Long enough to be sharded. */
function valueOf(key: string): string {
  return key.padEnd(1000, '.');
}

function textOf(bytes: Uint8Array | undefined): string {
  return new TextDecoder().decode(bytes);
}
