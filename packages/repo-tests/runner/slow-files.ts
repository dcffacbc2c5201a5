/**
 * The test files that exceed about two seconds of CPU time and are not named `*.costly.*`, apart from the crash
 * simulation and a few basic scenarios. The default run skips them to stay under five minutes on two cores. CI
 * runs them and, unlike the costly files, so does the Windows release gate.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Paths from the root of the repository. */
export const SLOW_FILES: readonly string[] = readFileSync(join(import.meta.dirname, 'slow-files.txt'), 'utf8')
  .trim()
  .split(/\s+/);
