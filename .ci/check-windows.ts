/**
 * Gate: on Node for Windows, under Wine, a clone builds the package, and from its tarball the README's program and both
 * binaries work; then some tests of files, locks, processes and backups. With the argument `all` it runs the tour and all tests except
 * `*.costly.*` instead of those; with parts of paths, nothing but those tests.
 */
import { globSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';

import { runCommand, runScript } from '../packages/repo-tests/runner/run-command.ts';
import { readmeProgram } from '../packages/repo-tests/tidy/manual-programs.ts';
import { copySources } from './copy-sources.ts';
import { cloneForWindows, linkWorkspace } from './windows-checkout.ts';
import { CAN_RUN_WINE, Wine } from './wine.ts';

/** Wine takes long for each file call and each process, so these are few. */
const TESTS = [
  'storage/test/fs/node-file-system',
  'storage/test/fs/lock/directory-lock',
  'storage/test/fs/lock/node-file-lock',
  'engine/test/scenarios/opening-refuses',
  'engine/test/scenarios/second-writer',
  'shared-store/test/backup',
];
/** What hangs is told from what is slow by then; a single test has ten minutes. */
const TESTS_MINUTES_MAX = 60;
const NPM = ['node', String.raw`C:\npm\bin\npm-cli.js`];
const QUIETLY = ['--offline', '--no-audit', '--no-fund', '--no-update-notifier'];

await runScript(async () => {
  if (!CAN_RUN_WINE) return console.log('Left out: Wine is set up only on Debian for x64.');
  const folder = mkdtempSync(join(tmpdir(), 'htkv-windows-'));
  try {
    using wine = new Wine(folder);
    // The server of Wine would outlive this process.
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => wine[Symbol.dispose]());
    await wine.install();
    const clone = join(wine.drive, 'my projects', 'htkv');
    cloneForWindows(copySources(join(folder, 'source')), clone);
    const words = process.argv.slice(2);
    const isAll = words[0] === 'all';
    const paths = isAll ? [] : words;
    if (paths.length === 0) await usePackage(wine, clone, isAll);
    linkWorkspace(clone);
    if (isAll) await wine.run(['node', 'examples/start.ts'], clone);
    const tests = paths.length > 0 ? paths : ['--exclude=**/*.costly.*', ...(isAll ? [] : TESTS)];
    const command = ['node', 'packages/repo-tests/runner/run-tests.ts', '--mode=all', ...tests];
    console.log(await wine.run(command, clone, TESTS_MINUTES_MAX));
  } finally {
    rmSync(folder, { recursive: true });
  }
});

/** Under Wine, packing and unpacking take longer than all the rest. So unless `isAll`, npm does that on Linux. */
async function usePackage(wine: Wine, clone: string, isAll: boolean): Promise<void> {
  const runNpm = async (words: string[], directory: string): Promise<string> =>
    isAll
      ? wine.run([...NPM, ...QUIETLY, ...words], directory)
      : runCommand('npm', [...QUIETLY, ...words], { directory });
  // npm is the same on every system.
  const npm = realpathSync(runCommand('sh', ['-c', 'command -v npm']).trim());
  symlinkSync(dirname(dirname(npm)), join(wine.drive, 'npm'));
  await wine.run(
    ['node', 'node_modules/rolldown/bin/cli.mjs', '--config', 'packages/build/whole-package.config.ts'],
    clone,
  );
  await runNpm(['pack', '--ignore-scripts'], clone);

  const project = join(dirname(clone), 'my-app');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  const tarball = relative(project, globSync(join(clone, '*.tgz'))[0]!);
  await runNpm(['install', `--bin-links=${isAll}`, tarball], project);
  // It makes the batch files for the binaries.
  if (!isAll) await wine.run([...NPM, ...QUIETLY, 'rebuild', '--ignore-scripts'], project);
  writeFileSync(join(project, 'app.mjs'), readmeProgram());
  const commands: readonly (readonly [command: string, printed: RegExp])[] = [
    ['node app.mjs', /email: 'ada@example\.com'/],
    [String.raw`node_modules\.bin\htkvctl put -d data greeting hello`, /^/],
    [String.raw`node_modules\.bin\htkvctl backup -d data .\all.backup`, /all\.backup/],
    [String.raw`node_modules\.bin\htkvctl restore .\all.backup restored`, /restored/],
    [String.raw`node_modules\.bin\htkvctl get -d restored greeting`, /^hello/],
    [String.raw`node_modules\.bin\htkv-server --version`, /^\d+\.\d+\.\d+/],
  ];
  for (const [command, printed] of commands) {
    const said = await wine.run(['cmd', '/c', ...command.split(' ')], project);
    if (!printed.test(said)) throw new Error(`expected ${command} to print ${printed}, got\n${said}`);
  }
  console.log('On Windows Node, the package builds; the README, htkvctl and htkv-server work');
}
