/** Recognises the error of a document that fails to migrate. It may be the application's own, so no code identifies it. */
export const migrationFailures: WeakSet<object> = new WeakSet();

export function isMigrationFailure(error: unknown): error is Error {
  return migrationFailures.has(error as object);
}
