/**
 * Assertions that stay on in production. A failed one means a bug in the code, not a mistake of the caller or a fault
 * of the disk, so it must never be caught and ignored.
 */

/** Indicates a bug in htkv. Any state after this error is unreliable. */
export class InvariantError extends Error {
  readonly code = 'INVARIANT_VIOLATED';

  constructor(message: string) {
    super(`invariant violated: ${message}`);
    this.name = 'InvariantError';
  }
}

/**
 * Throws {@link InvariantError} if `condition` is false. Use a constant `message`, since it is always
 * evaluated.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/** Marks a branch that the types already exclude, so that a new member of a union fails to compile here. */
export function unreachable(value: never): never {
  throw new InvariantError(`unexpected ${String(value)}`);
}
