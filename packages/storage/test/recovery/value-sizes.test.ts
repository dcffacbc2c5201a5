/** Proves that opening measures a bounded number of value files, and estimates the rest closely. */
import { expect, test } from 'vitest';

import { VALUE_HEADER_BYTES } from '../../src/format/value-header.ts';
import type { File } from '../../src/fs/file-system.ts';
import { VolatileFileSystem } from '../../src/fs/volatile-file-system.ts';
import { bytesOfValues } from '../../src/recovery/value-sizes.ts';

test('sizes that alternate are estimated within a hundredth', () => {
  let opened = 0;
  const fileSystem = Object.assign(new VolatileFileSystem(), {
    open(path: string): File {
      opened += 1;
      const bytes = /[02468]$/.test(path) ? 300_000 : 900_000;
      return { size: () => VALUE_HEADER_BYTES + bytes, close: () => undefined } as File;
    },
  });
  const ids = Array.from({ length: 16_384 }, (_, index) => index + 1);
  expect(Math.abs(bytesOfValues(fileSystem, 'store', ids) / (ids.length * 600_000) - 1)).toBeLessThan(0.01);
  expect(opened).toBe(4096);
});
