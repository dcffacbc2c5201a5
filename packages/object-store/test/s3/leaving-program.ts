/**
 * Gives up a read whose response never ends, and has nothing else to do. Its argument is the address of the
 * server.
 */
import { jitter } from '@htkv/development/real-time';
import { openS3 } from '../../src/s3/s3-objects.ts';

const credentials = { accessKeyId: 'right', secretAccessKey: 'secret' };
const options = { endpoint: process.argv[2]!, region: 'r', bucket: 'bucket', prefix: 'store/', credentials };
const objects = await openS3(options, { readTimeoutMs: 10_000, writeTimeoutMs: 60_000 });
const caller = new AbortController();
void jitter(300).then(() => caller.abort());
await objects.read('a', 0, 10, caller.signal).catch(() => process.stdout.write('given up'));
objects.close();
