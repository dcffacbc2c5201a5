/**
 * The verdict on the holder of a lock as released versions of the store give it, which know neither the locked file nor
 * the name of the directory. Kept as it was, to see what they make of the files that this version writes.
 */
import type { LockHolder } from '../../../src/fs/lock/lock-holder.ts';
import type { LockObserver, LockVerdict } from '../../../src/fs/lock/lock-verdict.ts';

export function judgeAsEarlierVersions(
  holder: LockHolder,
  observer: LockObserver,
  isAlive: (pid: number, startTime: string | undefined) => boolean,
): LockVerdict {
  const isSameHost = holder.host === observer.host;
  const isBootKnown = holder.bootId !== undefined && observer.bootId !== undefined;
  const isSameBoot = isBootKnown && holder.bootId === observer.bootId;
  if (isBootKnown && !isSameBoot) return isSameHost ? 'gone' : 'unknown';
  const isSamePlace = isSameBoot && isSameAndKnown(holder.networkNamespace, observer.networkNamespace);
  if (isSamePlace && isSameAndKnown(holder.kernelLock, observer.kernelLock)) return 'gone';
  if (isSameBoot && isSameAndKnown(holder.pidNamespace, observer.pidNamespace)) return verdict();
  if (!isSameHost) return 'unknown';
  if (holder.pidNamespace !== observer.pidNamespace) return 'gone';
  return verdict();

  function verdict(): LockVerdict {
    return isAlive(holder.pid, holder.startTime) ? 'held' : 'gone';
  }
}

function isSameAndKnown(left: string | undefined, right: string | undefined): boolean {
  return left !== undefined && left === right;
}
