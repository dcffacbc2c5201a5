/** Reaches the application that has a directory open. */
import { CodedError } from '@htkv/engine';
import type { LinkedStore } from '@htkv/shared-store/internal';

/** Joins as a member that never takes over. Undefined if no owner listens. */
export async function joinOwner(dataDir: string, callTimeoutMs: number): Promise<LinkedStore | undefined> {
  const shared = await import('@htkv/shared-store/internal');
  if (!shared.isShared(dataDir)) return undefined;
  const membership = new shared.Membership({
    dataDir,
    open: () => Promise.reject(new CodedError('STORAGE_LOCKED', 'the application has closed the store')),
    timeoutMs: 0,
    callTimeoutMs,
    askBackup: async () => undefined,
  });
  try {
    await membership.link();
    const backupPort = new shared.SharedBackupPort(membership);
    return new shared.LinkedStore(membership, { isOrdered: true, durability: 'disk', backupPort });
  } catch {
    await membership.close();
    return undefined;
  }
}
