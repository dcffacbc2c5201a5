/**
 * A program for the tests of the directory lock: it tries to take the lock of the directory given to it, as a
 * process or as a worker thread, reports the outcome, and then holds the lock until it is told to release it
 * or is ended. With the word `earlier` after the directory it has no file lock, as earlier versions.
 */

import { cpSync } from 'node:fs';
import { argv } from 'node:process';
import { isMainThread, parentPort, workerData } from 'node:worker_threads';
import { errorCode } from '@htkv/base';

import { lockDirectory, machineContext } from '../../../src/fs/lock/directory-lock.ts';

const directory = isMainThread ? argv[2]! : String(workerData);

function tell(message: object): void {
  if (parentPort === null) process.send?.(message);
  else parentPort.postMessage(message, []);
}

try {
  const isEarlier = isMainThread && argv[3] === 'earlier';
  const lock = isEarlier
    ? lockDirectory(directory, { ...machineContext, acquireFileLock: () => 'unavailable' })
    : lockDirectory(directory);
  (parentPort ?? process).on('message', (word) => {
    if (word === 'copy') {
      cpSync(directory, `${directory}-copy`, { recursive: true });
      tell({ isCopied: true });
      return;
    }
    lock.release();
    tell({ isReleased: true });
  });
  tell({ isHeld: true });
} catch (error) {
  tell({ isHeld: false, code: errorCode(error), message: String(error) });
}
