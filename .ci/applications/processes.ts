/** Checks that test files and cluster workers can all open the same directory, and that none of their writes is lost. */
import assert from 'node:assert/strict';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { runNode } from './project.ts';
import { guideModule } from './readme-module.ts';
import { installTools } from '../install-tools.ts';

export function checkCluster(directory: string): void {
  runNode(directory, 'main.js');
  assertSignUps(directory, 4);
}

/** The guide's CommonJS module, and its ES module compiled to CommonJS as tsx does it. */
export function checkCommonJs(directory: string): void {
  for (const name of ['db.js', 'db.cjs']) writeFileSync(join(directory, name), guideModule(name));
  const esbuild = join(installTools('loaders'), 'node_modules/esbuild/bin/esbuild');
  runNode(directory, esbuild, 'db.js', '--format=cjs', '--outfile=compiled.cjs');
  for (const module of ['./db.cjs', './compiled.cjs']) runNode(directory, 'main.cjs', module);
  assertSignUps(directory, 2);
}

export function checkJest(directory: string): void {
  const tools = join(installTools('loaders'), 'node_modules');
  const jest = join(tools, 'jest/bin/jest.js');
  // By default, Jest loads only CommonJS.
  const toCommonJs = ['--bundle', '--packages=external', '--platform=node', '--outfile=sign-up.cjs'];
  runNode(directory, join(tools, 'esbuild/bin/esbuild'), 'sign-up.js', ...toCommonJs);
  copyFileSync(join(directory, 'first.test.cjs'), join(directory, 'second.test.cjs'));
  // Workers come first: once Jest has cached that the files are quick, it starts none.
  for (const mode of ['--maxWorkers=2', '--runInBand']) {
    runNode(directory, jest, mode, `--cacheDirectory=${join(directory, 'node_modules/.cache')}`);
  }
  assertSignUps(directory, 4);
}

export function checkVitest(directory: string): void {
  copyFileSync(join(directory, 'first.test.js'), join(directory, 'second.test.js'));
  for (const pool of ['forks', 'threads']) {
    runNode(directory, '../node_modules/vitest/vitest.mjs', 'run', '--maxWorkers=2', `--pool=${pool}`);
  }
  assertSignUps(directory, 4);
}

function assertSignUps(directory: string, count: number): void {
  assert.equal(runNode(directory, 'sign-up-once.js'), `completed sign-up ${count + 1}`);
}
