/**
 * A program for a container: it mounts a folder again, with caches that last an hour, changes a file past that mount, and
 * reports what the mount shows before and after each change.
 */

import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorCode } from '@htkv/base';

import { readWhole } from '../../../src/fs/checked-io.ts';
import { nodeFileSystem } from '../../../src/fs/lock/node-file-system.ts';

const [host, mount] = [join(process.argv[2]!, 'host'), join(process.argv[2]!, 'mount')];
const caches = 'attr_timeout=3600,entry_timeout=3600,negative_timeout=3600,kernel_cache';

function read(): string | undefined {
  try {
    return new TextDecoder().decode(readWhole(nodeFileSystem, join(mount, 'file')));
  } catch (error) {
    return errorCode(error);
  }
}

for (const path of [host, mount]) mkdirSync(path);
execFileSync('bindfs', ['--no-allow-other', '-o', caches, host, mount]);
const seen = [read()];
for (const text of ['made', 'made and grown', 'cut']) {
  writeFileSync(join(host, 'file'), text);
  seen.push(read());
}
process.send?.(seen, () => process.disconnect());
