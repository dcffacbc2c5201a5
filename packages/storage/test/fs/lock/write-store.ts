/**
 * A program for the tests of containers: it writes to the store of the directory given to it, each write
 * durable, until it is told to stop, and reports how many writes there were, or why it could not open the
 * store.
 */

import { argv } from 'node:process';
import { setImmediate } from 'node:timers/promises';
import { errorCode, utf8 } from '@htkv/base';
import { NodeFileSystem } from '@htkv/storage';

import { openTrialStore } from '../../trial-store.ts';

/** Number of keys that it writes to in turn. */
const KEYS = 100;

let isStopped = false;

try {
  const store = openTrialStore({ fileSystem: new NodeFileSystem(), directory: argv[2]! });
  process.on('message', () => {
    isStopped = true;
  });
  process.send?.({ isHeld: true });
  let count = 0;
  for (; !isStopped; count += 1) {
    // Again and again the same: on a busy machine it may take long until it is told to stop.
    const key = utf8(`${argv[3]}:${count % KEYS}`);
    store.apply([{ type: 'set', key, value: utf8(`${count}`), version: count + 1, timestamp: 0 }]);
    store.commit(true);
    await setImmediate();
  }
  store.close();
  process.send?.({ count });
  process.disconnect();
} catch (error) {
  process.send?.({ isHeld: false, code: errorCode(error) });
}
