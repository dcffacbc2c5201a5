/**
 * Writes to a stream that may be slow, full or closed. Output is collected into chunks, and each chunk is awaited, so
 * a list of any size needs little memory. If the reader closes the stream, the command ends silently, as `head`
 * expects; any other error is reported.
 */
import { Buffer } from 'node:buffer';

import { errorCode } from '@htkv/engine';

import type { ExitCode } from './exit-codes.ts';
import { outputFailure } from './failure.ts';
import type { OutputStream } from './io.ts';
import { jsonLine } from './printable.ts';

const CHUNK_BYTES = 64 * 1024;

/** The reader has closed the output. Ends the command; not a failure. */
export class ReaderGone extends Error {}

/** An error that was already printed: only its exit code is still needed. */
export class AlreadyReported extends Error {
  readonly exitCode: ExitCode;

  constructor(exitCode: ExitCode) {
    super(`exit code ${exitCode}`);
    this.exitCode = exitCode;
  }
}

export class Output {
  readonly #stream: OutputStream;
  #pieces: Uint8Array[] = [];
  /**
   * Text that follows the pieces. It is encoded at once, which is cheaper than encoding each short string.
   */
  #text = '';
  /** The size of the pieces, and the length of the text. */
  #size = 0;
  #hasFailed = false;

  /** Listens to errors of `stream` until {@link release}. */
  constructor(stream: OutputStream) {
    this.#stream = stream;
    stream.on('error', ignoreError);
  }

  /** Whether it is a terminal. */
  get isTerminal(): boolean {
    return this.#stream.isTTY === true;
  }

  get columns(): number | undefined {
    return this.#stream.columns;
  }

  /**
   * Adds bytes, borrowed until the next {@link flush}, or text. Returns `undefined` while the buffer has
   * space, else a promise that resolves when more can be written, and rejects with {@link ReaderGone} or
   * `CLI_OUTPUT`. `await` takes both.
   */
  write(piece: Uint8Array | string): Promise<void> | undefined {
    if (typeof piece === 'string') this.#text += piece;
    else {
      this.#endText();
      this.#pieces.push(piece);
    }
    this.#size += piece.length;
    return this.#size < CHUNK_BYTES ? undefined : this.flush();
  }

  /** Adds a line of JSON. Its form is stable: members may be added, but not changed or removed. */
  writeJson(value: object): Promise<void> | undefined {
    return this.write(jsonLine(value));
  }

  /** Resolves when the stream has taken everything. Rejects as {@link write} does. */
  async flush(): Promise<void> {
    if (this.#size === 0) return;
    this.#endText();
    const chunk = this.#pieces.length === 1 ? this.#pieces[0]! : Buffer.concat(this.#pieces);
    this.#pieces = [];
    this.#size = 0;
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    this.#stream.write(chunk, (error) => {
      if (error === undefined || error === null) resolve();
      else reject(failureOf(error));
    });
    try {
      await promise;
    } catch (error) {
      this.#hasFailed = true;
      throw error;
    }
  }

  #endText(): void {
    if (this.#text === '') return;
    this.#pieces.push(Buffer.from(this.#text, 'utf8'));
    this.#text = '';
  }

  /** Removes the listener. The stream's error event comes after the callback, so it is awaited first. */
  async release(): Promise<void> {
    if (this.#hasFailed) await new Promise((resolve) => setImmediate(resolve));
    this.#stream.off('error', ignoreError);
  }
}

function failureOf(error: Error): Error {
  const code = errorCode(error);
  return code === 'EPIPE' || code === 'EOF' ? new ReaderGone() : outputFailure(error);
}

/**
 * A stream reports a failed write to the callback and as an event; without a listener the event would end the
 * process.
 */
function ignoreError(): void {}
