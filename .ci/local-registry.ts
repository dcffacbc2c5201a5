/**
 * A package registry on loopback, and an environment in which package managers know no other. The registry fetches outside
 * libraries from the one in npm's configuration, and never passes a publication on.
 */

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';

import { installTools } from './install-tools.ts';
import { runCommand } from '../packages/repo-tests/runner/run-command.ts';

export interface LocalRegistry extends AsyncDisposable {
  readonly url: string;
  /** Has none of the user's settings or credentials. */
  readonly environment: NodeJS.ProcessEnv;
}

const HOST = '127.0.0.1';

/** Keeps its files in `folder`. Only `ownNames` can be published, and those are never looked up elsewhere. */
export async function startRegistry(folder: string, ownNames: readonly string[]): Promise<LocalRegistry> {
  const address = `${HOST}:${await freePort()}`;
  const url = `http://${address}/`;
  const home = join(folder, 'home');
  mkdirSync(home, { recursive: true });
  writeFileSync(join(home, '.npmrc'), `registry=${url}\n//${address}/:_authToken=rehearsal\n`);

  const configuration = join(folder, 'registry.yaml');
  const settings = {
    storage: join(folder, 'storage'),
    listen: address,
    uplinks: { upstream: { url: runCommand('npm', ['config', 'get', 'registry']).trim() } },
    packages: {
      ...Object.fromEntries(ownNames.map((name) => [name, { access: '$all', publish: '$all' }])),
      '**': { access: '$all', proxy: 'upstream' },
    },
    web: { enable: false },
    log: { type: 'stdout', level: 'error' },
  };
  writeFileSync(configuration, JSON.stringify(settings));
  const program = join(installTools('registry'), 'node_modules/verdaccio/bin/verdaccio');
  const server = fork(program, ['--config', configuration]);
  const exit = once(server, 'exit');
  await listening(server);

  return {
    url,
    environment: {
      PATH: process.env['PATH'],
      HOME: home,
      CI: 'true',
      NO_COLOR: '1',
      // The registry is no proxy, so a request for any other host fails, whichever setting has led to it.
      HTTP_PROXY: url,
      HTTPS_PROXY: url,
      NO_PROXY: HOST,
    },
    async [Symbol.asyncDispose]() {
      server.kill();
      await exit;
    },
  };
}

/** The server sends its parent a message when it listens. */
function listening(server: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    server.once('message', resolve);
    server.once('exit', (code) => reject(new Error(`the registry ended with ${code}`)));
  });
}

async function freePort(): Promise<number> {
  const probe = createServer().listen(0, HOST);
  await once(probe, 'listening');
  const { port } = probe.address() as AddressInfo;
  await once(probe.close(), 'close');
  return port;
}
