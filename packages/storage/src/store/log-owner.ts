/**
 * What the log needs of its store: new segments, writing groups and footers, and waiting for other writers.
 */
import { Field } from '../threads/store-fields.ts';
import { performGroup } from '../commit/perform-commit.ts';
import { isNoSpaceFailure } from '../base/failure.ts';
import { syncFile, writeFile } from '../fs/checked-io.ts';
import { groupEnd, isFreeing } from '../log/group-writer.ts';
import type { LogOwner } from '../log/hybrid-log.ts';
import { encodeEnding, sectionsOf } from '../index/cold/segment-ending.ts';
import { finished } from '../base/steps.ts';
import type { StoreParts } from '../store-parts.ts';

/**
 * `rewriting` returns the sequence of the record that recovery is writing again, 0 if it is not.
 * `finishWriting` waits until no other thread is writing the closed group.
 */
export function logOwner(parts: StoreParts, rewriting: () => number, finishWriting: () => void): LogOwner {
  const { catalog, ring, identity, fileSystem } = parts;
  const { directory } = identity;
  const control = parts.control.block;
  return {
    finishWriting,
    createSegment: () => {
      const sequence = rewriting();
      // Rewritten segments become part of the store together, with a manifest of their own.
      if (sequence > 0) return catalog.createSegment(sequence, 'byCaller');
      // With a commit thread, the segment becomes durable with its first group.
      const naming = parts.startCommitRunner === undefined ? 'now' : 'byCommit';
      return catalog.createSegment(control.get(Field.lastSequence) + 1, naming);
    },
    write: (segment, group) => {
      const write = (): number => performGroup({ fileSystem, directory, ring }, segment.writableFile, group);
      try {
        return write();
      } catch (error) {
        if (!isNoSpaceFailure(error) || !isFreeing(group)) throw error;
        // Other programs may have used the space since the last check. The ballast exists for this.
        parts.space.note();
        parts.space.lend(groupEnd(group) - group.start + parts.space.roomForFiles);
        return write();
      }
    },
    writeEnding: (segment) => {
      // The groups are sufficient on a full device.
      if (parts.space.isOut) return false;
      // With a memory budget for the index, keys are looked up through footers, so the footer is needed at
      // once.
      const canWait = identity.indexMemoryBudget === undefined;
      if (canWait && segment.recordCount > identity.recordsSealedAtOnce) return false;
      const sections = finished(sectionsOf(segment, ring, identity));
      const ending = encodeEnding(segment, control.get(Field.highestVersion), sections);
      // The manifest may still say that the store was closed, with this segment as long as it is.
      if (control.get(Field.newGeneration) !== 0) catalog.publish(false);
      writeFile(segment.writableFile, ending, segment.bytes);
      syncFile(segment.writableFile);
      return true;
    },
    isRewriting: () => rewriting() !== 0,
    tellDurable: () => parts.signal.notify(),
  };
}
