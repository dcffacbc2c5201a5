/** Counts the listeners of its process, so no other test's engine may be open in it. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SingleNodeEngine } from '@htkv/engine';
import { has } from '@htkv/development/platform';
import { expect, test } from 'vitest';

test('all engines of a process share one listener for its end, and closed ones have none', () => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-exit-'));
  const before = process.listenerCount('exit');
  const engines = Array.from({ length: 12 }, (_, index) =>
    SingleNodeEngine.openSync({ dataDir: join(directory, `${index}`) }),
  );
  // Elsewhere their locks share another one.
  expect(process.listenerCount('exit')).toBe(before + (has('linux') ? 1 : 2));
  for (const engine of engines) engine.closeSync();
  expect(process.listenerCount('exit')).toBe(before);
  rmSync(directory, { recursive: true });
});
