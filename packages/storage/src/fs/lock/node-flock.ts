/**
 * On macOS, the counterpart of Linux's abstract socket: a `flock` on the directory itself, which `open` takes there by a
 * flag. Unlike the lock of `node-file-lock.ts`, it stays when its process copies the directory, so finding it free proves
 * that a holder which had it is gone, whichever process has its pid now.
 *
 * It is only evidence for `lock-verdict.ts`, and refuses no writer by itself: other programs lock directories too.
 */
import { errorCode } from '@htkv/base';
import { closeSync, constants, openSync } from 'node:fs';

import type { KernelLock } from './node-kernel-lock.ts';

/** From `<sys/fcntl.h>`; Node passes it on, but does not name it. */
const O_EXLOCK = 0x20;

/** The calls of the system that this needs. */
export interface FlockCalls {
  open(path: string, flags: number): number;
  close(descriptor: number): void;
}

/** Locks the directory `path`; `'unavailable'` if it is locked, or its file system has no such locks. */
export function acquireFlock(
  path: string,
  calls: FlockCalls = { open: openSync, close: closeSync },
): KernelLock | 'unavailable' {
  const attempt = (): number | 'busy' | 'unavailable' => {
    try {
      return calls.open(path, constants.O_RDONLY | constants.O_NONBLOCK | O_EXLOCK);
    } catch (error) {
      return errorCode(error) === 'EAGAIN' ? 'busy' : 'unavailable';
    }
  };
  const descriptor = attempt();
  if (typeof descriptor !== 'number') return 'unavailable';
  // A file system may ignore the flag. Only a lock that refuses a second one counts.
  const second = attempt();
  if (second === 'busy') return { release: () => calls.close(descriptor) };
  if (typeof second === 'number') calls.close(second);
  calls.close(descriptor);
  return 'unavailable';
}
