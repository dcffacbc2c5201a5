/** Checks the worst power failure after files were removed: the removals have reached the disk, and nothing else has. */
import { inspectStore } from '@htkv/storage/internal';
import type { SeededRandom } from '@htkv/storage/testing';

import { DIRECTORY, type SimulatedMachine } from '../simulated-machine.ts';

/** What the store would miss then, if anything: a manifest, or a segment that it lists. */
export function missingAfterRemovals({ disk }: SimulatedMachine, random: SeededRandom): string | undefined {
  const image = disk.crashed({ random, keep: ({ kind }) => kind === 'remove', holes: 'zeros' });
  // A store that is being created has nothing to lose.
  if (!image.list(DIRECTORY).some((name) => name.startsWith('segment'))) return undefined;
  const { manifest, files } = inspectStore(image, DIRECTORY);
  if (manifest === undefined) return 'a power failure now would leave no manifest';
  const present = new Set(files.flatMap(({ kind, id }) => (kind === 'segment' ? [id] : [])));
  const missing = manifest.segments.find(({ segmentId }) => !present.has(segmentId));
  return missing && `a power failure now would leave a manifest without its segment ${missing.segmentId}`;
}
