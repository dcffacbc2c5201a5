/**
 * A compaction pass that rewrites every segment collects the features that the remaining records use, and then clears the
 * other feature bits of the manifest, so that versions without these features can open the store again.
 *
 * During the pass, `features` has the bits that were found so far and those of new writes, and `featuresBefore` the old ones.
 * Manifests contain both. Callers hold the writer lock.
 */
import { IncompatibleFeature } from '../format/file-header.ts';
import { RecordFlag } from '../format/record.ts';
import type { LogContext } from '../log/log-context.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';

export function beginFeatures(control: ControlBlock): void {
  const found = control.get(Field.features);
  control.stage(Field.featuresBefore, control.get(Field.featuresBefore) | found);
  control.stage(Field.features, 0);
  control.publish();
}

/** Records the features of records that are copied next; `flags` are their combined flags. */
export function noteFeatures(control: ControlBlock, flags: number): void {
  const found =
    ((flags & RecordFlag.system) === 0 ? 0 : IncompatibleFeature.systemKeys) |
    ((flags & RecordFlag.outside) === 0 ? 0 : IncompatibleFeature.offloadedValues);
  const before = control.get(Field.features);
  if ((found & ~before) !== 0) control.set(Field.features, before | found);
}

/** Publishes what was found, if no segment is left that was there when the pass began, up to `lastSegmentId`. */
export function endFeatures({ control, segments, catalog, log }: LogContext, lastSegmentId: number): void {
  const isWhole = segments.inLog.every(({ segmentId }) => segmentId > lastSegmentId);
  if (!isWhole || control.get(Field.featuresBefore) === 0) return;
  log.commit(true);
  control.set(Field.featuresBefore, 0);
  catalog.publish(false);
}
