/** Proves that the program serves a damaged store on request, and that no loss of users opens a closed server. */
import { once } from 'node:events';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { createArgon2AesGcmAuth } from '@htkv/auth';
import { SingleNodeEngine } from '@htkv/engine';
import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

import { htkvctl } from '../htkvctl.ts';
import { addressOf, freshDirectory, run, start } from '../program.ts';

const MASTER_KEY = Buffer.alloc(32, 7);

/** A store whose first block is zeroed, with all records of users if it has any. */
async function damagedStore(hasUsers: boolean): Promise<string> {
  const dataDir = freshDirectory();
  const engine = await SingleNodeEngine.open({ dataDir });
  const auth = createArgon2AesGcmAuth(engine, MASTER_KEY);
  if (hasUsers) await auth.createApiKey((await auth.createUser('ada', 'a long password')).userId);
  await engine.put('lost', 'x'.repeat(5000));
  await engine.put('kept', 'value');
  await engine.close();
  const [segment] = globSync(join(dataDir, 'segment-*')) as [string];
  writeFileSync(segment, readFileSync(segment).fill(0, 0, 4096));
  return dataDir;
}

/** The statuses of a read and a write without a token. */
async function statusesWith(env: Record<string, string>): Promise<number[]> {
  const program = start([], env);
  const url = `${await addressOf(program)}/values/kept`;
  const statuses = [(await fetch(url)).status, (await fetch(url, { method: 'PUT', body: 'new' })).status];
  program.kill('SIGTERM');
  expect(await once(program, 'exit')).toEqual(has('signals') ? [0, null] : [null, 'SIGTERM']);
  return statuses;
}

test('the refusal names TOLERATE_DAMAGE, with which the undamaged keys are read', async () => {
  const env = { DATA_DIR: await damagedStore(false), HTTP_THREADS: has('linux') ? '2' : '1' };
  expect(await run([], env)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('TOLERATE_DAMAGE=true'),
  });
  expect(await statusesWith({ ...env, TOLERATE_DAMAGE: 'true' })).toEqual([200, 403]);
});

test('a server that has lost writes of unknown keys says so wherever its values could pass for current', async () => {
  const program = start([], { DATA_DIR: await damagedStore(false), TOLERATE_DAMAGE: 'true' });
  const url = await addressOf(program);
  const get = (path: string): Promise<Response> => fetch(`${url}/${path}`);
  const upTo = Number((await get('values/kept')).headers.get('htkv-uncertain-up-to'));
  expect(upTo).toBeGreaterThan(0);
  expect(await (await get('health')).json()).toMatchObject({ status: 'degraded', readOnly: true });
  expect(await (await get('stats')).json()).toMatchObject({ uncertain_up_to_version: upTo });
  expect(await (await get('metrics')).text()).toMatch(/^htkv_writes_lost 1$/m);
  await expect(get('export').then((response) => response.text())).rejects.toThrow('terminated');
  expect(await htkvctl(['export', '--url', url])).toMatchObject({ code: 5 });
  expect(await htkvctl(['export', '--url', url, '--skip-damaged'])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('kept'),
    stderr: expect.stringContaining('may be outdated'),
  });
  program.kill('SIGTERM');
  await once(program, 'exit');
});

test('a server whose users are lost without a trace stays closed, also after a salvage', async () => {
  const [damaged, saved] = [await damagedStore(true), freshDirectory()];
  const env = { HTKV_MASTER_KEY: MASTER_KEY.toString('hex') };
  expect(await statusesWith({ ...env, DATA_DIR: damaged, TOLERATE_DAMAGE: 'true' })).toEqual([401, 401]);
  expect((await htkvctl(['salvage', damaged, saved])).stderr).toContain('requires a token');
  expect(await statusesWith({ ...env, DATA_DIR: saved })).toEqual([401, 401]);
});
