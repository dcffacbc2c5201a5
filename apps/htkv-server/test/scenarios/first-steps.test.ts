/** Proves what a newcomer does: start, store a value, kill the server, start it again, and the value is there. */
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

import { IS_FULL_SCALE } from '@htkv/development/trials';
import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { addressOf, freshDirectory, run, start } from '../program.ts';

test('acknowledged writes survive kill -9, and a signal ends the program cleanly', async () => {
  const env = { DATA_DIR: join(freshDirectory(), 'data') };
  const first = start([], env);
  const values = `${await addressOf(first)}/values`;
  const put = async (key: number): Promise<number> =>
    (await fetch(`${values}/${key}`, { method: 'PUT', body: `value ${key}` })).status;
  expect(await Promise.all(Array.from({ length: 100 }, (_, key) => put(key)))).toEqual(Array(100).fill(201));
  first.kill('SIGKILL');
  await once(first, 'exit');

  const second = start([], env);
  const url = await addressOf(second);
  for (let key = 0; key < 100; key += 1) {
    expect(await (await fetch(`${url}/values/${key}`)).text()).toBe(`value ${key}`);
  }
  if (!has('signals')) return;
  const exited = once(second, 'exit');
  const watch = await fetch(`${url}/watch`);
  second.kill('SIGTERM');
  expect(await exited).toEqual([0, null]);
  // The watch ended with the server, without an error.
  expect(await watch.text()).toMatch(/^id: \d+\n\n$/);
});

test.runIf(has('signals'))('lines of the log are JSON, and name their request', async () => {
  const program = start([], { DATA_DIR: join(freshDirectory(), 'data'), LOG_LEVEL: 'debug' });
  const lines = text(program.stderr);
  const url = await addressOf(program);
  await fetch(`${url}/values/a%0A{"level":60}`);
  program.kill('SIGTERM');
  const logged = (await lines)
    .trimEnd()
    .split('\n')
    .map(
      (line) => JSON.parse(line) as { readonly msg: string; readonly reqId?: string; readonly url?: string },
    );
  expect(logged.find(({ msg }) => msg === 'request')).toMatchObject({
    reqId: expect.stringMatching(/^req-/),
    url: '/values/a%0A%7B%22level%22:60%7D',
    status: 404,
  });
});

test.runIf(IS_FULL_SCALE)('init prints a token once, which the server accepts', async () => {
  const env = { DATA_DIR: join(freshDirectory(), 'data'), HTKV_MASTER_KEY: 'ab'.repeat(32) };
  const made = await run(['init'], env);
  expect(made).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^key-[0-9a-f]{16}\.[0-9a-f]{64}\n$/),
  });
  expect(await run(['init'], env)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('already has users'),
  });

  const url = await addressOf(start([], env));
  expect((await fetch(`${url}/count`)).status).toBe(401);
  const headers = { authorization: `Bearer ${made.stdout.trim()}` };
  expect(await (await fetch(`${url}/count`, { headers })).json()).toEqual({ count: 0 });
  expect((await fetch(`${url}/admin/users`, { headers })).status).toBe(200);
});
