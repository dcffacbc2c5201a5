/** The size of a device is read correctly from what different file systems and versions of Node report. */
import { expect, test, vi } from 'vitest';

import { spaceOf } from '../../src/fs/node-files.ts';

const statfsSync = vi.hoisted(() => vi.fn<() => object>());
vi.mock('node:fs', async (original) => ({ ...(await original<object>()), statfsSync }));

const FUSE = 0x65735546;
const NFS = 0x6969;

test.for([
  { name: 'ext4', reported: { bsize: 4096, frsize: 4096 }, unit: 4096 },
  { name: 'virtiofs', reported: { type: FUSE, bsize: 2 ** 20, frsize: 4096 }, unit: 4096 },
  { name: 'virtiofs without frsize', reported: { type: FUSE, bsize: 2 ** 20 }, unit: undefined },
  { name: 'NFS without frsize', reported: { type: NFS, bsize: 2 ** 20 }, unit: 2 ** 20 },
  { name: 'ramfs', reported: { bsize: 4096, blocks: 0, bfree: 0, bavail: 0 }, unit: undefined },
])('$name', ({ reported, unit }) => {
  statfsSync.mockReturnValue({ blocks: 100, bfree: 40, bavail: 40, ...reported });
  expect(spaceOf('/data')).toEqual(
    unit && { totalBytes: 100 * unit, freeBytes: 40 * unit, blockBytes: unit },
  );
});
