/** The names of the system key spaces (`KvStore.system`) that the server uses. */
import { KEY_BYTES_MAX } from '@htkv/engine';
import { MEDIA_TYPE_KEYS } from '@htkv/store/internal';

/** The media type of a value, under its key. */
export const MEDIA_TYPES: string = MEDIA_TYPE_KEYS.system;

/** The stored results of requests with an `Idempotency-Key`. */
export const RESPONSES = 'http/answer';

/** A system key includes the name of its key space, so the very longest keys cannot have a media type. */
const TYPED_KEY_BYTES_MAX: number = KEY_BYTES_MAX - 100;

export function canHaveType(key: Uint8Array): boolean {
  return key.length <= TYPED_KEY_BYTES_MAX;
}
