/**
 * Where the directory cannot hold a private socket: on Windows, and on file systems without Unix permissions. The owner listens
 * on a random name outside of it, which any user may connect to, and may take once the owner has ended. So each side proves that it
 * may read and write the directory: it gets a random challenge, and writes a digest of it into the file that has the name.
 * Overwriting that file needs no free space, and on Windows a right that creating a file does not show.
 */
import { Buffer } from 'node:buffer';
import { hash, randomBytes } from 'node:crypto';
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { retried } from '@htkv/engine/internal';
import { CodedError } from '@htkv/store';
import { realTime } from '@htkv/store/internal';

const PART_BYTES = 16;
/** The name, and a secret that binds the proofs to this owner. */
const HEADER_BYTES = 2 * PART_BYTES;
/** A guest whose proof is overwritten by another's connects again. */
const SLOTS = 254;
const FILE_BYTES = HEADER_BYTES + SLOTS * PART_BYTES;
/** A peer that stays silent for so long is dropped. If it was only busy, the guest connects again. */
const GREETING_MS = 2000;
const PROVEN = Uint8Array.of(1);

type Role = 'guest' | 'owner';

export class NamedEndpoint {
  /** The content of the file: the header, and slots for proofs. */
  readonly bytes: Buffer;

  /** A new endpoint, unless the `bytes` of a file are given. */
  constructor(bytes: Buffer = Buffer.concat([randomBytes(HEADER_BYTES)], FILE_BYTES)) {
    this.bytes = bytes;
  }

  /** A named pipe, an abstract socket, or a socket in the temporary folder. */
  get path(): string {
    const name = `htkv-${this.bytes.toString('hex', 0, PART_BYTES)}`;
    if (process.platform === 'win32') return `\\\\.\\pipe\\${name}`;
    return process.platform === 'linux' ? `\0${name}` : join(tmpdir(), name);
  }

  /** The owner's side. Rejects, and closes `socket`, unless the peer has written to `file`. */
  admit(socket: Socket, file: () => string): Promise<void> {
    return greet(socket, async () => {
      const challenge = randomBytes(PART_BYTES);
      socket.write(challenge);
      const theirs = await receive(socket, PART_BYTES);
      this.#verify(file(), 'guest', challenge);
      this.#prove(file(), 'owner', theirs);
      socket.write(PROVEN);
    });
  }

  /** The guest's side. Rejects, and closes `socket`, unless the peer has written to `file`. */
  enter(socket: Socket, file: string): Promise<void> {
    return greet(socket, async () => {
      this.#prove(file, 'guest', await receive(socket, PART_BYTES));
      const challenge = randomBytes(PART_BYTES);
      socket.write(challenge);
      await receive(socket, PROVEN.length);
      this.#verify(file, 'owner', challenge);
    });
  }

  #prove(file: string, role: Role, challenge: Buffer): void {
    const { proof, offset } = this.#proofOf(role, challenge);
    let descriptor: number | undefined;
    try {
      descriptor = retried(() => openSync(file, 'r+'));
      writeSync(descriptor, proof, 0, proof.length, offset);
    } catch (cause) {
      throw new CodedError(
        'STORAGE_LOCKED',
        `sharing the store requires write access to its directory: ${(cause as Error).message}; ` +
          'run this process as the same user as the others, or use readOnly',
        { cause },
      );
    } finally {
      if (descriptor !== undefined) closeSync(descriptor);
    }
  }

  #verify(file: string, role: Role, challenge: Buffer): void {
    const { proof, offset } = this.#proofOf(role, challenge);
    if (!proof.equals(readFileSync(file).subarray(offset, offset + PART_BYTES))) throw notProven();
  }

  /** With the role and the header, a challenge that is passed on to another process gives no proof for this connection. */
  #proofOf(role: Role, challenge: Buffer): { readonly proof: Buffer; readonly offset: number } {
    const header = this.bytes.subarray(0, HEADER_BYTES);
    const digest = hash('sha256', Buffer.concat([header, Buffer.from(role), challenge]), 'buffer');
    const slot = digest.readUInt16LE(PART_BYTES) % SLOTS;
    return { proof: digest.subarray(0, PART_BYTES), offset: HEADER_BYTES + slot * PART_BYTES };
  }
}

async function greet(socket: Socket, steps: () => Promise<void>): Promise<void> {
  const cancelTimer = realTime.whenever(GREETING_MS, () => socket.destroy());
  socket.on('error', () => undefined);
  try {
    await steps();
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    cancelTimer();
  }
}

function receive(socket: Socket, length: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    if (socket.destroyed) return reject(notProven());
    const onClose = (): void => reject(notProven());
    const onReadable = (): void => {
      const sent = socket.read(length) as Buffer | null;
      if (sent === null) return;
      if (sent.length !== length) return void socket.destroy();
      socket.off('readable', onReadable).off('close', onClose);
      resolve(sent);
    };
    socket.on('readable', onReadable).on('close', onClose);
  });
}

function notProven(): Error {
  return new Error(
    'closed a connection to the shared store: the other process did not prove that it may write the directory',
  );
}
