/**
 * Notices that the reader of a pipe has gone while nothing is written, as in `watch | head`. Node only notices it with the
 * next write, but GNU `tail -f` looks at its own output. Where there is another `tail` or none, the next write has to do.
 */
import { spawn } from 'node:child_process';
import { fstatSync } from 'node:fs';
import { pid } from 'node:process';

import { errorCode } from '@htkv/engine';
import { LinkedAbort } from '@htkv/store/internal';

import { ExitCode } from './exit-codes.ts';
import { interruptible } from './interruption.ts';
import type { Io } from './io.ts';
import { AlreadyReported, ReaderGone } from './output.ts';

/**
 * Runs `task` until Ctrl-C. That is its normal end, so no error is printed: only the exit code reports it.
 * The signal is also aborted when the output's reader has gone; this then rejects with {@link ReaderGone}
 * once `task` has ended.
 */
export async function whileRead(io: Io, task: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const reader = new AbortController();
  const stopLooking = watchReader(io.stdout.fd, () => reader.abort());
  try {
    await interruptible(io, (signal) => task(new LinkedAbort(signal, reader.signal).signal));
    if (reader.signal.aborted) throw new ReaderGone();
  } catch (error) {
    throw errorCode(error) === 'CLI_INTERRUPTED' ? new AlreadyReported(ExitCode.interrupted) : error;
  } finally {
    await stopLooking();
  }
}

/** Calls `onGone` when the pipe at the descriptor `fd` has no reader, until the result is called. */
function watchReader(fd: number | undefined, onGone: () => void): () => Promise<void> {
  if (fd === undefined || process.platform === 'win32' || !fstatSync(fd).isFIFO())
    return () => Promise.resolve();
  // `--pid` ends `tail` with this process, however that ends, so it never keeps the pipe open.
  const tail = spawn('tail', ['-f', `--pid=${pid}`, '/dev/null'], { stdio: ['ignore', fd, 'ignore'] });
  const ended = new Promise<void>((resolve) => {
    tail.on('exit', (_, signal) => {
      if (signal === 'SIGPIPE') onGone();
      resolve();
    });
    // `tail` is not installed.
    tail.on('error', () => resolve());
  });
  return async () => {
    tail.kill();
    await ended;
  };
}
