/** Proves that the service of `docs/operate/production.md` reports its health, stops cleanly, and survives the loss of its directory. */

import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

import { expect, onTestFinished, test } from 'vitest';

import { blocksOf } from './manual-programs.ts';
import { Project } from './manual-project.ts';

const PAGE = 'docs/operate/production.md';
const VARIABLES = { DATA_DIR: './data', BACKUP_URL: undefined, HOST: '127.0.0.1', PORT: '0' };
/** As a shell expands it without `BACKUP_URL`. */
const DRILL = blocksOf(PAGE, 'sh syntax')[0]!.replace(/\$\{BACKUP_URL:-(.*?)\}/, '$1');

interface Service {
  /** Expects status 200, and resolves with the body. */
  request(method: string, path: string): Promise<unknown>;
  /** Expects exit code 0, and resolves with the standard error output. */
  stop(signal: NodeJS.Signals): Promise<string>;
}

async function start(project: Project): Promise<Service> {
  const child = project.start({ name: 'service.mjs', text: blocksOf(PAGE, 'js')[0]! }, VARIABLES);
  const exited = once(child, 'exit');
  const errors = text(child.stderr);
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exited;
  });
  const line = await createInterface(child.stdout)[Symbol.asyncIterator]().next();
  if (line.done === true) throw new Error(`the service did not start: ${await errors}`);
  const url = line.value.replace('listening on ', '');
  return {
    async request(method, path) {
      const response = await fetch(url + path, { method, headers: { connection: 'close' } });
      expect(response.status).toBe(200);
      return response.json();
    },
    async stop(signal) {
      child.kill(signal);
      expect(await exited, await errors).toEqual([0, null]);
      return errors;
    },
  };
}

test('the service stops at a signal, and restores a lost directory', async () => {
  const project = new Project();
  const first = await start(project);
  expect(await first.request('POST', '/visits')).toBe(1);
  const health = await first.request('GET', '/health');
  expect(health).toMatchObject({ isWritable: true, damagedRegions: 0 });
  expect(health).toHaveProperty('backup.lagMs');
  expect(await first.stop('SIGTERM')).toContain('BACKUP_NOT_FOUND');

  rmSync(join(project.directory, VARIABLES.DATA_DIR), { recursive: true });
  const second = await start(project);
  expect(project.htkvctl(DRILL).trim()).toBe('1');
  expect(await second.request('POST', '/visits')).toBe(2);
  expect(await second.stop('SIGINT')).not.toContain('BACKUP_NOT_FOUND');
});

test('two processes overlap on one directory, and the backup has all writes', async () => {
  const project = new Project();
  const [old, next] = [await start(project), await start(project)];
  expect(await old.request('POST', '/visits')).toBe(1);
  expect(await next.request('POST', '/visits')).toBe(2);
  expect(await next.request('GET', '/health')).toHaveProperty('backup.lagMs');
  await old.stop('SIGTERM');
  expect(await next.request('POST', '/visits')).toBe(3);
  await next.stop('SIGTERM');
  expect(project.htkvctl(DRILL).trim()).toBe('3');
});
