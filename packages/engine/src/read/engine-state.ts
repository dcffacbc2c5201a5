/** A snapshot of an engine's keys, as the layers hold it. Its reads are synchronous, except for `skip` and `count`. */
import type { Entry } from '@htkv/state';
import type { StoreSnapshot } from '@htkv/storage/internal';
import type { BytesLike, RangeOptions, RangeReader } from '@htkv/store';
import { BaseState, skipInSlices, type SkippedRange } from '@htkv/store/internal';

import type { ReadMarks } from '../base/read-marks.ts';
import { EntrySource, type ReadContext } from './entry-source.ts';
import { LentSource } from './lent-source.ts';
import { Reader } from './reader.ts';

export class EngineState extends BaseState {
  /** Also has the entries as they are stored, for a layer that keeps values elsewhere. */
  readonly reader: Reader;
  readonly #snapshot: StoreSnapshot;

  constructor(context: ReadContext, engine: { readonly marks: ReadMarks | undefined }) {
    context.lifetime.requireOpen();
    const snapshot = context.keys.snapshot(context.clock.now());
    const source = new EntrySource(context, snapshot);
    super(new LentSource(source, engine));
    this.reader = new Reader(source, engine.marks);
    this.#snapshot = snapshot;
  }

  getEntry(key: BytesLike): Entry | undefined {
    return this.reader.getEntry(key);
  }

  override get(key: BytesLike): Uint8Array | undefined {
    return this.reader.get(key);
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    return this.reader.getMany(keys);
  }

  override has(key: BytesLike): boolean {
    return this.reader.has(key);
  }

  fullEntries(range?: RangeOptions): RangeReader<[key: Uint8Array, entry: Entry]> {
    return this.reader.fullEntries(range);
  }

  override entries(range?: RangeOptions): RangeReader<[key: Uint8Array, value: Uint8Array]> {
    return this.reader.entries(range);
  }

  override keys(range?: RangeOptions): RangeReader<Uint8Array> {
    return this.reader.keys(range);
  }

  override versions(range?: RangeOptions): RangeReader<[key: Uint8Array, version: number]> {
    return this.reader.versions(range);
  }

  async skip(range: RangeOptions): Promise<SkippedRange> {
    return skipInSlices(this.reader, range)!;
  }

  release(): void {
    this.#snapshot.release();
  }
}
