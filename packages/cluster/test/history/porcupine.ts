/** A second, independent checker of histories: Porcupine, which Go builds. For the long run. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import type { Operation } from './linearizable.ts';

export function porcupineAccepts(history: readonly Operation[]): boolean {
  const options = {
    cwd: join(import.meta.dirname, 'porcupine'),
    input: JSON.stringify(history),
    encoding: 'utf8',
  } as const;
  return JSON.parse(execFileSync('go', ['run', '.'], options)) as boolean;
}
