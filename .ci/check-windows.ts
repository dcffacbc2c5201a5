/**
 * Gate: on Node for Windows, under Wine, a clone builds and packs the package, npm installs it, and the README's program and both
 * binaries work; then the tour, and the tests of files, locks, processes and backups. With the argument `all` it runs those of
 * `npx -y pnpm@12 test`; with parts of paths, those tests.
 */
import { globSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { runCommand, runScript } from '../packages/repo-tests/runner/run-command.ts';
import { readmeProgram } from '../packages/repo-tests/tidy/manual-programs.ts';
import { copySources } from './copy-sources.ts';
import { cloneForWindows, linkWorkspace } from './windows-checkout.ts';
import { CAN_RUN_WINE, Wine } from './wine.ts';

const TESTS = [
  'storage/test/fs/',
  'engine/test/scenarios/opening-refuses',
  'engine/test/scenarios/second-writer',
  'engine/test/threads/growing-memory',
  'namespaces/test/snapshot-files',
  'shared-store/test/',
  'backup/test/',
  'cli/test/commands/backup',
  'htkvctl/test/scenarios/killed-writer',
];
const NPM = [
  'node',
  String.raw`C:\npm\bin\npm-cli.js`,
  '--offline',
  '--no-audit',
  '--no-fund',
  '--no-update-notifier',
];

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
    await usePackage(wine, clone);
    console.log('On Windows Node, the package builds and installs; the README, htkvctl and htkv-server work');
    linkWorkspace(clone);
    await wine.run(['node', 'examples/start.ts'], clone);
    console.log(
      await wine.run(
        ['node', 'packages/repo-tests/runner/run-tests.ts', '--mode=all', ...chosenTests()],
        clone,
      ),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
});

function chosenTests(): string[] {
  const words = process.argv.slice(2);
  if (words.length > 0 && words[0] !== 'all') return words;
  return ['--exclude=**/*.costly.*', ...(words.length === 0 ? TESTS : [])];
}

async function usePackage(wine: Wine, clone: string): Promise<void> {
  // npm is the same on every system.
  const npm = realpathSync(runCommand('sh', ['-c', 'command -v npm']).trim());
  symlinkSync(dirname(dirname(npm)), join(wine.drive, 'npm'));
  await wine.run(
    ['node', 'node_modules/rolldown/bin/cli.mjs', '--config', 'packages/build/whole-package.config.ts'],
    clone,
  );
  await wine.run([...NPM, 'pack', '--ignore-scripts'], clone);

  const project = join(dirname(clone), 'my-app');
  mkdirSync(project);
  writeFileSync(join(project, 'package.json'), '{}');
  await wine.run([...NPM, 'install', wine.pathOf(globSync(join(clone, '*.tgz'))[0]!)], project);
  writeFileSync(join(project, 'app.mjs'), readmeProgram());
  const commands: readonly (readonly [command: string, printed: RegExp])[] = [
    ['node app.mjs', /name: 'Ada'/],
    [String.raw`node_modules\.bin\htkvctl backup -d kv-data .\all.backup`, /all\.backup/],
    [String.raw`node_modules\.bin\htkvctl restore .\all.backup restored`, /restored/],
    [String.raw`node_modules\.bin\htkvctl get -d restored greeting`, /^hello/],
    [String.raw`node_modules\.bin\htkv-server --version`, /^\d+\.\d+\.\d+/],
  ];
  for (const [command, printed] of commands) {
    const said = await wine.run(['cmd', '/c', ...command.split(' ')], project);
    if (!printed.test(said)) throw new Error(`expected ${command} to print ${printed}, got\n${said}`);
  }
}
