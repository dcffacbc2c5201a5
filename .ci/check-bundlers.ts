/**
 * Release gate: with the packed packages, the README's program works in bundlers, web frameworks, test runners and `node:cluster`.
 * The applications are in `applications/fixtures`.
 *
 *     node .ci/check-bundlers.ts next jest     runs only these cases, with the packages that `check.ts` last packed
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { checkBundlers } from './applications/bundlers.ts';
import { checkCluster, checkCommonJs, checkJest, checkVitest } from './applications/processes.ts';
import { addApplication, createProject } from './applications/project.ts';
import { checkNext, checkNuxt, checkSvelteKit } from './applications/web-frameworks.ts';
import { runScript } from '../packages/repo-tests/runner/run-command.ts';

/** Each check receives a copy of the fixture of the same name. */
const CASES: Readonly<Record<string, (directory: string) => void | Promise<void>>> = {
  cluster: checkCluster,
  commonjs: checkCommonJs,
  jest: checkJest,
  vitest: checkVitest,
  bundlers: checkBundlers,
  sveltekit: checkSvelteKit,
  next: checkNext,
  nuxt: checkNuxt,
};

await runScript(async () => {
  const known = Object.keys(CASES);
  const names = process.argv.length > 2 ? process.argv.slice(2) : known;
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`unknown case "${unknown}"; choose from ${known.join(', ')}`);
  const folder = mkdtempSync(join(tmpdir(), 'htkv-bundlers-'));
  try {
    const project = createProject(folder);
    for (const name of names) {
      await CASES[name]!(addApplication(project, name));
      console.log(`${name}: passed`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});
