/** JSON as bytes, for the small messages between nodes and the cluster's own system keys. */
import { utf8 } from '@htkv/state';

const decoder = new TextDecoder();

export function encodeJson(value: unknown): Uint8Array {
  return utf8(JSON.stringify(value));
}

/** Only nodes write what this reads, so the caller knows its type. */
export function decodeJson(bytes: Uint8Array): unknown {
  return JSON.parse(decoder.decode(bytes));
}
