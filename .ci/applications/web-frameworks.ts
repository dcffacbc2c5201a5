/**
 * Checks Nuxt, and Next.js and SvelteKit with Tailwind: the development server, a reload, the build and the production server.
 * Each request counts a sign-up, so consecutive numbers show that all routes and processes share one store.
 */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { deploy, runNode } from './project.ts';
import { guideModule } from './readme-module.ts';
import { type Get, HOST, withServer } from './web-server.ts';
import { THREADS_RUN, writeProgram } from '../bundled-program.ts';
import { until } from '../../packages/repo-tests/development/real-time.ts';

export async function checkNext(directory: string): Promise<void> {
  const next = '../node_modules/next/dist/bin/next';
  writeProgram(directory);
  await checkDevelopment(directory, [next, 'dev', '--hostname', HOST]);
  runNode(directory, next, 'build');
  await withServer(directory, [next, 'start', '--hostname', HOST], async (get) => {
    await checkRoutes(get, 5);
    assert.equal(await get('/threads'), THREADS_RUN);
  });
  // The standalone server changes to its own directory, so it starts with an empty store.
  await withServer(deploy(directory, '.next/standalone'), ['next/server.js'], (get) => checkRoutes(get, 1));
}

export async function checkSvelteKit(directory: string): Promise<void> {
  const vite = '../node_modules/vite/bin/vite.js';
  await checkDevelopment(directory, [vite, 'dev', '--host', HOST]);
  runNode(directory, vite, 'build');
  await withServer(directory, ['build/index.js'], (get) => checkRoutes(get, 5));
}

export async function checkNuxt(directory: string): Promise<void> {
  const nuxt = '../node_modules/nuxt/bin/nuxt.mjs';
  const module = 'server/utils/db.js';
  // The development server resolves JavaScript files outside `server` incorrectly.
  for (const name of ['sign-up.js', 'readme.js'])
    renameSync(join(directory, name), join(directory, 'server', name));
  mkdirSync(join(directory, 'server/utils'));
  writeFileSync(join(directory, module), `${guideModule('db.js')}export const revision = 'original';\n`);
  await checkDevelopment(directory, [nuxt, 'dev', '--host', HOST], { path: module, compilingStatus: 503 });
  runNode(directory, nuxt, 'build');
  await withServer(directory, [join(deploy(directory, '.output'), 'server/index.mjs')], (get) =>
    checkRoutes(get, 5),
  );
}

/** Makes four sign-ups, and edits the module that opens the store after the second. The store is never closed. */
function checkDevelopment(
  directory: string,
  command: readonly string[],
  { path = 'db.js', compilingStatus }: { path?: string; compilingStatus?: number } = {},
): Promise<void> {
  const check = async (get: Get): Promise<void> => {
    assert.equal(await get('/revision'), 'original');
    await checkRoutes(get, 1);
    const module = join(directory, path);
    // Replaced atomically, so that the server never loads an empty file.
    writeFileSync(`${module}.new`, readFileSync(module, 'utf8').replace('original', 'edited'));
    renameSync(`${module}.new`, module);
    await until(async () => (await get('/revision')) === 'edited');
    await checkRoutes(get, 3);
  };
  return withServer(directory, command, check, compilingStatus);
}

async function checkRoutes(get: Get, firstNumber: number): Promise<void> {
  for (const [index, path] of ['/', '/user/ada'].entries()) {
    assert.equal(
      /completed sign-up \d+/.exec(await get(path))?.[0],
      `completed sign-up ${firstNumber + index}`,
    );
  }
}
