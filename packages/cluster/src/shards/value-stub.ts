/**
 * What a replica keeps of a value that it has dropped: its length and CRC-32. A fetched value has to match key, version and
 * stub, so wrong placement can delay a read, and never falsify it.
 */
import { crc32 } from 'node:zlib';

import type { Entry } from '@htkv/engine';
import { equalBytes } from '@htkv/state/internal';

const STUB_BYTES = 8;

/** Whether a value is dropped, by its header. A cold tier's pointers also stand in for values, and are longer. */
export function isStub(outside: true | undefined, valueBytes: number): boolean {
  return outside === true && valueBytes === STUB_BYTES;
}

export function stubOf(value: Uint8Array): Uint8Array {
  const view = new DataView(new ArrayBuffer(STUB_BYTES));
  view.setUint32(0, value.length, true);
  view.setUint32(4, crc32(value), true);
  return new Uint8Array(view.buffer);
}

export function valueBytesOf(stub: Uint8Array): number {
  return new DataView(stub.buffer, stub.byteOffset, stub.length).getUint32(0, true);
}

/** The value of `stored`, an entry of another replica, if it is the one that `dropped` has the stub of. */
export function valueFor(dropped: Entry, stored: Entry | undefined): Uint8Array | undefined {
  if (stored === undefined || stored.outside === true || stored.version !== dropped.version) return undefined;
  return equalBytes(stubOf(stored.value), dropped.value) ? stored.value : undefined;
}

/** Whether a replica still has the stub or pointer that it had before. */
export function isUnchanged(before: Entry, stored: Entry | undefined): boolean {
  return (
    stored?.outside === true && stored.version === before.version && equalBytes(stored.value, before.value)
  );
}
