/** The part of the key space in which `@htkv/auth` keeps users and API keys. */
import { Buffer } from 'node:buffer';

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
