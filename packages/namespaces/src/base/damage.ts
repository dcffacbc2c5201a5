/** Damaged records. Such a record cannot be read, written or deleted, but its key is still listed. */
import type { Awaitable } from '@htkv/engine';
import { errorCode, type CodedError } from '@htkv/state';

const CODE = 'STORAGE_CORRUPT';

/** The warnings so far. There are a few for each damaged record, and calls meet the same record again and again. */
const warned = new Set<string>();

/** Whether a record has wrong bytes, or bytes that the device cannot read. */
export function isDamage(error: unknown): error is Error {
  const code = errorCode(error);
  if (code !== 'STORAGE_IO') return code === CODE;
  const { details, cause } = error as Partial<CodedError>;
  return details?.['operation'] === 'read' && errorCode(cause) === 'EIO';
}

/** The result of `call`, or its error if that is about a damaged record. Throws any other error. */
export async function orDamage<Result>(call: () => Awaitable<Result>): Promise<Result | Error> {
  try {
    return await call();
  } catch (error) {
    if (isDamage(error)) return error;
    throw error;
  }
}

/** Reports damage that no call fails with, as a process warning, once. */
export function warnOfDamage(consequence: string, damage: Error): void {
  const message = `${consequence}: ${damage.message}`;
  if (warned.has(message)) return;
  warned.add(message);
  process.emitWarning(message, { code: CODE });
}
