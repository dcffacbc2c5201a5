/**
 * Removes separate values that were overwritten or deleted.
 *
 * The directory lists the value files, and the index says which ones are needed: those to which the newest
 * record of a key points. So nothing has to survive a crash, and the next sweep finds what one has left. A
 * file is removed once everything up to the write that made it obsolete is durable, and a manifest proves
 * that: a record whose file is missing is then known to be replaced, not half written.
 *
 * Readers that follow the log also read replaced values. So the newest ones are kept, up to the size of a
 * segment and beyond that as history (`retention.ts`), unless the space is needed. When one is removed, the history up to its write is given up, as with
 * a segment.
 */
import { CodedError } from '@htkv/base';

import type { Steps } from '../base/steps.ts';
import { writesOfValues } from '../check/check-segment.ts';
import { parseStoreFileName } from '../format/file-names.ts';
import type { ValueHeader, ValueWrite } from '../format/value-header.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field } from '../threads/store-fields.ts';
import type { PassState } from './compaction-pass.ts';
import type { LogLedger } from './log-ledger.ts';

/** Files whose headers are read per step; about a millisecond of work. */
const HEADERS_PER_STEP = 32;
/** Another sweep is due when the garbage has grown by this share of a segment, and of all values. */
const SEGMENT_SHARE = 1 / 2;
const VALUES_SHARE = 1 / 16;

/** A value that is no longer the current one of any key. */
interface Unneeded {
  readonly valueId: number;
  readonly valueBytes: number;
  readonly sequence: number;
  /** The sequence at which that was established. */
  readonly since: number;
  /** When that was, in milliseconds since the epoch; the write is older. */
  readonly foundAt: number;
}

export class ValueSweep {
  readonly #context: LogContext;

  readonly #ledger: LogLedger;
  /** The values that the last sweep of this thread has kept for readers, oldest first. */
  #kept: readonly Unneeded[] = [];
  /** The writes of values whose files do not record them, from the log. */
  #writes: ReadonlyMap<number, ValueWrite> | undefined;

  constructor(context: LogContext, ledger: LogLedger) {
    this.#context = context;

    this.#ledger = ledger;
  }

  /**
   * Whether enough values were overwritten or deleted, or their number is unknown. The caller holds the
   * writer lock.
   */
  get isDue(): boolean {
    const { control } = this.#context;
    if (control.get(Field.areValuesCounted) === 0) return !this.#context.isAttached && this.#hasValues;
    const { maxSegmentSize } = this.#context.identity;
    return (
      this.#bytesToGain(false) >=
      Math.max(SEGMENT_SHARE * maxSegmentSize, VALUES_SHARE * control.get(Field.valueBytes))
    );
  }

  /** Whether removing all unneeded values might free any space. */
  get canFree(): boolean {
    const { control } = this.#context;
    if (control.get(Field.areValuesCounted) === 0) return this.#hasValues;
    if (control.get(Field.valueGarbageBytes) <= 0) return false;
    return this.#context.pins.count === 0 || this.#bytesToGain(true) > 0;
  }

  /** The garbage that no sweep has seen yet, and what the last one has kept for readers that no longer need it. */
  #bytesToGain(isForced: boolean): number {
    const { control } = this.#context;
    const grown = control.get(Field.valueGarbageBytes) - control.get(Field.valueGarbageLeft);
    return this.#removable(this.#kept, isForced).reduce((sum, { valueBytes }) => sum + valueBytes, grown);
  }

  /**
   * Removes unneeded values: in a forced pass also those kept for readers of the log, and in a whole one those held for a backup.
   * Each step needs the writer lock. `publish` publishes a manifest, which is durable before the next step. Returns the number of bytes
   * freed. Throws what committing and publishing throw.
   */
  *run(pass: PassState, publish: () => void): Steps<number> {
    const { isForced } = pass;
    const isWhole = pass.extent.isWhole === true;
    const { control } = this.#context;
    if (!this.#hasValues || !(isForced || this.isDue)) return 0;
    const rollbacks = control.get(Field.rollbacks);
    const sweeps = control.get(Field.areValuesCounted);
    const bytesBefore = control.get(Field.valueBytes);
    const garbageBefore = control.get(Field.valueGarbageBytes);
    const known = new Map(this.#kept.map((value) => [value.valueId, value]));
    const unneeded: Unneeded[] = [];
    const now = this.#ledger.time;
    let bytes = 0;
    for (const [index, valueId] of this.#valueIds().entries()) {
      if (index % HEADERS_PER_STEP === HEADERS_PER_STEP - 1) yield;
      const header = this.#context.values.header(valueId);
      if (header === undefined) continue;
      bytes += header.valueBytes;
      const write = header.write ?? (yield* this.#writeOf(valueId));
      if (write === undefined || this.#isNeeded(header, write)) continue;
      const { since = control.get(Field.lastSequence), foundAt = now } = known.get(valueId) ?? {};
      unneeded.push({ valueId, valueBytes: header.valueBytes, sequence: write.sequence, since, foundAt });
    }
    // The writes that have replaced those values become durable first.
    const { end } = this.#context.log;
    pass.wantsCommit = this.#removable(unneeded, isForced, isWhole).length > 0;
    if (pass.wantsCommit) yield;
    const removable = this.#removable(unneeded, isForced, isWhole);
    if (removable.length > 0) {
      this.#context.log.commitThrough(end);
      // After a rollback, an overwritten value may be the current one again.
      if (control.get(Field.rollbacks) !== rollbacks) return 0;
      this.#noteHistory(removable);
      publish();
      yield;
    }
    let freed = 0;
    for (const { valueId, valueBytes } of removable) {
      if (isForced) this.#context.values.discard(valueId, valueId + 1);
      else this.#context.values.discardAsync(valueId);
      freed += valueBytes;
      yield;
    }
    // Another sweep has replaced the counts that this one began with. At worst they are too high, until the next.
    if (control.get(Field.areValuesCounted) !== sweeps) return freed;
    const removed = new Set(removable);
    this.#kept = unneeded.filter((value) => !removed.has(value));
    const garbage = unneeded.reduce((sum, { valueBytes }) => sum + valueBytes, 0) - freed;
    control.stage(Field.valueBytes, bytes - freed + control.get(Field.valueBytes) - bytesBefore);
    control.stage(Field.valueGarbageBytes, garbage + control.get(Field.valueGarbageBytes) - garbageBefore);
    control.stage(Field.valueGarbageLeft, garbage);
    control.stage(Field.areValuesCounted, sweeps + 1);
    control.publish();
    return freed;
  }

  /** Whether the store may have separate values. */
  get #hasValues(): boolean {
    return this.#context.control.get(Field.nextValueId) > 1;
  }

  /** Ids of all value files, oldest first. */
  #valueIds(): number[] {
    const { fileSystem, identity } = this.#context;
    const names = fileSystem.list(identity.directory).map((name) => parseStoreFileName(name));
    return names.flatMap((name) => (name.kind === 'value' ? [name.id] : []));
  }

  *#writeOf(valueId: number): Steps<ValueWrite | undefined> {
    this.#writes ??= yield* writesOfValues(this.#context);
    return this.#writes.get(valueId);
  }

  /** Whether the newest record of a key points to the value, or might. */
  #isNeeded({ valueId }: ValueHeader, { keyHash }: ValueWrite): boolean {
    const { index, reader } = this.#context;
    const matches = (address: number): boolean => {
      reader.open(address);
      return reader.isSeparated && reader.pointer(reader.head()).valueId === valueId;
    };
    try {
      return index.hasNewest(keyHash, matches);
    } catch (error) {
      // Kept if in doubt; a check of the store reports what cannot be read.
      if (error instanceof CodedError) return true;
      throw error;
    }
  }

  /** The values that no snapshot shows; without `isForced`, the newest ones are kept. */
  #removable(unneeded: readonly Unneeded[], isForced: boolean, isWhole = false): readonly Unneeded[] {
    if (unneeded.length === 0) return unneeded;
    const keptFrom = this.#context.pins.lowest();
    const { history } = this.#ledger;
    const held = isWhole ? undefined : this.#ledger.heldIn(isForced);
    let keptBytes = 0;
    return unneeded
      .toReversed()
      .filter(({ valueBytes, sequence, since, foundAt }) => {
        keptBytes += valueBytes;
        if (held !== undefined && sequence >= held.fromSequence && keptBytes <= held.bytesLeft) return false;
        const isHistory =
          sequence >= history.fromSequence && foundAt > history.since && keptBytes <= history.bytesLeft;
        return (
          since <= keptFrom && (isForced || (!isHistory && keptBytes > this.#context.identity.maxSegmentSize))
        );
      })
      .toReversed();
  }

  /** Advances `compactedSequence` past the removed values. */
  #noteHistory(removable: readonly Unneeded[]): void {
    const { control } = this.#context;
    const history = removable.reduce((last, { sequence }) => Math.max(last, sequence), 0);
    const before = control.get(Field.compactedSequence);
    control.set(Field.compactedSequence, Math.max(before, history));
  }
}
