/**
 * A small device of this machine, filled by an import and emptied again by deletions: a file system in memory, or ext4 in a file. To
 * mount one takes root and Linux; `whyNotMounted` says what is missing.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jitter, until } from '@htkv/development/real-time';
import { errorCode, SingleNodeEngine, type StoreConfig } from '@htkv/engine';

export interface RealDevice {
  readonly kind: 'tmpfs' | 'ext4';
  readonly megabytes: number;
  /** The block size, for ext4. */
  readonly blockBytes?: number;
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

function mount({ kind, megabytes, blockBytes = 4096 }: RealDevice, directory: string, image: string): void {
  if (kind === 'tmpfs') {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${megabytes}m`, 'tmpfs', directory], { stdio: 'pipe' });
    return;
  }
  writeFileSync(image, '');
  truncateSync(image, megabytes * 2 ** 20);
  execFileSync('mkfs.ext4', ['-q', '-b', String(blockBytes), image], { stdio: 'pipe' });
  execFileSync('mount', ['-o', 'loop', image, directory], { stdio: 'pipe' });
}

export interface Emptying {
  readonly entries: number;
  /** Deletions that were taken before writes were taken again. */
  readonly deleted: number;
  /** Codes of what was refused meanwhile. */
  readonly refused: readonly (string | undefined)[];
  /** Entries that are there after the store was closed and opened, and how many there should be. */
  readonly found: number;
  readonly expected: number;
}

/** Deleting so much has to be enough. */
const DELETED_SHARE_MAX = 0.45;

/**
 * Puts with many in flight until there is no space, deletes `batch` entries at a time until writes are taken,
 * closes and opens.
 */
export async function fillAndEmpty(
  dataDir: string,
  valueBytes: number,
  batch: number,
  config: StoreConfig = {},
): Promise<Emptying> {
  const engine = await SingleNodeEngine.open({ ...config, dataDir });
  const value = new Uint8Array(valueBytes).fill(7);
  const keys: string[] = [];
  for (let isFull = false; !isFull;) {
    const some = Array.from({ length: 100 }, (_, index) => `key ${keys.length + index}`);
    const answers = await Promise.all(some.map((key) => engine.put(key, value).catch(errorCode)));
    isFull = answers.some((answer) => answer !== 'applied');
    keys.push(...some);
  }
  const order = keys.filter((key) => engine.has(key));
  const refused: (string | undefined)[] = [];
  let deleted = 0;
  while (engine.stats().readOnlyReason !== undefined && deleted < DELETED_SHARE_MAX * order.length) {
    const some = order.slice(deleted, deleted + batch);
    const answer = await engine.submitBatch(some.map((key) => ({ type: 'delete', key }))).catch(errorCode);
    if (!Array.isArray(answer)) refused.push(String(answer));
    deleted += some.length;
    // Yields to the event loop, as a service does.
    if (deleted % 1000 < batch) await jitter(1);
  }
  // How many deletes pass before the background has freed their space depends on the machine's load.
  await until(() => engine.stats().readOnlyReason === undefined);
  const put = await engine.put('new', 'value').catch(errorCode);
  if (put !== 'applied') refused.push(String(put));
  await engine.close();
  const again = await SingleNodeEngine.open({ ...config, dataDir });
  const found = again.size;
  await again.close();
  return { entries: order.length, deleted, refused, found, expected: order.length - deleted + 1 };
}
