/** Reads every valid record of a damaged store in log order, to fill a new store with them, and accounts for the others. */
import type { CodedError } from '@htkv/base';

import { isDamage, storeIncomplete } from '../base/failure.ts';
import { errorOf, LossLedger } from '../damage/loss-ledger.ts';
import { recoverManifest } from '../damage/recover-manifest.ts';
import { readRemains, type LogDamage, type SegmentRemains } from '../damage/segment-remains.ts';
import type { Manifest, ManifestEntry } from '../format/manifest.ts';
import { decodeRecordHeader, recordKey, recordPointer, RecordType, recordValue } from '../format/record.ts';
import { pathOf, type StoreDirectory } from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { ValueFiles } from '../segment/value-files.ts';
import { scanOf, inspectStore, type InspectedFile } from './store-inspection.ts';

/** A recovered write. The caller owns the key and value. */
export interface SalvagedWrite {
  readonly key: Uint8Array;
  /** Undefined for a delete. */
  readonly value: Uint8Array | undefined;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt: number | undefined;
  readonly system?: true | undefined;
  /**
   * Set for a copy of an earlier write, which may only have moved its value. With `outside`, `value` is a
   * tier pointer.
   */
  readonly copy?: 'inside' | 'outside' | undefined;
}

export interface SalvageStep {
  readonly path: string;
  readonly doneBytes: number;
  readonly totalBytes: number;
  readonly writes: Generator<SalvagedWrite, void, undefined>;
  /** Errors for unreadable data, added as `writes` is consumed. */
  readonly losses: readonly CodedError[];
}

/**
 * Yields one step per segment; consume its writes before the next step. The last write to a key wins,
 * regardless of version. Throws the same errors as `inspectStore`. O(bytes).
 */
export function* salvageRecords(
  fileSystem: FileSystem,
  directory: string,
): Generator<SalvageStep, void, undefined> {
  yield* new LogSalvage({ fileSystem, directory }).steps();
}

/** One pass over the log. Its results are complete when all steps are consumed. */
export class LogSalvage {
  readonly ledger: LossLedger = new LossLedger();
  /** What is not as written, but has cost no acknowledged write. */
  readonly notes: string[] = [];
  /** Bytes after the last whole group of a store that was not closed. Nothing tells a torn write from a damaged end. */
  tornBytes = 0;
  /** How far the store had come, lost writes included as far as they are known. */
  readonly position: { lastSequence: number; highestVersion: number; time: number };
  readonly #store: StoreDirectory;
  readonly #files: readonly InspectedFile[];
  readonly #manifest: Manifest;
  readonly #values: ValueFiles;
  #lossesReturned = 0;

  constructor(store: StoreDirectory) {
    const { fileSystem, directory } = store;
    const { files } = inspectStore(fileSystem, directory);
    const { manifest, damage } = recoverManifest(store, scanOf(files));
    const { identity, lastSequence, highestVersion, clockHighWater } = manifest;
    this.#store = store;
    this.#files = files;
    this.#manifest = manifest;
    this.#values = new ValueFiles(fileSystem, directory, identity);
    this.position = { lastSequence, highestVersion, time: clockHighWater };
    if (damage !== undefined) this.#account(damage);
    if (manifest.incomplete) this.ledger.loseStretch(storeIncomplete(directory), Infinity);
    this.ledger.endCommit();
  }

  *steps(): Generator<SalvageStep, void, undefined> {
    const { segments } = this.#manifest;
    const sizes = new Map(this.#files.map(({ path, bytes }) => [path, bytes]));
    const paths = segments.map(({ segmentId }) => pathOf(this.#store, 'segment', segmentId));
    const totalBytes = paths.reduce((sum, path) => sum + (sizes.get(path) ?? 0), 0);
    // The loss of a manifest needs a step even if no segment is left.
    if (paths.length === 0 && this.ledger.losses.length > 0) paths.push(this.#store.directory);
    let doneBytes = 0;
    for (const [index, path] of paths.entries()) {
      const losses: CodedError[] = [];
      doneBytes += sizes.get(path) ?? 0;
      yield { path, doneBytes, totalBytes, writes: this.#step(segments[index], losses), losses };
    }
  }

  *#step(entry: ManifestEntry | undefined, losses: CodedError[]): Generator<SalvagedWrite, void, undefined> {
    const { ledger } = this;
    if (entry !== undefined) yield* this.#writesOf(readRemains(this.#store, this.#manifest, entry));
    if (entry === this.#manifest.segments.at(-1)) ledger.finish();
    for (const { error } of ledger.losses.slice(this.#lossesReturned)) losses.push(error);
    this.#lossesReturned = ledger.losses.length;
  }

  *#writesOf(remains: SegmentRemains): Generator<SalvagedWrite, void, undefined> {
    const { records, trailers, tornBytes } = remains;
    const damages = remains.damages.toReversed();
    // Recovery may divide a commit among groups when it copies it.
    const commitEnds = trailers.flatMap(({ rewritten, end }) => (rewritten ? [] : [end])).reverse();
    for (const offset of [...records, Infinity]) {
      let isDamaged = false;
      for (;;) {
        const [damage, commitEnd] = [damages.at(-1), commitEnds.at(-1)];
        if (commitEnd !== undefined && commitEnd <= Math.min(offset, damage?.offset ?? Infinity)) {
          commitEnds.pop();
          this.ledger.endCommit();
        } else if (damage !== undefined && damage.offset <= offset) {
          isDamaged = damage.offset === offset;
          this.#account(damages.pop()!);
        } else break;
      }
      const write = isDamaged || offset === Infinity ? undefined : this.#writeAt(remains, offset);
      if (write !== undefined) yield write;
    }
    if (trailers.at(-1)?.rewritten !== true) this.ledger.endCommit();
    const { position } = this;
    position.lastSequence = Math.max(position.lastSequence, trailers.at(-1)?.lastSequence ?? 0);
    position.highestVersion = Math.max(position.highestVersion, trailers.at(-1)?.highestVersion ?? 0);
    this.tornBytes += tornBytes;
  }

  #account(damage: LogDamage): void {
    const { record, stretch } = damage;
    if (record !== undefined) this.ledger.loseRecord(errorOf(damage), record.key, record.head);
    else if (stretch !== undefined) this.ledger.loseStretch(errorOf(damage), stretch.records);
    else this.notes.push(errorOf(damage).message);
  }

  /** Undefined if the separate value of the record is lost. */
  #writeAt({ image: { bytes, view } }: SegmentRemains, offset: number): SalvagedWrite | undefined {
    const header = decodeRecordHeader(view, offset)!;
    const { version, timestamp, expiresAt, system } = header;
    const key = recordKey(bytes, offset, header);
    let value: Uint8Array | undefined;
    try {
      if (header.separated)
        value = this.#values.salvage(recordPointer(view, offset, header), header.valueBytes);
      else if (header.type === RecordType.set) value = recordValue(bytes, offset, header).slice();
    } catch (error) {
      if (!isDamage(error)) throw error;
      this.ledger.loseValue(error, key, header);
      return undefined;
    }
    this.ledger.save(key, header);
    const copied = header.outside === true ? 'outside' : 'inside';
    const copy = header.relocated === true && value !== undefined ? copied : undefined;
    return { key: key.slice(), value, version, timestamp, expiresAt, system, copy };
  }
}
