/** Proves that the service of `docs/operate/production.md` reports its health, stops cleanly, and survives the loss of its directory. */

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, onTestFinished, test } from 'vitest';

import { blocksOf, forWorkspace } from './manual-programs.ts';
import { root } from './repository.ts';

const PAGE = 'docs/operate/production.md';
const NODE_OPTIONS = ['--conditions=built', '--disable-warning=ExperimentalWarning'];
const env = {
  ...process.env,
  DATA_DIR: './data',
  BACKUP_URL: './backup',
  HOST: '127.0.0.1',
  PORT: '0',
  FORCE_COLOR: '0',
  HTKV_CONFIG: '',
};

interface Service {
  /** Expects status 200, and resolves with the body. */
  request(method: string, path: string): Promise<unknown>;
  /** Expects exit code 0, and resolves with the standard error output. */
  stop(signal: NodeJS.Signals): Promise<string>;
}

function createProject(): string {
  const directory = freshDirectory();
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(join(root, 'packages'), join(directory, 'node_modules/@htkv'), 'junction');
  writeFileSync(join(directory, 'service.mjs'), forWorkspace(blocksOf(PAGE, 'js')[0]!));
  return directory;
}

async function start(cwd: string): Promise<Service> {
  const child = spawn(process.execPath, [...NODE_OPTIONS, 'service.mjs'], { cwd, env });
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

/** Runs the commands of the restore drill, and returns the output of the last. */
function drill(cwd: string): string {
  const htkvctl = join(root, 'apps/htkvctl/dist/bin.js');
  const lines = blocksOf(PAGE, 'sh syntax')[0]!.trim().split('\n');
  const outputs = lines.map((line) => {
    const words = line.replace('npx htkvctl ', '').replace('$BACKUP_URL', env.BACKUP_URL).split(' ');
    const options = { cwd, env, encoding: 'utf8', stdio: 'pipe' } as const;
    return execFileSync(process.execPath, [...NODE_OPTIONS, htkvctl, ...words], options);
  });
  return outputs.at(-1)!;
}

// On Windows, `kill` ends a process without running its signal handlers.
const hasSignals = process.platform !== 'win32';

test.runIf(hasSignals)('the service stops at a signal, and restores a lost directory', async () => {
  const project = createProject();
  const first = await start(project);
  expect(await first.request('POST', '/visits')).toBe(1);
  const health = await first.request('GET', '/health');
  expect(health).toMatchObject({ isWritable: true, damagedRegions: 0 });
  expect(health).toHaveProperty('backup.lagMs');
  expect(await first.stop('SIGTERM')).toContain('BACKUP_NOT_FOUND');

  rmSync(join(project, env.DATA_DIR), { recursive: true });
  const second = await start(project);
  expect(drill(project).trim()).toBe('1');
  expect(await second.request('POST', '/visits')).toBe(2);
  expect(await second.stop('SIGINT')).not.toContain('BACKUP_NOT_FOUND');
});

test.runIf(hasSignals)('two processes overlap on one directory, and the backup has all writes', async () => {
  const project = createProject();
  const [old, next] = [await start(project), await start(project)];
  expect(await old.request('POST', '/visits')).toBe(1);
  expect(await next.request('POST', '/visits')).toBe(2);
  expect(await next.request('GET', '/health')).toHaveProperty('backup.lagMs');
  await old.stop('SIGTERM');
  expect(await next.request('POST', '/visits')).toBe(3);
  await next.stop('SIGTERM');
  expect(drill(project).trim()).toBe('3');
});
