/** A wrong `durability` fails each write, which some libraries only report as an event. Reads work, so it cannot be refused. */
import { warn } from './warn.ts';

const DURABILITIES: ReadonlySet<unknown> = new Set([undefined, 'memory', 'os', 'disk']);

export function warnOfDurability(durability: unknown, adapter: string): void {
  if (DURABILITIES.has(durability)) return;
  const code = 'HTKV_WRONG_DURABILITY';
  const given = typeof durability === 'string' ? JSON.stringify(durability) : `type ${typeof durability}`;
  const message = `writes through ${adapter} will fail: durability must be 'memory', 'os' or 'disk', received ${given}`;
  warn(code, message);
}
