/** The part of the key space in which `@htkv/auth` keeps users and API keys. */
import { Buffer } from 'node:buffer';

import type { AuthRange } from '@htkv/auth';

/** A copy of `AUTH_RANGES` of that package, which a test compares: loading the package would delay every `list`. */
export const AUTH_RANGES: readonly AuthRange[] = [
  { gte: 'auth/apikey/key-', lt: 'auth/apikey/key.' },
  { gte: 'auth/apikey_by_user/usr-', lt: 'auth/apikey_by_user/usr.' },
  { gte: 'auth/apikey_metadata/key-', lt: 'auth/apikey_metadata/key.' },
  { gte: 'auth/attempts/', lt: 'auth/attempts0' },
  { gte: 'auth/secret', lt: 'auth/secret\0' },
  { gte: 'auth/user/usr-', lt: 'auth/user/usr.' },
  { gte: 'auth/user_by_name/', lt: 'auth/user_by_name0' },
  { gte: 'auth/user_metadata/usr-', lt: 'auth/user_metadata/usr.' },
];

const RECORD_KEY = /^auth\/(?:user\/usr|apikey\/key)-/;
const CBOR_MAP = 5;

/** Whether `key` is that of a user or an API key, and `value` no record of one: a map of CBOR that begins with its version. */
export function isForeignAuthRecord(key: Uint8Array, value: Uint8Array): boolean {
  // This is called for each entry of an import, and few keys begin with an `a`.
  if (key[0] !== 0x61 || !RECORD_KEY.test(latin1(key.subarray(0, 16)))) return false;
  return value[0] === undefined || value[0] >> 5 !== CBOR_MAP || latin1(value.subarray(1, 9)) !== 'gversion';
}

function latin1(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
}
