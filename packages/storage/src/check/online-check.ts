/**
 * Checks everything that a store has on disk by its checksums, in slices, while the store is in use: the
 * manifest, the checkpoint, every segment and every separate value. It changes nothing, and takes the writer
 * lock only to list what there is.
 *
 * Data written meanwhile may or may not be checked. If a segment is removed meanwhile, its findings are
 * dropped.
 */
import { CodedError } from '@htkv/base';

import { decodeManifest } from '../format/manifest.ts';
import { pathOf } from '../fs/checked-io.ts';
import type { IndexContext } from '../index/index-context.ts';
import { OrderReader } from '../index/ordered/order-reader.ts';
import { CheckedFile, damageAt, isMissing, type CheckContext, type Damage } from '../segment/checked-file.ts';
import { Field } from '../threads/store-fields.ts';
import { checkCheckpoint, checkSavedOrder } from './check-checkpoint.ts';
import { checkOrder } from './check-order.ts';
import {
  checkSegment,
  checkValue,
  extentsOf,
  separatedValueOf,
  type CheckedRecord,
  type SegmentExtentSeen,
  type SeparatedValueSeen,
} from './check-segment.ts';

/** Beyond this number, findings are only counted. */
const FINDINGS_MAX = 1000;

/** How far a check has come, as plain data from which another can resume it. */
export interface CheckState {
  /** The log is checked up to this offset of this segment; 0 while the manifest and the checkpoint are not. */
  readonly segmentId: number;
  readonly offset: number;
  /** The end of the log when the check began. */
  readonly lastSegmentId: number;
  readonly filesChecked: number;
  readonly bytesChecked: number;
  readonly damages: readonly KeptDamage[];
  readonly findingsOmitted: number;
}

/** `segmentId` is that of the damaged record, or of the record of a damaged value. */
type KeptDamage = Damage & { readonly segmentId: number | undefined };

const NOT_BEGUN: CheckState = {
  segmentId: 0,
  offset: 0,
  lastSegmentId: 0,
  filesChecked: 0,
  bytesChecked: 0,
  damages: [],
  findingsOmitted: 0,
};

export class StoreCheck {
  readonly #context: IndexContext;

  readonly #steps: Generator<VerifyProgress, void, undefined>;
  #filesChecked = 0;
  #bytesChecked = 0;
  #segmentsLeft = 0;
  #findingsOmitted = 0;
  #damages: readonly KeptDamage[] = [];
  #state = NOT_BEGUN;
  #onFound: ((damage: Damage) => void) | undefined;
  #report: VerifyReport | undefined;

  constructor(context: IndexContext) {
    this.#context = context;

    this.#steps = this.#run();
  }

  /** Before the first step: sets the listener for each damage, and the state to resume from. */
  continuing(onFound: (damage: Damage) => void, state: CheckState = NOT_BEGUN): this {
    this.#onFound = onFound;
    this.#state = state;
    this.#filesChecked = state.filesChecked;
    this.#bytesChecked = state.bytesChecked;
    this.#damages = state.damages;
    this.#findingsOmitted = state.findingsOmitted;
    return this;
  }

  /** The last state from which the check can be resumed: between two pages, or two separate values. */
  get state(): CheckState {
    return this.#state;
  }

  /** Checks up to 1 MiB more. Returns `undefined` when the check is complete. Throws `STORAGE_BUSY`. */
  step(): VerifyProgress | undefined {
    const { done, value } = this.#steps.next();
    return done === true ? undefined : value;
  }

  /** The findings; `undefined` until the check is complete. */
  get report(): VerifyReport | undefined {
    return this.#report;
  }

  /** Closes the files that the check has open. Idempotent. */
  stop(): void {
    this.#steps.return();
  }

  *#run(): Generator<VerifyProgress, void, undefined> {
    const from = this.#state;
    const isResumed = from.segmentId > 0;
    if (!isResumed) {
      yield* this.#counted(this.#checkManifest());
      yield* this.#checkCheckpoint();
    }
    const all = this.#context.session.run(() => extentsOf(this.#context.segments));
    const lastSegmentId = isResumed ? from.lastSegmentId : (all.at(-1)?.segmentId ?? 0);
    this.#state = { ...from, lastSegmentId };
    const segments = all.filter(({ segmentId }) => segmentId >= from.segmentId && segmentId <= lastSegmentId);
    this.#segmentsLeft = segments.length;
    for (const seen of segments) {
      yield* this.#checkSegment(seen, seen.segmentId === from.segmentId ? from.offset : 0);
      this.#segmentsLeft -= 1;
    }
    this.#reach(lastSegmentId + 1, 0);
    // The comparison of the indexes in memory cannot be resumed. If it began again each time, the check might never end.
    if (from.segmentId <= lastSegmentId) yield* this.#checkOrder();
    const { filesChecked, bytesChecked } = this.#progress();
    const findings = this.#context.session.run(() => this.#findings());
    this.#report = { filesChecked, bytesChecked, findings, findingsOmitted: this.#findingsOmitted };
  }

  *#checkSegment(seen: SegmentExtentSeen, from: number): Generator<VerifyProgress, void, undefined> {
    const { segmentId } = seen;
    const found: Damage[] = [];
    const { addresses, pageBytes } = this.#context.ring;
    const values: SeparatedValueSeen[] = [];
    const onRecord = (record: CheckedRecord): void => {
      const value = separatedValueOf(record, seen.slot, addresses);
      if (value !== undefined && record.offset >= from) values.push(value);
    };
    const keepFound = (): void => {
      const damages = found.splice(0);
      if (damages.length > 0 && this.#context.session.run(() => this.#has(segmentId)))
        this.#keep(damages, segmentId);
    };
    let pageAt = from - (from % pageBytes);
    const checkContext = {
      ...this.#checkContext(found),
      addresses,
      pageBytes,
      onRecord,
      firstPageAt: pageAt,
    };
    this.#reach(segmentId, from);
    // The file was counted when its check began.
    if (from > 0) this.#filesChecked -= 1;
    for (const _ of this.#counted(checkSegment(checkContext, seen))) {
      keepFound();
      for (const value of values.splice(0)) {
        this.#reach(segmentId, addresses.offsetOf(value.address), Math.min(pageBytes, seen.bytes - pageAt));
        const ofValue: Damage[] = [];
        yield* this.#counted(checkValue(this.#checkContext(ofValue), value));
        // The value of a replaced record may have been removed, as it is not needed.
        if (!ofValue.some(isMissing) || this.#isNewest(value)) found.push(...ofValue);
        keepFound();
      }
      // The slices after the last page are those of the footer.
      if (pageAt < seen.bytes) this.#reach(segmentId, (pageAt += pageBytes));
      yield this.#progress();
    }
    keepFound();
  }

  /** `repeatedBytes` are those that a check which resumes here reads, and counts, again. */
  #reach(segmentId: number, offset: number, repeatedBytes = 0): void {
    this.#state = {
      segmentId,
      offset,
      lastSegmentId: this.#state.lastSegmentId,
      filesChecked: this.#filesChecked,
      bytesChecked: this.#bytesChecked - repeatedBytes,
      damages: this.#damages,
      findingsOmitted: this.#findingsOmitted,
    };
  }

  #has(segmentId: number): boolean {
    return this.#context.segments.inOrder.some((segment) => segment.segmentId === segmentId);
  }

  #checkContext(found: Damage[]): CheckContext {
    const { fileSystem, directory, storeId } = this.#context;
    return { fileSystem, directory, storeId, found: (damage) => void found.push(damage) };
  }

  /** Starts over if a newer manifest replaces the one being read. */
  *#checkManifest(): Generator<number, void, undefined> {
    const { fileSystem, control } = this.#context;
    for (;;) {
      const generation = control.peek(Field.publishedGeneration);
      const path = pathOf(this.#context, 'manifest', generation);
      const found: Damage[] = [];
      const file = CheckedFile.open(fileSystem, path, (damage) => void found.push(damage));
      if (file !== undefined) {
        try {
          const bytes = file.read(new Uint8Array(file.size()), 0);
          const stated = bytes && file.decoded(() => decodeManifest(bytes))?.manifest.generation;
          if (stated !== undefined && stated !== generation) {
            file.damaged(0, `generation ${generation}`, `generation ${stated}`);
          }
          yield bytes?.length ?? 0;
        } finally {
          file.close();
        }
      }
      if (found.length > 0 && control.peek(Field.publishedGeneration) !== generation) continue;
      this.#keep(found);
      return;
    }
  }

  /** Starts over if a newer checkpoint replaces the one being read. */
  *#checkCheckpoint(): Generator<VerifyProgress, void, undefined> {
    for (;;) {
      const named = (): number => this.#context.control.peek(Field.checkpointId);
      const checkpointId = named();
      if (checkpointId === 0) return;
      const found: Damage[] = [];
      const checkContext = this.#checkContext(found);
      yield* this.#counted(checkCheckpoint(checkContext, checkpointId));
      const order = new OrderReader(checkContext, checkpointId);
      if (order.exists) yield* this.#counted(checkSavedOrder(order, checkContext.found));
      if (found.length > 0 && named() !== checkpointId) continue;
      this.#keep(found);
      return;
    }
  }

  *#checkOrder(): Generator<VerifyProgress, void, undefined> {
    const { identity } = this.#context;
    const steps = checkOrder(this.#context);
    try {
      for (;;) {
        const { done, value } = steps.next();
        if (done !== true) yield this.#progress();
        else {
          if (value !== undefined)
            this.#keep([damageAt(identity.directory, 0, value.expected, value.actual)]);
          return;
        }
      }
    } catch (error) {
      // A range query reports the error, and the check has already found the damage that causes it.
      if (!(error instanceof CodedError)) throw error;
    }
  }

  #isNewest({ keyHash, address }: SeparatedValueSeen): boolean {
    return this.#context.session.run(() => {
      try {
        return this.#context.index.isNewestOfKey(keyHash, address);
      } catch (error) {
        // If the newest record of the key cannot be read, the value may be needed.
        if (error instanceof CodedError) return true;
        throw error;
      }
    });
  }

  /** Counts the file that `check` checks, and the bytes of each slice. */
  *#counted(check: Generator<number, unknown, undefined>): Generator<VerifyProgress, void, undefined> {
    this.#filesChecked += 1;
    for (const bytes of check) {
      this.#bytesChecked += bytes;
      yield this.#progress();
    }
  }

  #progress(): VerifyProgress {
    return {
      filesChecked: this.#filesChecked,
      bytesChecked: this.#bytesChecked,
      segmentsLeft: this.#segmentsLeft,
      findings: this.#damages.length + this.#findingsOmitted,
    };
  }

  #keep(found: readonly Damage[], segmentId?: number): void {
    for (const damage of found) {
      const isSame = ({ path, offset, expected }: Damage): boolean =>
        path === damage.path && offset === damage.offset && expected === damage.expected;
      // A resumed check may repeat a page.
      if (this.#damages.some(isSame)) continue;
      if (this.#damages.length < FINDINGS_MAX) this.#damages = [...this.#damages, { ...damage, segmentId }];
      else this.#findingsOmitted += 1;
      this.#onFound?.(damage);
    }
  }

  /** The findings, each with the number of affected keys. O(keys) if there are any. */
  #findings(): VerifyFinding[] {
    this.#damages = this.#damages.filter(({ segmentId }) => segmentId === undefined || this.#has(segmentId));
    const affected = new Map<Damage, number>();
    const ranges = this.#damages
      .filter(({ from, end }) => from < end)
      .sort((one, two) => one.from - two.from);
    if (ranges.length > 0) {
      for (const address of this.#context.index.addresses()) {
        const damage = ranges[lastFrom(ranges, address)];
        if (damage !== undefined && address < damage.end)
          affected.set(damage, (affected.get(damage) ?? 0) + 1);
      }
    }
    return this.#damages.map((damage) => {
      const { path, offset, expected, actual } = damage;
      return { path, offset, expected, actual, affectedKeys: affected.get(damage) ?? 0 };
    });
  }
}

/** Index of the last range that begins at or below `address`, -1 if there is none. */
function lastFrom(ranges: readonly Damage[], address: number): number {
  let low = 0;
  let high = ranges.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (ranges[middle]!.from <= address) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** A corrupt part of a file. Offsets and sizes are in bytes. */
export interface VerifyFinding {
  readonly path: string;
  /** The byte offset at which the damage begins. */
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
  /**
   * The number of keys whose latest record is in the damaged part. Only these fail when read from the file.
   */
  readonly affectedKeys: number;
}

export interface VerifyReport {
  readonly filesChecked: number;
  readonly bytesChecked: number;
  /** The first 1,000 findings, in order of discovery. */
  readonly findings: readonly VerifyFinding[];
  /** The number of findings omitted from `findings`. */
  readonly findingsOmitted: number;
}

/** Progress of a check. */
export interface VerifyProgress {
  readonly filesChecked: number;
  readonly bytesChecked: number;
  /** Segments still to be checked, including the current one. */
  readonly segmentsLeft: number;
  readonly findings: number;
}
