/**
 * A program for a container: it mounts a folder again, with caches that last an hour, changes files past that mount, and
 * reports what the scenario that it is given sees through the mount.
 */

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorCode, utf8, type CodedError } from '@htkv/base';

import { readWhole } from '../../../src/fs/checked-io.ts';
import { nodeFileSystem } from '../../../src/fs/lock/node-file-system.ts';
import { readLockFile } from '../../../src/fs/lock/node-lock-file.ts';
import type { LogStore } from '../../../src/store/log-store.ts';
import { openTrialStore } from '../../trial-store.ts';

const CACHES = 'attr_timeout=3600,entry_timeout=3600,negative_timeout=3600,kernel_cache';

const [parent, scenario] = process.argv.slice(2) as [string, keyof typeof scenarios];
const host = join(parent, 'host');
mkdirSync(host);
const mount = mountAs('mount');

const scenarios = {
  sizes() {
    const read = (): unknown =>
      outcome(() => new TextDecoder().decode(readWhole(nodeFileSystem, join(mount, 'file'))));
    const seen = [read()];
    for (const text of ['made', 'made and grown', 'cut']) {
      writeFileSync(join(host, 'file'), text);
      seen.push(read());
    }
    return seen;
  },

  /** The last writes go to the zeros at the end of the segment, so its size stays the same. */
  pages() {
    const store = open(host);
    write(store, 300);
    open(mount, true).close();
    write(store, 3);
    // As if its writer was killed, and the store unlocked.
    rmSync(join(host, 'LOCK'));
    return [mount, mountAs('again')].map((path) => outcome(() => open(path).progress.highestVersion));
  },

  alone() {
    return [300, 3, 0].map((count) => {
      const store = open(mount);
      const found = store.progress.highestVersion;
      write(store, count);
      store.close();
      return found;
    });
  },

  holder() {
    nodeFileSystem.lock(host);
    const years = (): unknown[] => [
      outcome(
        () => nodeFileSystem.lock(mount),
        (error) => String(error.details['since']).slice(0, 4),
      ),
      readLockFile(nodeFileSystem, mount)?.holder?.since.slice(0, 4),
    ];
    return ['1998', '1999'].map((year) => {
      changeLock(/(?<="since": ")\d{4}/, year);
      return years();
    });
  },

  fence() {
    const store = open(mount);
    write(store, 1);
    changeLock(/(?<="token": ")\w{32}/, '0'.repeat(32));
    return outcome(
      () => write(store, 1),
      (error) => error.message,
    );
  },
};

function mountAs(name: string): string {
  const path = join(parent, name);
  mkdirSync(path);
  execFileSync('bindfs', ['--no-allow-other', '-o', CACHES, host, path]);
  return path;
}

function open(directory: string, readOnly = false): LogStore {
  return openTrialStore({ fileSystem: nodeFileSystem, directory, maxSegmentSize: 2 ** 20, readOnly });
}

function write(store: LogStore, count: number): void {
  for (let done = 0; done < count; done += 1) {
    const version = store.progress.highestVersion + 1;
    store.apply([{ type: 'set', key: utf8('key'), value: new Uint8Array(100), version, timestamp: 0 }]);
    store.commitSmall();
  }
}

function changeLock(part: RegExp, replacement: string): void {
  const path = join(host, 'LOCK');
  writeFileSync(path, readFileSync(path, 'utf8').replace(part, replacement));
}

function outcome(step: () => unknown, describe: (error: CodedError) => unknown = errorCode): unknown {
  try {
    return step();
  } catch (error) {
    return describe(error as CodedError);
  }
}

process.send?.({ seen: scenarios[scenario]() }, () => process.disconnect());
