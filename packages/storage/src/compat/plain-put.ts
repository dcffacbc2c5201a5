/**
 * The interface for puts without options that the first version of the store offered. It uses the
 * {@link RecordWriter}, which handles every kind of record.
 */
import type { RecordWriter } from '../log/record-writer.ts';

/** No longer returned. {@link PlainPut.find} used it for keys whose record the fast path did not know. */
export const NOT_PLAIN = -1;

/** The bytes of a key and its value, borrowed. */
export interface PlainEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/**
 * Under the writer lock, {@link PlainPut.find} looks up a key, and {@link PlainPut.append} adds a record for
 * it.
 */
export class PlainPut {
  readonly #writer: RecordWriter;
  #key: Uint8Array = new Uint8Array();

  constructor(writer: RecordWriter) {
    this.#writer = writer;
  }

  /** See {@link RecordWriter.ready}. */
  ready(tailMax: number, garbageMax: number): void {
    this.#writer.ready(tailMax, garbageMax);
  }

  get isReady(): boolean {
    return this.#writer.isReady;
  }

  get highestVersion(): number {
    return this.#writer.highestVersion;
  }

  /** Version of the newest record of `key`, 0 if it has none. */
  find(key: Uint8Array): number {
    this.#key = key;
    return this.#writer.find(key);
  }

  /**
   * Whether there is space for all these records, to be appended between {@link beginBatch} and
   * {@link endBatch}.
   */
  canAppendAll(entries: readonly PlainEntry[]): boolean {
    const bytes = entries.reduce((sum, entry) => sum + this.#writer.bytesOf({ type: 'set', ...entry }), 0);
    return this.#writer.hasRoomFor(entries.length, bytes);
  }

  beginBatch(): void {
    this.#writer.begin();
  }

  endBatch(): void {
    this.#writer.end();
  }

  /** Appends a record for the last key looked up. Returns false and changes nothing if there is no space. */
  append(value: Uint8Array, version: number, timestamp: number): boolean {
    if (!this.#writer.canAppend({ type: 'set', key: this.#key, value })) return false;
    this.#writer.append(value, version, timestamp);
    return true;
  }

  /**
   * Appends the next record of a batch. The last argument is ignored: the writer knows which record is last.
   */
  appendNext(value: Uint8Array, version: number, timestamp: number, _isContinued: boolean): void {
    this.#writer.append(value, version, timestamp);
  }
}
