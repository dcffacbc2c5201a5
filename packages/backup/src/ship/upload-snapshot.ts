/** Uploads a portable snapshot in parts, and then the object that makes it count. */
import type { PortableSnapshot } from '@htkv/engine';
import { errorCode } from '@htkv/state';

import type { Bucket } from '../bucket/open-bucket.ts';
import { snapshotName, type Span } from '../format/names.ts';
import { BLOCK_BYTES, OBJECT_BYTES, PieceWriter } from '../format/piece.ts';

/** One failed request among thousands must not end a large snapshot. */
const ATTEMPTS_MAX = 3;

/** Knows how far the running upload is. */
export class SnapshotUploads {
  /** An upload for an abandoned timeline may outlast the start of the next. */
  #latest: { progress?: PortableSnapshot['progress'] } | undefined;

  get progress(): PortableSnapshot['progress'] {
    return this.#latest?.progress;
  }

  /** See {@link uploadSnapshot}. */
  async upload(bucket: Bucket, snapshot: PortableSnapshot, span: Span): Promise<string> {
    const own: { progress?: PortableSnapshot['progress'] } = (this.#latest = {});
    try {
      return await uploadSnapshot(bucket, snapshot, span, (progress) => (own.progress = progress));
    } finally {
      if (this.#latest === own) this.#latest = undefined;
    }
  }
}

/**
 * The caller disposes of `snapshot`. One part is uploaded while the next is read. Resolves with the name of the last object.
 * `onProgress` gets the keys that are in the bucket: at the start, and after each part.
 */
export async function uploadSnapshot(
  bucket: Bucket,
  snapshot: PortableSnapshot,
  span: Span,
  onProgress: (progress: PortableSnapshot['progress']) => void = () => undefined,
): Promise<string> {
  const { lastSequence: sequence, latestVersion: version, maxLogSize } = snapshot.position;
  const pieces = new PieceWriter(bucket.keys[0]);
  const progressNow = (): PortableSnapshot['progress'] => snapshot.progress && { ...snapshot.progress };
  onProgress(progressNow());
  let parts = 0;
  const upload = async (kind: 'part' | 'snapshot'): Promise<void> => {
    const name = snapshotName(span, parts, kind);
    parts += 1;
    const progress = progressNow();
    const bytes = await pieces.finish({ name, sequence, version, maxLogSize });
    for (let attempt = 1; ; attempt += 1) {
      try {
        await bucket.put(name, bytes);
        return onProgress(progress);
      } catch (error) {
        if (attempt === ATTEMPTS_MAX || errorCode(error) !== 'TIERING_UNAVAILABLE') throw error;
      }
    }
  };
  let uploading = Promise.resolve();
  for await (const block of inBlocks(snapshot, pieces)) {
    if (pieces.bytes >= OBJECT_BYTES) {
      await uploading;
      uploading = upload('part');
      // The next wait reports a failure, unless reading the snapshot fails first.
      uploading.catch(() => undefined);
    }
    pieces.add(block);
  }
  await uploading;
  await upload('part');
  await upload('snapshot');
  return snapshotName(span, parts - 1, 'snapshot');
}

async function* inBlocks(
  chunks: AsyncIterable<Uint8Array>,
  pieces: PieceWriter,
): AsyncGenerator<Uint8Array, void, undefined> {
  let block = pieces.buffer(BLOCK_BYTES);
  let length = 0;
  for await (const chunk of chunks) {
    for (let done = 0; done < chunk.length;) {
      const slice = chunk.subarray(done, done + BLOCK_BYTES - length);
      block.set(slice, length);
      done += slice.length;
      length += slice.length;
      if (length < BLOCK_BYTES) continue;
      yield block.subarray(0, length);
      block = pieces.buffer(BLOCK_BYTES);
      length = 0;
    }
  }
  if (length > 0) yield block.subarray(0, length);
}
