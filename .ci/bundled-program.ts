/** A program that uses a thread of each package that has one, and what it says where both run from inside of a bundle. */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

import type { NodeRuntime } from './node-runtimes.ts';
import { runCommand } from '../packages/repo-tests/runner/run-command.ts';

export const IMPORTS = {
  separate: `
import { BcryptSecretHasher } from '@htkv/crypto';
import { SingleNodeEngine } from '@htkv/engine';`,
  root: `
import { SingleNodeEngine } from 'hightower-kv';
import { BcryptSecretHasher } from 'hightower-kv/crypto';`,
};

const PROGRAM = `
export async function useThreads(dataDir) {
  const engine = await SingleNodeEngine.open({ dataDir });
  let state = 'idle';
  for (let puts = 0; puts < 5 || state === 'idle' || state === 'starting'; puts += 1) {
    await Promise.all(['a ', 'b '].map((key) => engine.put(key + puts, 'value')));
    ({ state } = engine.stats().commitThread);
  }
  await engine.close();
  const hasher = new BcryptSecretHasher({ cost: 10 });
  return 'commit thread ' + state + ', hash ' + (await hasher.verify('secret', await hasher.hash('secret')));
}
`;
export const THREADS_RUN = 'commit thread running, hash true';

/** Writes the program: `use-threads.js` exports it, `main.js` runs it in a directory of its own and prints what it says. */
export function writeProgram(project: string, imports: string = IMPORTS.separate): void {
  writeFileSync(join(project, 'use-threads.js'), imports + PROGRAM);
  writeFileSync(
    join(project, 'main.js'),
    `import { useThreads } from './use-threads.js';\nuseThreads('store').then(console.log);\n`,
  );
}

/** Runs a bundle of it where there is nothing else, neither packages nor other files of the bundler. */
export function runBundle(bundler: string, bundle: string, { path, environment }: NodeRuntime): void {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-bundle-'));
  try {
    cpSync(bundle, join(directory, basename(bundle)));
    const said = runCommand(path, [basename(bundle)], { directory, environment }).trim();
    if (said !== THREADS_RUN) throw new Error(`${bundler}: expected "${THREADS_RUN}", got "${said}"`);
  } finally {
    rmSync(directory, { recursive: true });
  }
}
