/** The request for one value between two nodes: version and key. The response is the value, or how far the other node is. */
import type { Entry, KvSnapshot } from '@htkv/engine';
import { errorCode, joinBytes, valueOutside } from '@htkv/state';

import { timeoutFor, type Log } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { valueBytesOf, valueFor } from './value-stub.ts';

export type ValueResponse = { readonly value: Uint8Array } | { readonly index: number };

const NUMBER_BYTES = 8;

/** `pinned` returns the snapshots that are kept for backups; they have versions that were overwritten since. */
export function serveValues(node: ClusterNode, pinned: () => Iterable<KvSnapshot>): void {
  const { name, log, replica, tasks } = node;
  const find = (key: Uint8Array, version: number): Uint8Array | undefined => {
    const stored = replica.engine.getHeld(key);
    if (stored?.version === version && stored.outside !== true) return stored.value;
    for (const snapshot of pinned()) {
      const entry = entryIn(snapshot, key);
      if (entry?.version === version) return entry.value;
    }
    return undefined;
  };
  log.serve(`value.${name}`, async (request) => {
    tasks.throwIfStopped();
    // The two kinds of response differ in length: no sharded value is as short as a number.
    return find(request.subarray(NUMBER_BYTES), decodeNumber(request)) ?? encodeNumber(replica.index);
  });
}

/** Asks one node for the value of which `dropped` is the stub. Rejects if it does not respond. */
export async function askForValue(
  log: Log,
  node: string,
  key: Uint8Array,
  dropped: Entry,
): Promise<ValueResponse> {
  const request = joinBytes(encodeNumber(dropped.version), key);
  const response = await log.ask(`value.${node}`, request, timeoutFor(valueBytesOf(dropped.value)));
  if (response.length === NUMBER_BYTES) return { index: decodeNumber(response) };
  const value = valueFor(dropped, { ...dropped, outside: undefined, value: response });
  return value === undefined ? { index: 0 } : { value: new Uint8Array(value) };
}

function entryIn(snapshot: KvSnapshot, key: Uint8Array): Entry | undefined {
  try {
    return snapshot.getEntry(key);
  } catch (error) {
    if (errorCode(error) === valueOutside().code) return undefined;
    throw error;
  }
}

function encodeNumber(number: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(NUMBER_BYTES));
  view.setFloat64(0, number, true);
  return new Uint8Array(view.buffer);
}

function decodeNumber(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getFloat64(0, true);
}
