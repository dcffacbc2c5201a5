/** What a continuous backup reads in the system keys of the tiers of an engine, also those of prefixed views. */
import { utf8 } from '@htkv/state';
import { systemPrefix } from '@htkv/state/internal';
import { TIER_KEYS } from '@htkv/store/internal';

import type { ObjectRecord } from '../local/records.ts';
import { KEEP_GARBAGE_MS, type StoredSettings } from '../settings/options.ts';

/** The state of an object, or the settings of a tier. */
export type TierRecord = { readonly key: string } & (
  | { readonly kind: 'used' | 'removed' }
  | { readonly kind: 'garbage'; readonly since: number }
  | { readonly kind: 'settings'; readonly keepGarbageMs: number }
);

const RECORD = new RegExp(
  `^.${TIER_KEYS.system}(?::.*)?(?:(settings)|${TIER_KEYS.objects}[0-9a-f]{16})$`,
  's',
);
/** The name of a view's keys ends in the length of its prefix, which has up to five digits. */
const VIEW_DIGITS = [1, 2, 3, 4, 5, 6];

/** What the keys of all such records begin with. */
export function tierRecordPrefixes(): Uint8Array[] {
  const name = utf8(`${TIER_KEYS.system}:`);
  return [
    systemPrefix(TIER_KEYS.system),
    ...VIEW_DIGITS.map((digits) => Uint8Array.of(name.length + digits, ...name)),
  ];
}

/** Undefined for any other system key. `value` is undefined for a delete. */
export function tierRecordOf(bytes: Uint8Array, value: Uint8Array | undefined): TierRecord | undefined {
  const key = Buffer.from(bytes).toString('latin1');
  const match = RECORD.exec(key);
  if (match === null) return undefined;
  const record = parsed(value);
  if (match[1] !== undefined)
    return { key, kind: 'settings', keepGarbageMs: record.keepGarbageMs ?? KEEP_GARBAGE_MS };
  if (value === undefined) return { key, kind: 'removed' };
  return record.state === 'garbage' ? { key, kind: 'garbage', since: record.since! } : { key, kind: 'used' };
}

function parsed(value: Uint8Array | undefined): Partial<ObjectRecord> & StoredSettings {
  try {
    return { ...JSON.parse(new TextDecoder().decode(value)) };
  } catch {
    // The tier reports a record that it cannot read.
    return {};
  }
}
