/** The names of the system key spaces (`KvStore.system`) that the server uses. */
import { MEDIA_TYPE_KEYS } from '@htkv/store/internal';

/** The media type of a value, under its key. */
export const MEDIA_TYPES: string = MEDIA_TYPE_KEYS.system;

/** The stored results of requests with an `Idempotency-Key`. */
export const RESPONSES = 'http/answer';

export function canHaveType(key: Uint8Array): boolean {
  return key.length <= MEDIA_TYPE_KEYS.keyBytesMax;
}
