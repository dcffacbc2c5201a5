/** Runs a web server on the loopback interface for the duration of a check. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';

import { ENVIRONMENT } from './project.ts';
import { until } from '../../packages/repo-tests/development/real-time.ts';

/** Returns the body of the response to a GET request. Throws unless the request succeeds. */
export type Get = (path: string) => Promise<string>;

export const HOST = '127.0.0.1';
/** Turns a hang into a failure that includes the server's log. */
const HANG_MS = 10 * 60_000;

/**
 * Starts Node with `command`, calls `check` once it listens on `$PORT`, and stops it. Requests are repeated while the server
 * responds with `compilingStatus`.
 */
export async function withServer(
  directory: string,
  command: readonly string[],
  check: (get: Get) => Promise<void>,
  compilingStatus?: number,
): Promise<void> {
  const port = await freePort();
  const origin = `http://${HOST}:${port}`;
  const server = spawn(process.execPath, command, {
    cwd: directory,
    env: { ...ENVIRONMENT, HOST, HOSTNAME: HOST, PORT: String(port) },
    timeout: HANG_MS,
  });
  const closed = once(server, 'close');
  let log = '';
  for (const stream of [server.stdout, server.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => (log += text));
  }
  try {
    await until(() => log.includes(origin) || server.exitCode !== null || server.signalCode !== null);
    await check((path) => bodyOf(origin + path, compilingStatus));
  } catch (error) {
    throw new Error(`${command.join(' ')}: ${String(error)}\n${log}`, { cause: error });
  } finally {
    server.kill();
    await closed;
  }
}

async function bodyOf(url: string, compilingStatus: number | undefined): Promise<string> {
  let body = '';
  await until(async () => {
    const response = await fetch(url, { headers: { connection: 'close' } });
    body = await response.text();
    if (!response.ok && response.status !== compilingStatus)
      throw new Error(`GET ${url} returned status ${response.status}: ${body}`);
    return response.ok;
  });
  return body;
}

/** The standalone server of Next.js treats port 0 as 3000, so the port is chosen here. */
async function freePort(): Promise<number> {
  const server = createServer().listen(0, HOST);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}
