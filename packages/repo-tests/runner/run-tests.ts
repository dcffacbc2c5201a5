/**
 * The test command. With arguments, such as a folder, it runs those tests on the sources. Without any it builds first, and runs on
 * `dist` every test that can: a thread or a program that loads a few bundles starts in a fifth of the time, and the tests start hundreds.
 */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { NATS_SERVER } from '../development/nats-servers.ts';
import { PGBOUNCER, POSTGRES_BIN } from '../development/postgres-programs.ts';
import { changedFiles, folderOf, isAffected } from './affected.ts';
import { root, runCommand, runScript } from './run-command.ts';
import { SLOW_FILES } from './slow-files.ts';

/** The arguments of vitest for all tests, after a build. */
function prepareAll(): string[] {
  runCommand('pnpm', ['build']);
  const isFullScale = Number(process.env['HTKV_SCALE']) >= 1;
  if (!isFullScale)
    console.log('Skipping the slow files and most simulation seeds. Set HTKV_SCALE=1 to run everything.');
  if (NATS_SERVER === undefined)
    console.log(
      'nats-server was not found, so the cluster tests use an in-memory log. See DEVELOPERS.md to install it.',
    );
  if (POSTGRES_BIN === undefined)
    console.log('PostgreSQL was not found, so its tests are skipped. See DEVELOPERS.md to install it.');
  else if (isFullScale && PGBOUNCER === undefined)
    console.log('pgbouncer was not found, so its tests are skipped. See DEVELOPERS.md to install it.');
  const skipped = isFullScale ? unaffectedSlowFiles() : ['**/*.costly.*', ...SLOW_FILES];
  return ['--mode=all', ...skipped.map((pattern) => `--exclude=${pattern}`)];
}

/** Those that the change since `HTKV_BASE` cannot affect. A file that names a page always runs. */
function unaffectedSlowFiles(): string[] {
  const changed = changedFiles();
  const costly = globSync('{packages,apps}/*/test/**/*.costly.*', { cwd: root }).map((path) =>
    path.replaceAll('\\', '/'),
  );
  const skipped = [...Map.groupBy([...costly, ...SLOW_FILES], folderOf)]
    .flatMap(([folder, paths]) => (isAffected(folder, changed) ? [] : paths))
    .filter((path) => !readFileSync(join(root, path), 'utf8').includes('.md'));
  if (skipped.length > 0)
    console.log(`Skipping ${skipped.length} slow files that the change since HTKV_BASE cannot affect.`);
  return skipped;
}

await runScript(() => {
  const words = process.argv.slice(2);
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', ...(words.length === 0 ? prepareAll() : words)];
  process.exitCode = spawnSync(process.execPath, vitest, { cwd: root, stdio: 'inherit' }).status ?? 1;
});
