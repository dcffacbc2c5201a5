/** The resident memory of a process that overwrites 2 MB of data in a store in memory 1,000 times. */
import { execFileSync } from 'node:child_process';

import { expect, test } from 'vitest';

test.for([10_000, 1_000_000])('values of %i bytes leave it below 256 MiB', (bytes) => {
  const program = `
    import { peakResidentBytes } from '@htkv/development/peak-memory';
    import { openInMemory } from '@htkv/engine/internal';
    const engine = openInMemory();
    const value = new Uint8Array(${bytes});
    for (let index = 0; index * value.length < 2e9; index += 1)
      await engine.put(String(index % (2e6 / value.length)), value);
    console.log(peakResidentBytes());
  `;
  const options = { cwd: import.meta.dirname, encoding: 'utf8' } as const;
  const peakBytes = execFileSync(process.execPath, ['--input-type=module', '-e', program], options);
  expect(Number(peakBytes)).toBeLessThan(256 * 2 ** 20);
});
