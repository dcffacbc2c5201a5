/**
 * The request for one value between two nodes: version and key. The response is the value, or how far the other node is.
 * Rebalancing sends lists of these requests.
 */
import type { Entry, KvSnapshot } from '@htkv/engine';
import { isDamage } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import { joinBytes, valueOutside } from '@htkv/state/internal';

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
  const findUndamaged = (request: Uint8Array): Uint8Array | undefined => {
    try {
      return find(request.subarray(NUMBER_BYTES), decodeNumber(request));
    } catch (error) {
      if (isDamage(error)) return undefined;
      throw error;
    }
  };
  log.serve(`value.${name}`, async (request) => {
    tasks.throwIfStopped();
    // The two kinds of response differ in length: no sharded value is as short as a number.
    return findUndamaged(request) ?? encodeNumber(replica.index);
  });
  log.serve(`values.${name}`, async (requests) => {
    tasks.throwIfStopped();
    return encodeList(decodeList(requests).map((request) => findUndamaged(request) ?? new Uint8Array()));
  });
}

/** Asks one node for several values; undefined for each that it lacks. Rejects if it does not respond. */
export async function askForValues(
  log: Log,
  node: string,
  stubs: readonly (readonly [key: Uint8Array, dropped: Entry])[],
): Promise<(Uint8Array | undefined)[]> {
  const request = encodeList(stubs.map(([key, { version }]) => joinBytes(encodeNumber(version), key)));
  const bytes = stubs.reduce((sum, [, { value }]) => sum + valueBytesOf(value), request.length);
  const values = decodeList(await log.ask(`values.${node}`, request, timeoutFor(bytes)));
  return stubs.map(([, dropped], at) =>
    valueFor(dropped, { ...dropped, outside: undefined, value: values[at]! }),
  );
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

function encodeList(items: readonly Uint8Array[]): Uint8Array {
  return Buffer.concat(items.flatMap((item) => [encodeNumber(item.length), item]));
}

/** The items are views of `bytes`. */
function decodeList(bytes: Uint8Array): Uint8Array[] {
  const items: Uint8Array[] = [];
  for (let offset = 0; offset < bytes.length; offset += NUMBER_BYTES + items.at(-1)!.length) {
    const rest = bytes.subarray(offset);
    items.push(rest.subarray(NUMBER_BYTES, NUMBER_BYTES + decodeNumber(rest)));
  }
  return items;
}

function encodeNumber(number: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(NUMBER_BYTES));
  view.setFloat64(0, number, true);
  return new Uint8Array(view.buffer);
}

function decodeNumber(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getFloat64(0, true);
}
