/** The keys in which users and API keys are stored; `key-space.ts` has their layout. Other keys below `auth/` are a program's own. */
import { AUTH_KEY_RANGES } from '@htkv/store/internal';

/** The keys from `gte` (inclusive) to `lt` (exclusive). */
export interface AuthRange {
  readonly gte: string;
  readonly lt: string;
}

/** The ranges that hold the records of users and API keys, in key order. No scope allows access to them. */
export const AUTH_RANGES: readonly AuthRange[] = AUTH_KEY_RANGES;
