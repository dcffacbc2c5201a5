/**
 * Notices that the reader of a pipe has gone while nothing is written, as in `watch | head`. Node only notices it with the
 * next write, but GNU `tail -f` looks at its own output. Where there is another `tail` or none, the next write has to do.
 */
import { spawn } from 'node:child_process';
import { fstatSync } from 'node:fs';
import { pid } from 'node:process';

import { errorCode } from '@htkv/engine';

import { ExitCode } from './exit-codes.ts';
import { interruptible } from './interruption.ts';
import type { Io } from './io.ts';
import { AlreadyTold, ReaderGone } from './output.ts';

/**
 * Runs `task`, which goes on until Ctrl-C, as {@link interruptible} does. That is how it ends, and so no error: only the exit code
 * tells it. Its signal is also aborted when nothing reads the output any more; this then
 * rejects with {@link ReaderGone}, when `task` has ended.
 */
export async function whileRead(io: Io, task: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const reader = new AbortController();
  const stopLooking = watchReader(io.stdout.fd, () => reader.abort());
  try {
    await interruptible(io, (signal) => task(AbortSignal.any([signal, reader.signal])));
    if (reader.signal.aborted) throw new ReaderGone();
  } catch (error) {
    throw errorCode(error) === 'CLI_INTERRUPTED' ? new AlreadyTold(ExitCode.interrupted) : error;
  } finally {
    await stopLooking();
  }
}

/** Calls `onGone` when the pipe at the descriptor `fd` has no reader, until the result is called. */
function watchReader(fd: number | undefined, onGone: () => void): () => Promise<void> {
  if (fd === undefined || !fstatSync(fd).isFIFO()) return () => Promise.resolve();
  // It ends with this process, whatever ends that, and so does not keep the pipe open for longer.
  const tail = spawn('tail', ['-f', `--pid=${pid}`, '/dev/null'], { stdio: ['ignore', fd, 'ignore'] });
  const ended = new Promise<void>((resolve) => {
    tail.on('exit', (_, signal) => {
      if (signal === 'SIGPIPE') onGone();
      resolve();
    });
    // There is no such program.
    tail.on('error', () => resolve());
  });
  return async () => {
    tail.kill();
    await ended;
  };
}
