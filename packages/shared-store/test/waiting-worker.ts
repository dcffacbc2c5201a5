/** A worker of Node's `cluster` that shares a directory, says so, and waits to be killed. */
import { openShared } from '@htkv/shared-store';

await openShared({ dataDir: process.argv[2]!, memoryBudget: 2 ** 24, ballastBytes: 0 });
process.on('message', () => undefined).send!('ready');
