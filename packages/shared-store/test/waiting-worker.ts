/** A worker of Node's `cluster` that shares a directory, perhaps with a continuous backup, says so, and waits to be killed. */
import { openShared } from '@htkv/shared-store';

const [dataDir, to] = process.argv.slice(2);
const store = await openShared({ dataDir: dataDir!, memoryBudget: 2 ** 24, ballastBytes: 0 });
if (to !== undefined) await (await import('@htkv/backup')).continuousBackup(store, { to, intervalMs: 5 });
process.on('message', () => undefined).send!('ready');
