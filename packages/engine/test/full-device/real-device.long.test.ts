/**
 * Proves on more and larger real devices than `real-device.test.ts`, with blocks of every size, that a full
 * device can be emptied and written to again.
 */
import { whyNotMounted, withDevice, type RealDevice } from '@htkv/development/real-device';
import { forCases } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { fillAndEmpty } from './real-device.ts';

const reason = whyNotMounted('tmpfs') ?? whyNotMounted('ext4');

/** A device, the length of values, deletions in a batch, and the length of segments if it is not left to the engine. */
const cases: readonly (readonly [RealDevice, number, number, number?])[] = [
  [{ kind: 'tmpfs', megabytes: 16 }, 4000, 1, 2 ** 20],
  [{ kind: 'tmpfs', megabytes: 48 }, 4000, 1, 2 ** 20],
  [{ kind: 'ext4', megabytes: 64, blockBytes: 4096 }, 4000, 1, 2 ** 20],
  [{ kind: 'ext4', megabytes: 64, blockBytes: 1024 }, 4000, 1, 2 ** 20],
  [{ kind: 'ext4', megabytes: 40, blockBytes: 1024 }, 100, 1, 2 ** 20],
  [{ kind: 'tmpfs', megabytes: 100 }, 500, 500],
  [{ kind: 'tmpfs', megabytes: 100 }, 5 * 2 ** 20, 1],
  [{ kind: 'tmpfs', megabytes: 300 }, 100, 1],
  [{ kind: 'tmpfs', megabytes: 300 }, 100, 1000],
];

test.skipIf(reason !== undefined)(`a full device is emptied and written to again ${reason ?? ''}`, () =>
  forCases('devices', cases, 1, async ([device, valueBytes, batch, maxSegmentSize]) => {
    const config = maxSegmentSize === undefined ? {} : { maxSegmentSize };
    const result = await withDevice(device, (directory) =>
      fillAndEmpty(`${directory}/store`, valueBytes, batch, config),
    );
    expect(result, JSON.stringify([device, valueBytes, batch])).toMatchObject({
      refused: [],
      found: result.expected,
    });
    expect(result.deleted).toBeLessThan(result.entries / 2);
  }),
);
