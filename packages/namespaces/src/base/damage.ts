/** Damaged records. Such a record cannot be read, but its key is listed, and a write without a condition replaces it. */
import type { Awaitable } from '@htkv/engine';
import { catchDamage, emitWarning } from '@htkv/store/internal';

export { catchDamage, isUnreadableKey } from '@htkv/store/internal';

const CODE = 'STORAGE_CORRUPT';

/** The warnings so far. There are a few for each damaged record, and calls meet the same record again and again. */
const warned = new Set<string>();

/** The result of `call`, or its error if that is about a damaged record. Throws any other error. */
export async function orDamage<Result>(call: () => Awaitable<Result>): Promise<Result | Error> {
  return catchDamage(call, (damage) => damage);
}

/** Reports damage that no call fails with, as a process warning, once. */
export function warnOfDamage(consequence: string, damage: Error): void {
  const message = `${consequence}: ${damage.message}`;
  if (warned.has(message)) return;
  warned.add(message);
  emitWarning(CODE, message);
}
