/** Keys as arguments. They are checked before a store is opened, so that a wrong one creates nothing. */
import { KEY_BYTES_MAX } from '@htkv/engine';

import { decodeText, type ByteEncoding } from '../terminal/byte-encoding.ts';
import { usage } from '../terminal/failure.ts';

/** Decodes a key or a prefix; `what` names it in the error. Throws `CLI_USAGE`. */
export function keyArgument(
  text: string,
  encoding: ByteEncoding,
  what: 'KEY' | 'PREFIX' = 'KEY',
): Uint8Array {
  const key = decodeText(text, encoding, what);
  if (key.length <= KEY_BYTES_MAX) return key;
  throw usage(`${what} must be at most ${KEY_BYTES_MAX} bytes long, received ${key.length}`);
}
