/** The storage layer without an engine. The caller assigns versions and times, and nothing runs in the background. */
import { types } from 'node:util';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/base/internal';
import { CodedError } from '@htkv/base';

import type { RecordWrite, StoredEntry } from '../format/stored-record.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { NodeFileSystem } from '../fs/lock/node-file-system.ts';
import { NODE_MACHINE } from '../fs/node-machine.ts';
import { KEY_BYTES_MAX } from '../index/ordered/key-tree/key-entries.ts';
import type { LogStore } from './log-store.ts';
import { openStore as openLogStore } from './open-store.ts';
import { SEGMENT_SIZE_MAX, SEGMENT_SIZE_MIN } from './store-options.ts';

export interface RecordStoreOptions {
  /** Created if it is missing. */
  readonly directory: string;
  /** Takes no lock, and writes nothing. Default: false. */
  readonly readOnly?: boolean | undefined;
  /** The size at which a file of the log is sealed, from 4 KiB to 64 MiB. Default: 64 MiB. */
  readonly maxSegmentSize?: number | undefined;
  /** The memory for pages of the log, in bytes. Default: 64 MiB. */
  readonly memoryBudget?: number | undefined;
  /** Default: Node's. */
  readonly fileSystem?: FileSystem | undefined;
}

export interface RecordRange {
  readonly gte?: Uint8Array | undefined;
  readonly lt?: Uint8Array | undefined;
}

export interface RecordStore {
  /** Applies writes as one atomic unit, and returns the sequence of the last. */
  apply(writes: readonly RecordWrite[]): number;
  /** Writes what was applied to the log's file, and syncs it if `durable`. */
  commit(durable: boolean): void;
  /** The newest entry or tombstone of `key`. */
  read(key: Uint8Array): StoredEntry | undefined;
  /** The first `limit` keys of the range, in order. */
  keys(limit: number, range?: RecordRange): readonly Uint8Array[];
  close(): void;
}

const OPTIONS = ['directory', 'readOnly', 'maxSegmentSize', 'memoryBudget', 'fileSystem'];
const WRITE_PROPERTIES = ['type', 'key', 'value', 'version', 'timestamp', 'expiresAt'];
const MIB = 1024 * 1024;
const VALUE_BYTES_MAX = 256 * MIB;

/** Opens or creates a store. */
export function openStore(options: RecordStoreOptions): RecordStore {
  checkNames(options, OPTIONS, 'options');
  const {
    directory,
    readOnly = false,
    maxSegmentSize = SEGMENT_SIZE_MAX,
    memoryBudget = 64 * MIB,
    fileSystem = new NodeFileSystem(),
  } = options;
  if (typeof directory !== 'string' || directory === '')
    throw new ArgumentTypeError('directory must be a non-empty string');
  if (typeof readOnly !== 'boolean') throw new ArgumentTypeError('readOnly must be a boolean');
  checkInteger('maxSegmentSize', maxSegmentSize, SEGMENT_SIZE_MIN, SEGMENT_SIZE_MAX);
  checkInteger('memoryBudget', memoryBudget, 0);
  const store = openLogStore({
    directory,
    readOnly,
    maxSegmentSize,
    memoryBudget,
    fileSystem,
    firstSegmentBytes: Math.min(4 * MIB, maxSegmentSize),
    indexLoadFactor: 0.8,
    compaction: { garbageRatio: 0.5, tombstoneGraceMs: 0, historyMs: 0 },
    sparseIndexEvery: 128,
    bloomFalsePositiveRate: 0.01,
    recordsSealedAtOnce: Number.MAX_SAFE_INTEGER,
    ballastBytes: 0,
    indexBytesMax: 1024 * MIB,
    indexMemoryBudget: undefined,
    orderedBytesMax: 1024 * MIB,
    allocate: (bytes, maxByteLength?: number) =>
      new SharedArrayBuffer(bytes, maxByteLength === undefined ? {} : { maxByteLength }),
    startCommitRunner: undefined,
    createIfMissing: true,
    errorIfExists: false,
    ...NODE_MACHINE,
  });
  let isClosed = false;
  const open = (): LogStore => {
    if (isClosed) throw new CodedError('ENGINE_CLOSED', 'the store is closed');
    return store;
  };
  return {
    apply(writes) {
      for (const write of writes) checkWrite(write);
      return open().apply(writes);
    },
    commit: (durable) => open().commit(durable),
    read: (key) => open().read(checkedBytes('key', key, KEY_BYTES_MAX)),
    keys(limit, range = {}) {
      checkInteger('limit', limit, 1);
      checkNames(range, ['gte', 'lt'], 'the range');
      const [lower, upper] = [range.gte, range.lt].map((key) =>
        key === undefined ? key : checkedBytes('a bound', key, KEY_BYTES_MAX),
      );
      return open().collectKeys({ lower, lowerInclusive: true, upper, upperInclusive: false }, false, limit);
    },
    close() {
      if (!isClosed) store.close();
      isClosed = true;
    },
  };
}

function checkWrite(write: RecordWrite): void {
  checkNames(write, WRITE_PROPERTIES, 'a write');
  if (!['set', 'delete'].includes(write.type)) throw new ArgumentTypeError("type must be 'set' or 'delete'");
  checkedBytes('key', write.key, KEY_BYTES_MAX);
  checkInteger('version', write.version, 1);
  checkInteger('timestamp', write.timestamp, 0);
  if (write.type === 'delete') return;
  checkedBytes('value', write.value, VALUE_BYTES_MAX);
  checkInteger('expiresAt', write.expiresAt ?? 0, 0);
}

function checkNames(given: object, known: readonly string[], name: string): void {
  const unknown = Object.keys(given).find((property) => !known.includes(property));
  if (unknown === undefined) return;
  throw new ArgumentTypeError(
    `unknown property ${JSON.stringify(unknown)} in ${name}; valid properties: ${known.join(', ')}`,
  );
}

function checkedBytes(name: string, bytes: Uint8Array, bytesMax: number): Uint8Array {
  if (!types.isUint8Array(bytes)) throw new ArgumentTypeError(`${name} must be a Uint8Array`);
  checkInteger(`the length of ${name}`, bytes.length, 0, bytesMax);
  return bytes;
}

function checkInteger(name: string, given: number, least: number, most = Number.MAX_SAFE_INTEGER): void {
  if (Number.isSafeInteger(given) && given >= least && given <= most) return;
  throw new ArgumentRangeError(`${name} must be an integer between ${least} and ${most}`);
}
