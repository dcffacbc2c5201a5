/** What differs between the systems that the tests run on. A test that needs what a system lacks names it: `test.runIf(has('signals'))`. */
import { onTestFinished } from 'vitest';

const IS_POSIX = process.platform !== 'win32';
/** `.ci/wine.ts` sets it. */
const IS_WINE = process.env['HTKV_WINE'] === '1';

const FEATURES = {
  /** Windows ends a process without running its handlers. */
  signals: IS_POSIX,
  /** Windows has access lists, and Node makes up a mode. */
  'file modes': IS_POSIX,
  /** `sh` with its tools, terminals by `script`, FIFOs and `/dev`. */
  'unix tools': IS_POSIX,
  'unix sockets': IS_POSIX,
  'directory syncs': IS_POSIX,
  /** Windows says `ENOENT` for a path through a file. */
  ENOTDIR: IS_POSIX,
  /** Wine reports success and makes none. */
  'symbolic links': !IS_WINE,
  /** `/proc`, namespaces, abstract sockets and shared ports. */
  linux: process.platform === 'linux',
} as const;

export function has(feature: keyof typeof FEATURES): boolean {
  return FEATURES[feature];
}

/** The exit code and signal of a process that has sent `SIGKILL` to itself. On Windows, only the sender learns of a signal. */
export const KILLED_BY_ITSELF: readonly unknown[] = IS_POSIX ? [null, 'SIGKILL'] : [1, null];

/** Sets `process.platform` until the end of the test. */
export function pretendPlatform(platform: NodeJS.Platform): void {
  const original = Object.getOwnPropertyDescriptor(process, 'platform')!;
  Object.defineProperty(process, 'platform', { ...original, value: platform });
  onTestFinished(() => void Object.defineProperty(process, 'platform', original));
}
