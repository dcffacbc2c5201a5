/**
 * Live records of a segment that is being emptied, copied to private memory, so that they can be appended in key
 * order: a range then finds its records on disk side by side.
 *
 * Their keys are sorted in short runs as they come, and the runs are merged as records are taken, so that no step takes
 * long.
 */
import { copyWords } from '../base/copy-words.ts';
import type { AddressSpace } from '../format/address.ts';
import { newImage, type LogImage } from '../format/page-walk.ts';
import { itemBytes, keyLengthAt, keyWordAt } from '../format/record.ts';
import { KeyRuns } from '../index/ordered/key-runs.ts';
import type { RecordGroup } from '../index/walk/record-group.ts';
import type { Segment } from '../segment/segment.ts';
import type { CopySource, RecordCopier } from './record-copier.ts';

export class SortedRecords implements CopySource {
  /** Each record is where it is in the segment. */
  readonly image: LogImage;
  readonly #addresses: AddressSpace;
  readonly #keys = new KeyRuns();

  /** For the records of a segment; undefined if the system has no memory for them. */
  static of({ bytes }: Segment, addresses: AddressSpace): SortedRecords | undefined {
    try {
      return new SortedRecords(bytes, addresses);
    } catch (error) {
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  }

  private constructor(bytes: number, addresses: AddressSpace) {
    this.#addresses = addresses;
    this.image = newImage(bytes);
  }

  /** Private memory stays as it is. */
  requirePresent(): void {
    // Nothing to check.
  }

  /** Whether all were taken, once {@link end} was called. */
  get isEmpty(): boolean {
    return this.#keys.current === undefined;
  }

  /** Copies the record at `address`, which begins at byte `from` of `source` and has no expiry time. */
  add({ words, view }: LogImage, from: number, hash: number, address: number): void {
    const { image } = this;
    const at = this.#addresses.offsetOf(address);
    // A step that failed is repeated.
    if (image.words[at >>> 2] !== 0) return;
    copyWords(words, from >>> 2, image.words, at >>> 2, itemBytes(view, from) >>> 2);
    this.#keys.add(
      image.words,
      keyWordAt(image.words, at >>> 2),
      keyLengthAt(words, from >>> 2),
      hash,
      address,
    );
  }

  /** None is added any more. */
  end(): void {
    this.#keys.beginMerge();
  }

  /** Copies the next records in key order, unless they were replaced since. Throws what reserving room throws. */
  copyNext(group: RecordGroup, copier: RecordCopier): void {
    this.#take(group);
    group.findNewest();
    copier.clear();
    for (let record = 0; record < group.count; record += 1) {
      const from = group.newest[record]!;
      if (from < 0) continue;
      copier.add(from, itemBytes(this.image.view, from), group.hashes[record]!, group.addresses[record]!);
    }
    copier.copyAdded(this);
  }

  /** Moves the next records to `group`, in key order. */
  #take(group: RecordGroup): void {
    const keys = this.#keys;
    group.count = 0;
    for (let run = keys.current; run !== undefined && group.count < group.froms.length; run = keys.current) {
      const address = run.words[run.at + 1]!;
      group.froms[group.count] = this.#addresses.offsetOf(address);
      group.hashes[group.count] = run.words[run.at]!;
      group.addresses[group.count] = address;
      group.count += 1;
      keys.next();
    }
  }
}
