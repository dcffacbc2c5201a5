/**
 * The content of a snapshot file: a portable snapshot, which has checksums and proves its own completeness.
 * Its keys are those of the namespaces, after one byte for the kind of record and two for the number of the
 * namespace:
 *
 * ```
 * 0, number                 name, settings and origin of a namespace, as JSON
 * 1, number, key            an entry of it
 * 2, number, key            an entry that expires; versions without expiry refuse this kind
 * ```
 */
import {
  errorCode,
  restoreSnapshot,
  serializeSnapshot,
  type Entry,
  type SnapshotChunks,
  type SnapshotRecord,
} from '@htkv/state';
import { firstForm } from '@htkv/state/internal';

import { snapshotDamaged } from '../base/failure.ts';
import type { NamespaceConfig } from '../base/namespace-config.ts';

export interface SavedNamespace {
  readonly name: string;
  readonly config: NamespaceConfig;
}

/** Files of 0.9.0 and earlier have no origin. */
interface Origin {
  /** The id of the namespace, and that of its storage if it has one. */
  readonly id?: string | undefined;
  readonly storage?: string | undefined;
  /** Grows with each save of a storage to one file name. */
  readonly serial?: number | undefined;
}

export interface SavedHeader extends SavedNamespace, Origin {
  readonly savedAt: number;
}

export interface NamespaceSource extends SavedNamespace, Origin {
  /** The entries, in key order. */
  entries(): Iterable<[key: Uint8Array, entry: Entry]>;
}

/** Receives what a file has, namespace by namespace. The content is complete only when reading has ended. */
export interface NamespaceSink {
  begin(namespaces: readonly SavedHeader[]): Promise<void>;
  put(namespace: number, key: Uint8Array, entry: Entry): Promise<void>;
}

const PREFIX_BYTES = 3;
const HEADER = 0;
const ENTRY = 1;
const EXPIRING = 2;

export function encodeNamespaces(namespaces: readonly NamespaceSource[], now: number): Iterable<Uint8Array> {
  const record = (
    kind: number,
    number: number,
    key: Uint8Array,
    value: Uint8Array,
    expiresAt?: number,
  ): SnapshotRecord => {
    const joined = new Uint8Array(PREFIX_BYTES + key.length);
    joined.set([kind, number >>> 8, number & 0xff]);
    joined.set(key, PREFIX_BYTES);
    return [joined, { value, version: 1, timestamp: now, ...(expiresAt !== undefined && { expiresAt }) }];
  };
  const records = function* (): Generator<SnapshotRecord, void, undefined> {
    for (const [number, { name, config, id, storage, serial }] of namespaces.entries()) {
      const header = new TextEncoder().encode(JSON.stringify({ name, config, id, storage, serial }));
      yield record(HEADER, number, new Uint8Array(), header);
    }
    const expiring = new Set<number>();
    for (const [number, namespace] of namespaces.entries()) {
      for (const [key, { value, expiresAt }] of namespace.entries()) {
        if (expiresAt === undefined) yield record(ENTRY, number, key, value);
        else expiring.add(number);
      }
    }
    for (const number of expiring) {
      for (const [key, { value, expiresAt }] of namespaces[number]!.entries())
        if (expiresAt !== undefined) yield record(EXPIRING, number, key, value, expiresAt);
    }
  };
  return serializeSnapshot({ records, latestVersion: () => 1 }, { takenAt: now });
}

/** Decodes a file into `sink`. Rejects with `NAMESPACES_SNAPSHOT_DAMAGED`, and with the sink's errors. */
export async function decodeNamespaces(
  chunks: SnapshotChunks,
  path: string,
  sink: NamespaceSink,
): Promise<void> {
  const namespaces: SavedHeader[] = [];
  let hasBegun = false;
  const begin = async (): Promise<void> => {
    if (!hasBegun) await sink.begin(namespaces);
    hasBegun = true;
  };
  const put = async (key: Uint8Array, entry: Entry): Promise<void> => {
    const number = (key[1]! << 8) | key[2]!;
    if (key[0] === HEADER && key.length === PREFIX_BYTES && number === namespaces.length && !hasBegun) {
      namespaces.push(headerOf(entry, path));
      return;
    }
    if ((key[0] !== ENTRY && key[0] !== EXPIRING) || number >= namespaces.length)
      throw snapshotDamaged(path, 'it is not a namespace snapshot');
    await begin();
    await sink.put(number, key.subarray(PREFIX_BYTES), entry);
  };
  try {
    await restoreSnapshot(chunks, { put: (key, record) => put(key, record as Entry) });
  } catch (error) {
    const isDamaged = ['STATE_MALFORMED_SNAPSHOT', 'STATE_SNAPSHOT_UNSUPPORTED'].includes(
      errorCode(error) ?? '',
    );
    throw isDamaged
      ? snapshotDamaged(path, 'the file is truncated, corrupt or not a snapshot', error)
      : error;
  }
  await begin();
}

export function loadedOf({ id, storage, savedAt }: SavedHeader): { origin: string; savedAt: number } {
  return { origin: storage ?? id ?? '', savedAt };
}

/** Reads only the beginning of a file. Rejects with `NAMESPACES_SNAPSHOT_DAMAGED`. */
export async function readHeaders(chunks: SnapshotChunks, path: string): Promise<readonly SavedHeader[]> {
  let headers: readonly SavedHeader[] = [];
  const enough = new Error('the headers are read');
  await decodeNamespaces(chunks, path, {
    begin: async (saved) => void (headers = saved),
    put: () => Promise.reject(enough),
  }).catch((error: unknown) => {
    if (error !== enough) throw error;
  });
  return headers;
}

function headerOf({ value, timestamp }: Entry, path: string): SavedHeader {
  firstForm(value, 'the settings of a saved namespace');
  try {
    const { name, config, id, storage, serial } = JSON.parse(new TextDecoder().decode(value)) as SavedHeader;
    if (typeof name === 'string' && typeof config === 'object')
      return { name, config, id, storage, serial, savedAt: timestamp };
  } catch (error) {
    throw snapshotDamaged(path, 'it is not a namespace snapshot', error);
  }
  throw snapshotDamaged(path, 'it is not a namespace snapshot');
}
