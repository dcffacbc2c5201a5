/**
 * A small device of this machine: a file system in memory, or ext4 in a file. To mount one takes root and Linux; `whyNotMounted` says
 * what is missing.
 */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface RealDevice {
  readonly kind: 'tmpfs' | 'ext4';
  readonly megabytes: number;
  /** The block size, for ext4. */
  readonly blockBytes?: number;
  readonly inodes?: number;
}

/** Undefined where devices of that kind can be mounted. */
export function whyNotMounted(kind: RealDevice['kind']): string | undefined {
  try {
    withDevice({ kind, megabytes: 8 }, () => undefined);
    return undefined;
  } catch (error) {
    return `cannot mount ${kind} here: ${String(error).split('\n')[0]}`;
  }
}

/** Mounts the device for `use` only. */
export function withDevice<Result>(device: RealDevice, use: (directory: string) => Result): Result {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-device-'));
  const image = `${directory}.image`;
  const unmount = (): void => {
    // Lazily: the space of a large file that was removed is freed in the background, with the file still open.
    execFileSync('umount', ['-l', directory], { stdio: 'pipe' });
    clean();
  };
  const clean = (): void => {
    rmSync(directory, { recursive: true });
    rmSync(image, { force: true });
  };
  try {
    mount(device, directory, image);
  } catch (error) {
    clean();
    throw error;
  }
  let result: Result | undefined;
  try {
    result = use(directory);
    return result;
  } finally {
    if (result instanceof Promise) void result.then(unmount, unmount);
    else unmount();
  }
}

function mount(
  { kind, megabytes, blockBytes = 4096, inodes }: RealDevice,
  directory: string,
  image: string,
): void {
  if (kind === 'tmpfs') {
    const options = `size=${megabytes}m${inodes === undefined ? '' : `,nr_inodes=${inodes}`}`;
    execFileSync('mount', ['-t', 'tmpfs', '-o', options, 'tmpfs', directory], { stdio: 'pipe' });
    return;
  }
  writeFileSync(image, '');
  truncateSync(image, megabytes * 2 ** 20);
  execFileSync(
    'mkfs.ext4',
    ['-q', '-b', String(blockBytes), ...(inodes ? ['-N', String(inodes)] : []), image],
    { stdio: 'pipe' },
  );
  execFileSync('mount', ['-o', 'loop', image, directory], { stdio: 'pipe' });
}

let filesMade = 0;

/** As another program does: takes every block that is free, or every inode. It writes to `folder`, which must exist. */
export function fillDevice(folder: string, what: 'blocks' | 'inodes' = 'blocks'): void {
  if (what === 'inodes') return untilFull(() => writeFileSync(join(folder, String((filesMade += 1))), ''));
  for (const bytes of [2 ** 16, 2 ** 10])
    untilFull(() => appendFileSync(join(folder, 'other'), new Uint8Array(bytes)));
}

function untilFull(take: () => unknown): void {
  try {
    for (;;) take();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
  }
}
