/**
 * Loads Node's own SQLite, whose file locks are used here. It is loaded only when a lock is taken: Node 22.12
 * has it only behind a flag, and other runtimes may not have it at all.
 */

import type * as Sqlite from 'node:sqlite';

/** `undefined` if the runtime has none. */
export function loadSqlite(): typeof Sqlite | undefined {
  try {
    return withoutItsWarning(() => process.getBuiltinModule('node:sqlite') as typeof Sqlite | undefined);
  } catch {
    return undefined;
  }
}

/**
 * Suppresses the warning of Node 22 that SQLite is experimental, which does not concern the user of a store.
 * Loading is synchronous, so no other code of this thread sees the replaced function; other warnings are
 * passed on.
 */
function withoutItsWarning<Result>(load: () => Result): Result {
  const original = Object.getOwnPropertyDescriptor(process, 'emitWarning');
  if (typeof original?.value !== 'function') return load();
  const emit = original.value as (...values: unknown[]) => void;
  const value = (...values: unknown[]): void => {
    if (!String(values[0]).startsWith('SQLite is')) Reflect.apply(emit, process, values);
  };
  Object.defineProperty(process, 'emitWarning', { ...original, value });
  try {
    return load();
  } finally {
    Object.defineProperty(process, 'emitWarning', original);
  }
}
