/**
 * Where the directory cannot hold a private socket: on Windows, and on file systems without Unix permissions. The owner listens
 * on a random name outside of it, which any user may connect to, and may take once the owner has ended. So a file in the directory
 * has two secrets beside the name: a guest sends the first, and the owner replies with the second. Each owner makes new ones.
 */
import type { Buffer } from 'node:buffer';
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { realTime } from '@htkv/store/internal';

const PART_BYTES = 16;
/** A peer that stays silent for so long is dropped. If it was only busy, the guest connects again. */
const GREETING_MS = 2000;

export class NamedEndpoint {
  /** The content of the file: the name, the guest's secret and the owner's. */
  readonly bytes: Buffer;

  /** A new endpoint, unless `bytes` are given. Throws if they are incomplete, as while they are written. */
  constructor(bytes: Buffer = randomBytes(3 * PART_BYTES)) {
    if (bytes.length !== 3 * PART_BYTES)
      throw new Error('the process that owns the store is not accepting connections yet');
    this.bytes = bytes;
  }

  /** A named pipe, an abstract socket, or a socket in the temporary folder. */
  get path(): string {
    const name = `htkv-${this.#part(0).toString('hex')}`;
    if (process.platform === 'win32') return `\\\\.\\pipe\\${name}`;
    return process.platform === 'linux' ? `\0${name}` : join(tmpdir(), name);
  }

  /** The owner's side. Rejects, and closes `socket`, unless the peer has read the file. */
  async admit(socket: Socket): Promise<void> {
    await expectSecret(socket, this.#part(1));
    socket.write(this.#part(2));
  }

  /** The guest's side. Rejects unless the peer has written the file. */
  async connect(): Promise<Socket> {
    const socket = connect(this.path);
    socket.write(this.#part(1));
    await expectSecret(socket, this.#part(2));
    return socket;
  }

  #part(index: number): Buffer {
    return this.bytes.subarray(index * PART_BYTES, (index + 1) * PART_BYTES);
  }
}

function expectSecret(socket: Socket, secret: Buffer): Promise<void> {
  return new Promise((resolve, reject) => {
    const cancelTimer = realTime.whenever(GREETING_MS, () => socket.destroy());
    const onClose = (): void => {
      cancelTimer();
      reject(
        new Error(
          'closed a connection to the shared store: ' +
            'the other process did not authenticate with the secret in the data directory',
        ),
      );
    };
    const onReadable = (): void => {
      const sent = socket.read(secret.length) as Buffer | null;
      if (sent === null) return;
      if (sent.length !== secret.length || !timingSafeEqual(sent, secret)) return void socket.destroy();
      cancelTimer();
      socket.off('readable', onReadable).off('close', onClose);
      resolve();
    };
    socket.on('readable', onReadable).on('close', onClose);
    socket.on('error', () => undefined);
  });
}
