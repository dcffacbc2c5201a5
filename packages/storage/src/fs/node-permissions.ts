/** Deno and Node's permission model confine a process to some folders. They refuse with errors of their own, also to look. */
import { errorCode } from '@htkv/base';
import { existsSync } from 'node:fs';

/** Whether the runtime has refused a call. Deno's error has no code. */
export function isRuntimeRefusal(error: unknown): boolean {
  return errorCode(error) === 'ERR_ACCESS_DENIED' || (error instanceof Error && error.name === 'NotCapable');
}

/** Whether the system or the runtime has refused access. */
export function isDenied(error: unknown): boolean {
  return ['EACCES', 'EPERM', 'EROFS'].includes(errorCode(error) ?? '') || isRuntimeRefusal(error);
}

/** Whether `path` exists; undefined if the runtime hides it, as it does the parent of a permitted folder. */
export function existsIfVisible(path: string): boolean | undefined {
  try {
    return existsSync(path);
  } catch (error) {
    if (isRuntimeRefusal(error)) return undefined;
    throw error;
  }
}
