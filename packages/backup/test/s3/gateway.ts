/** versitygw, a server that speaks like S3 over a folder, on loopback. It is found as `HTKV_VERSITYGW`, or on the path. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, mkdirSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { delimiter, join } from 'node:path';

import { until } from '@htkv/development/real-time';

export const BUCKET = 'cold';
export const CREDENTIALS = { accessKeyId: 'htkvtest', secretAccessKey: 'htkvtestsecret' };

/** The program; undefined if it is not installed. */
export const gatewayPath: string | undefined = [
  process.env['HTKV_VERSITYGW'] ?? '',
  ...(process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, 'versitygw')),
].find((path) => path !== '' && isProgram(path));

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

export class Gateway {
  readonly #directory: string;
  readonly port: number;
  #process: ChildProcess | undefined;

  private constructor(directory: string, port: number) {
    this.#directory = directory;
    this.port = port;
  }

  /** Serves `directory` from now on. */
  static async start(directory: string): Promise<Gateway> {
    mkdirSync(join(directory, BUCKET), { recursive: true });
    mkdirSync(`${directory}-versions`);
    const free = createServer().listen(0, '127.0.0.1');
    await once(free, 'listening');
    const { port } = free.address() as AddressInfo;
    free.close();
    await once(free, 'close');
    const gateway = new Gateway(directory, port);
    await gateway.start();
    return gateway;
  }

  get endpoint(): string {
    return Object.assign(new URL('http://127.0.0.1:8080'), { port: String(this.port) }).origin;
  }

  async start(): Promise<void> {
    const { accessKeyId, secretAccessKey } = CREDENTIALS;
    const address = `127.0.0.1:${this.port}`;
    const options = [
      '--access',
      accessKeyId,
      '--secret',
      secretAccessKey,
      '--port',
      address,
      '--quiet',
      '--keep-alive',
    ];
    this.#process = spawn(
      gatewayPath!,
      [...options, 'posix', '--versioning-dir', `${this.#directory}-versions`, this.#directory],
      { stdio: 'ignore' },
    );
    await until(() => this.#answers());
  }

  async stop(): Promise<void> {
    const running = this.#process;
    this.#process = undefined;
    if (running?.kill('SIGKILL') === true) await once(running, 'exit');
  }

  async #answers(): Promise<boolean> {
    const socket = connect(this.port, '127.0.0.1');
    try {
      await once(socket, 'connect');
      return true;
    } catch {
      return false;
    } finally {
      socket.destroy();
    }
  }
}
