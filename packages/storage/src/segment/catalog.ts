/**
 * Keeps track of the files that make up the store: creates segments and updates the manifest. A segment is
 * part of the store once a durable manifest lists it; until then it is an orphan that the next open removes.
 */
import { assert } from '@htkv/base';

import { isNoSpaceFailure, isRefusal } from '../base/failure.ts';
import type { StoreIdentity } from '../base/store-identity.ts';
import type { FileIdentity } from '../format/file-header.ts';
import type { Manifest } from '../format/manifest.ts';
import {
  chainStart,
  encodeSegmentHeader,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
} from '../format/segment-header.ts';
import {
  createFile,
  pathOf,
  removeQuietly,
  syncDirectory,
  syncFile,
  writeFile,
  type StoreDirectory,
} from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { Field, InstallState } from '../threads/store-fields.ts';
import type { ThreadContext } from '../threads/thread-context.ts';
import {
  publishManifest,
  publishManifestAsync,
  removeManifests,
  writeNewManifest,
} from './manifest-files.ts';
import { writeHeaderAgain } from './list-segment.ts';
import type { SegmentTable } from './segment-table.ts';
import type { Segment } from './segment.ts';

/**
 * When a manifest lists a new segment: before the call returns; with the commit of the segment's first group;
 * or when the caller publishes one.
 */
export type Listing = 'now' | 'byCommit' | 'byCaller';

/** What a store is given, and what it has read from its manifest. */
export interface StoreSetup extends StoreDirectory {
  readonly identity: StoreIdentity;
  readonly storeId: Uint8Array;
  /** Milliseconds since the epoch. */
  readonly now: () => number;
  readonly randomBytes: (count: number) => Uint8Array;
}

type CatalogContext = ThreadContext & StoreSetup & { readonly segments: SegmentTable };

export class Catalog {
  readonly #context: CatalogContext;
  /** Generations of the manifest files that were in the directory when the store was opened. */
  readonly #generations: readonly number[];
  /** Generations of manifest files that are removed once a newer one is durable. */
  #replaced: number[];
  /**
   * Names of files that opening could not remove, because it had no space for a manifest. They are removed
   * together with the replaced manifests.
   */
  orphans: readonly string[] = [];

  constructor(context: CatalogContext, generations: readonly number[]) {
    this.#context = context;
    this.#generations = generations;
    this.#replaced = [...generations];
  }

  /** Writes and syncs a manifest of the current segments. Throws `STORAGE_NO_SPACE` or `STORAGE_IO`. */
  publish(clean: boolean): void {
    const { fileSystem, directory, segments, control } = this.#context;
    const { last } = segments;
    if (control.get(Field.newGeneration) !== 0 && last?.bytes === SEGMENT_HEADER_BYTES) {
      writeHeaderAgain(last.writableFile, last.chain);
      syncFile(last.writableFile);
      syncDirectory(fileSystem, directory);
    }
    const { generation } = this.#write(clean, publishManifest);
    control.stage(Field.newGeneration, 0);
    control.stage(Field.isClean, clean ? 1 : 0);
    this.#replaceBy(generation);
  }

  /**
   * Writes a manifest of the current segments, and syncs it in the background while the store is in use.
   * `withLock` runs the last step under the writer lock, and handles a failed sync. Resolves when the
   * manifest is durable.
   */
  publishAsync(withLock: (step: () => void) => void): Promise<void> {
    const { control } = this.#context;
    const isClean = control.get(Field.isClean) === 1;
    if (control.get(Field.newGeneration) !== 0) {
      // The header of the last segment has to be durable first, which is rare enough to wait for.
      this.publish(isClean);
      return Promise.resolve();
    }
    const { generation, result } = this.#write(isClean, publishManifestAsync);
    return result.then(
      () => withLock(() => this.#replaceBy(generation)),
      (error: unknown) =>
        withLock(() => {
          throw error;
        }),
    );
  }

  /** Writes a manifest with `publish`, and returns its generation and the result. */
  #write<Result>(
    clean: boolean,
    publish: (fileSystem: FileSystem, directory: string, manifest: Manifest) => Result,
  ): { readonly generation: number; readonly result: Result } {
    const { fileSystem, directory } = this.#context;
    const manifest = this.#nextManifest(clean);
    const { generation } = manifest;
    try {
      return { generation, result: publish(fileSystem, directory, manifest) };
    } catch (error) {
      if (isNoSpaceFailure(error)) removeQuietly(fileSystem, pathOf(this.#context, 'manifest', generation));
      throw error;
    }
  }

  /** Removes the manifests that a durable one has replaced, unless a newer one has replaced it meanwhile. */
  #replaceBy(generation: number): void {
    const { control } = this.#context;
    const published = control.get(Field.publishedGeneration);
    const older = published > generation ? [generation] : this.#replaced;
    for (let old = published; old < generation; old += 1) {
      if (old > 0 && !older.includes(old)) older.push(old);
    }
    assert(!older.includes(Math.max(published, generation)), 'the newest durable manifest is kept');
    this.#remove(older);
    if (published > generation) return;
    const { fileSystem, directory } = this.#context;
    for (const name of this.orphans) removeQuietly(fileSystem, fileSystem.join(directory, name));
    this.orphans = [];
    this.#replaced = [generation];
    control.stage(Field.publishedGeneration, generation);
    control.publish();
  }

  #remove(generations: readonly number[]): void {
    removeManifests(this.#context.fileSystem, this.#context.directory, generations);
  }

  /** A manifest of the current segments, with a generation of its own. */
  #nextManifest(clean: boolean, entryOf = (segment: Segment) => segment.entry()): Manifest {
    const { segments, control, identity, clock } = this.#context;
    const generation = control.get(Field.nextGeneration);
    control.set(Field.nextGeneration, generation + 1);
    // A crash may lose the writes that are only in memory, and their sequences and versions with them.
    const hasOpenGroup = control.get(Field.tail) > (segments.active?.bytes ?? Infinity);
    assert(!clean || !hasOpenGroup, 'a clean manifest marks the end of the log');
    assert(generation > control.get(Field.publishedGeneration), 'generations grow');
    return {
      identity: this.#newIdentity(),
      generation,
      keyHashSeed: identity.keyHashSeed,
      alignmentLog2: segments.addresses.alignmentLog2,
      pageLog2: identity.pageLog2,
      clean,
      segments: segments.inLog.map(entryOf),
      incomplete: control.get(Field.install) === InstallState.underWay,
      nextSegmentId: control.get(Field.nextSegmentId),
      nextValueId: control.get(Field.nextValueId),
      highestVersion: control.get(hasOpenGroup ? Field.writtenVersion : Field.highestVersion),
      lastSequence: control.get(hasOpenGroup ? Field.writtenSequence : Field.lastSequence),
      clockHighWater: clock.highWater,
      checkpointId: control.get(Field.checkpointId),
      historyFrom: control.get(Field.compactedSequence) + 1,
      features: control.get(Field.features) | control.get(Field.featuresBefore),
    };
  }

  /**
   * Creates an empty segment after the last one, for records from `firstSequence` on, and adds it to the
   * table. Unless `listing` is `byCommit`, it is durable on return. Throws `STORAGE_NO_SPACE`, with nothing
   * created, `STORAGE_FULL` or `STORAGE_IO`.
   */
  createSegment(firstSequence: number, listing: Listing): Segment {
    const { fileSystem, directory, segments, control } = this.#context;
    // The previous segment was ended before its first group, so its manifest is still unfinished.
    if (control.get(Field.newGeneration) !== 0) this.publish(false);
    const slot = segments.freeSlot();
    const segmentId = control.get(Field.nextSegmentId);
    assert(segments.active === undefined, 'a segment is created after the last one has ended');
    assert(segmentId > (segments.last?.segmentId ?? 0), 'segment ids grow along the log');
    control.set(Field.nextSegmentId, segmentId + 1);
    const path = pathOf(this.#context, 'segment', segmentId);
    const file = createFile(fileSystem, path);
    try {
      const header = this.#segmentHeader(segmentId, slot, firstSequence);
      const bytes = encodeSegmentHeader(header);
      writeFile(file, bytes, 0);
      if (listing !== 'byCommit') {
        syncFile(file);
        syncDirectory(fileSystem, directory);
      }
      const segment = segments.add(header, chainStart(bytes));
      if (listing === 'now') this.publish(false);
      else if (listing === 'byCommit') this.announce();
      segment.adopt(file);
      return segment;
    } catch (error) {
      file.close();
      const { last } = segments;
      const wasAdded = last?.segmentId === segmentId;
      if (wasAdded) segments.remove(last);
      // After any other failure, or one to sync its name, the manifest may be on disk and list the segment.
      if (isRefusal(error) && !(wasAdded && error.details['path'] === directory))
        removeQuietly(fileSystem, path);
      throw error;
    }
  }

  /** Writes a manifest without the clean mark, which the next commit of the last segment completes. */
  announce(): void {
    const { fileSystem, directory, control } = this.#context;
    const manifest = this.#nextManifest(false, (segment) => segment.writtenEntry());
    writeNewManifest(fileSystem, directory, manifest);
    // The new manifest may never be completed, so the current one stays until then. If the current one was
    // found at opening, it may not be durable, and the older ones stay too.
    const current = control.get(Field.publishedGeneration);
    if (!this.#generations.includes(current)) {
      this.#remove(this.#replaced.filter((older) => older < current));
      this.#replaced = [current];
    }
    control.stage(Field.newGeneration, manifest.generation);
    control.stage(Field.isClean, 0);
    control.publish();
  }

  #segmentHeader(segmentId: number, slot: number, firstSequence: number): SegmentHeader {
    const { segments, identity, clock, now } = this.#context;
    const predecessor = segments.last;
    return {
      identity: this.#newIdentity(),
      segmentId,
      slot,
      keyHashSeed: identity.keyHashSeed,
      predecessorId: predecessor?.segmentId ?? 0,
      predecessorBytes: predecessor?.bytes ?? 0,
      predecessorChain: predecessor?.chain ?? 0,
      firstSequence,
      // The store's clock, which measures the age of history; a caller may not have used it.
      createdAt: clock.highWater || now(),
    };
  }

  /** Random bytes for a new file, from which the seed of its checksums is derived. */
  newSalt(): Uint8Array {
    return this.#context.randomBytes(16);
  }

  #newIdentity(): FileIdentity {
    return { storeId: this.#context.storeId, salt: this.newSalt() };
  }
}
