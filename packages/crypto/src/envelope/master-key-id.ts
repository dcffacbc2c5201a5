/** The id of a master key in envelopes, for tools that manage keys. */

import { idOf, secretKey } from '../keys/key-ring.ts';

/**
 * Returns 16 hexadecimal digits that are derived from the key and reveal nothing about a random one. Throws
 * `CRYPTO_KEY_INVALID` unless it has 32 bytes.
 */
export function masterKeyId(masterKey: Uint8Array): string {
  return idOf(secretKey(masterKey), 'master-key');
}
