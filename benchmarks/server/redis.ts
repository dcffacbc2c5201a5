/** Redis, as installed, which syncs every write before it responds. Its own benchmark sends the commands. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { promisify } from 'node:util';

import type { Requests } from './wrk.ts';

export interface Redis extends AsyncDisposable {
  /** Returns commands a second. */
  readonly send: (requests: Omit<Requests, 'url'>) => Promise<number>;
}

/** Its benchmark runs for a count of commands, not for a time. */
const COMMANDS_PER_SECOND = 50_000;

export async function startRedis(directory: string): Promise<Redis> {
  const port = await freePort();
  const options = `--bind 127.0.0.1 --port ${port} --appendonly yes --appendfsync always`.split(' ');
  const server = spawn('redis-server', options, { cwd: directory, stdio: ['ignore', 'pipe', 'inherit'] });
  const exit = once(server, 'exit');
  await new Promise<void>((resolve, reject) => {
    server.stdout.on('data', (log) => String(log).includes('Ready to accept') && resolve());
    exit.then(() => reject(new Error('redis-server did not start')), reject);
  });
  return {
    async send({ method, value, keys, connections, seconds }) {
      const work = `-t ${method === 'GET' ? 'get' : 'set'} -n ${seconds * COMMANDS_PER_SECOND} -r ${keys} -d ${value.length}`;
      const words = `-h 127.0.0.1 -p ${port} -c ${connections} ${work} --csv`.split(' ');
      const { stdout } = await promisify(execFile)('redis-benchmark', words);
      // "SET","4300.21",...
      return Number(/^"\w+","([\d.]+)"/m.exec(stdout)![1]);
    },
    async [Symbol.asyncDispose]() {
      server.kill();
      await exit;
    },
  };
}

async function freePort(): Promise<number> {
  await using server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}
