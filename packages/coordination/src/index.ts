export { acquireLock, lockHolder } from './acquire-lock.ts';
export type { LockHolder, LockOptions } from './acquire-lock.ts';
export type { Lock } from './lock.ts';
