/**
 * The process as a command sees it: three streams and the environment. Node's `process` satisfies it, and tests pass
 * their own. The streams are described by the few members that are used, so that the package needs no types of Node.
 */

/** An output stream. Node's writable streams satisfy it. */
export interface OutputStream {
  /** Whether it is a terminal. */
  readonly isTTY?: boolean | undefined;
  /** Width of the terminal. */
  readonly columns?: number | undefined;
  /** A terminal's bits of colour. Default: it shows colours. */
  readonly getColorDepth?: (() => number) | undefined;
  /** Borrows `chunk` until `callback` is called, with an error if writing failed. */
  write(chunk: Uint8Array, callback: (error?: Error | null) => void): boolean;
  on(event: 'error', listener: (error: Error) => void): unknown;
  off(event: 'error', listener: (error: Error) => void): unknown;
}

/** An input stream. Node's readable streams satisfy it, and so does an array of chunks. */
export type InputStream = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** `process`, or a substitute. */
export interface Io {
  readonly stdin: InputStream;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Registers handlers for SIGINT and SIGTERM. Without it, a command is never interrupted. */
  on?(signal: 'SIGINT' | 'SIGTERM', listener: () => void): unknown;
  off?(signal: 'SIGINT' | 'SIGTERM', listener: () => void): unknown;
}
