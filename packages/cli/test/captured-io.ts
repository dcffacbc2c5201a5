/** The I/O of a command under test: its input is given, and its output is captured. */
import { Buffer } from 'node:buffer';
import { Writable } from 'node:stream';
import { WriteStream } from 'node:tty';

import { run, type Io } from '@htkv/cli';
import { onTestFinished, vi } from 'vitest';

import { RAW_KEYS_NOTE } from '../src/store/raw-writes.ts';

/** The last line of an import that has written raw keys. */
export const RAW_KEYS: string = `${RAW_KEYS_NOTE}\n`;

export interface Surroundings {
  readonly env?: Record<string, string>;
  /** Chunks of standard input; there is none unless given. */
  readonly stdin?: readonly (Uint8Array | string)[];
  /** Whether the output is a terminal. */
  readonly isTerminal?: boolean;
  /** Ctrl-C is pressed as soon as the command listens. */
  readonly isInterrupted?: boolean;
  /** Emits the signals that the command receives. */
  readonly signals?: NodeJS.EventEmitter;
}

export interface Completed {
  readonly code: number;
  readonly bytes: Uint8Array;
  readonly stdout: string;
  readonly stderr: string;
}

/** Keeps what is written to it. */
export class CapturedStream extends Writable {
  readonly isTTY: boolean;
  readonly chunks: Buffer[] = [];

  constructor(isTTY: boolean) {
    super();
    this.isTTY = isTTY;
  }

  get bytes(): Buffer {
    return Buffer.concat(this.chunks);
  }

  override _write(chunk: Buffer, _: string, callback: () => void): void {
    this.chunks.push(Buffer.from(chunk));
    callback();
  }
}

/** Runs a command in this process. */
export async function runCommand(
  argv: readonly string[],
  surroundings: Surroundings = {},
): Promise<Completed> {
  const { env = {}, stdin, isTerminal = false, isInterrupted = false, signals } = surroundings;
  const getColorDepth = (): number => WriteStream.prototype.getColorDepth({ TERM: 'xterm', ...env });
  const stdout = Object.assign(new CapturedStream(isTerminal), { getColorDepth });
  const stderr = new CapturedStream(isTerminal);
  const on = (signal: string, listener: () => void): void => {
    if (isInterrupted && signal === 'SIGINT') listener();
    signals?.once(signal, listener);
  };
  const io: Io = { env, stdin: chunksOf(stdin), stdout, stderr, on, off: () => undefined };
  const code = await run(argv, io, '1.2.3');
  return { code, bytes: stdout.bytes, stdout: stdout.bytes.toString(), stderr: stderr.bytes.toString() };
}

/** Sets `FORCE_COLOR` for the rest of the test. Node reads it from the process. */
export function forceColours(): void {
  vi.stubEnv('FORCE_COLOR', '1').stubEnv('NO_COLOR', undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
}

async function* chunksOf(chunks: Surroundings['stdin']): AsyncGenerator<Uint8Array, void> {
  if (chunks === undefined) throw new Error('standard input was not to be read');
  for (const chunk of chunks) {
    await Promise.resolve();
    yield Buffer.from(chunk);
  }
}
