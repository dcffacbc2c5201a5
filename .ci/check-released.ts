/**
 * Gate: the data of the released versions opens with what is built. Runs the checks of `packages/repo-tests/released`, whose READMEs
 * say what each of them holds. They run side by side.
 */

import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { root, runScript, TUNING } from '../packages/repo-tests/runner/run-command.ts';
import { runSideBySide } from './side-by-side.ts';

/** Some checks start hundreds of programs with their own options of Node, but without their variables. */
const USE_COMPILE_CACHE = `--import=data:text/javascript,${encodeURIComponent(
  `process.getBuiltinModule('node:module').enableCompileCache(${JSON.stringify(TUNING['NODE_COMPILE_CACHE'])})`,
)}`;
const folder = 'packages/repo-tests/released';
const LATER_RELEASES = ['5900646', 'f87adfe', '21aa9dc', '5ecbe38f', 'c654fb0f', 'dd5d6eed', 'f1121b15'];

await runScript(async () => {
  const stores = readdirSync(join(root, folder, 'golden/stores')).toSorted();
  const dealt = Array.from({ length: 4 }, (_, hand) =>
    stores.filter((name) => stores.indexOf(name) % 4 === hand),
  );
  const checks = [
    ...LATER_RELEASES.map((commit) => [`${commit}/data/check.mjs`]),
    ...dealt.map((names) => ['golden/check.mjs', ...names]),
    ['golden/check.mjs', 'files', 'vectors', 'lock'],
    ['behaviours/check.mjs'],
  ].map(([script = '', ...names]) => ({
    name: [script, ...names].join(' '),
    command: [process.execPath, '--conditions=built', USE_COMPILE_CACHE, join(folder, script), ...names],
  }));
  const ended = await runSideBySide(checks, availableParallelism(), { HTKV_SRC: root });
  for (const { name, cpuSeconds } of ended)
    console.log(`${cpuSeconds.toFixed(1).padStart(6)} CPU s  ${name}`);
  const failed = ended.filter(({ passed }) => !passed).map(({ name }) => name);
  if (failed.length > 0) throw new Error(`\nbroken promises to the released versions: ${failed.join('; ')}`);
});
