/**
 * Release gate: a program with the installed packages works from inside of what rollup, webpack, vite and Next.js make of it with
 * their defaults, threads included.
 */
import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { runBundle, THREADS_RUN, writeProgram } from './bundled-program.ts';
import { installPacked, packAll } from './install-packed.ts';
import { installTools } from './install-tools.ts';
import { nodeRuntimes } from './node-runtimes.ts';
import { runCommand, runScript } from '../packages/repo-tests/runner/run-command.ts';

const runtime = nodeRuntimes()[0]!;
const tools = installTools('bundlers');

/** Scripts that run beside `main.js`, and the bundle that each makes. */
const bundlers = {
  'rollup.mjs': `
    import { nodeResolve } from '@rollup/plugin-node-resolve';
    import commonjs from '@rollup/plugin-commonjs';
    import { rollup } from 'rollup';
    const bundle = await rollup({ input: 'main.js', plugins: [nodeResolve(), commonjs()] });
    await bundle.write({ file: 'rollup/main.mjs' });
  `,
  'webpack.mjs': `
    import webpack from 'webpack';
    const output = { path: import.meta.dirname + '/webpack', filename: 'main.cjs' };
    webpack({ mode: 'production', target: 'node', entry: './main.js', output }, (error, stats) => {
      if (error !== null || stats.hasErrors() || stats.hasWarnings()) throw error ?? new Error(stats.toString());
    });
  `,
  'vite.mjs': `
    import { build } from 'vite';
    await build({ logLevel: 'warn', build: { ssr: 'main.js', outDir: 'vite' }, ssr: { noExternal: true } });
  `,
};
const bundles = ['rollup/main.mjs', 'webpack/main.cjs', 'vite/main.mjs'];

await runScript(async () => {
  const folder = mkdtempSync(join(tmpdir(), 'htkv-bundlers-'));
  try {
    const installed = installPacked(packAll(folder), join(folder, 'installed'), runtime);
    // Bundlers look for what they need, and for what they bundle, beside the program.
    const project = join(folder, 'project');
    mkdirSync(project);
    for (const file of ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml']) {
      cpSync(join(tools, file), join(project, file));
    }
    runCommand('pnpm', ['install', '--frozen-lockfile', '--prefer-offline'], { directory: project });
    const options = { recursive: true, force: false, verbatimSymlinks: true };
    cpSync(join(installed, 'node_modules'), join(project, 'node_modules'), options);
    writeProgram(project);
    for (const [index, [name, script]] of Object.entries(bundlers).entries()) {
      writeFileSync(join(project, name), script);
      runCommand(process.execPath, [name], { directory: project });
      runBundle(name, join(project, bundles[index]!), runtime);
      console.log(`${name}: ${THREADS_RUN}`);
    }
    await useNext(project);
    console.log(`Next.js: ${THREADS_RUN}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

/** Builds a site with one page, serves it on this machine alone, and asks for the page. */
async function useNext(project: string): Promise<void> {
  const next = 'node_modules/next/dist/bin/next';
  const environment = { ...process.env, NEXT_TELEMETRY_DISABLED: '1' };
  mkdirSync(join(project, 'app'));
  writeFileSync(
    join(project, 'app/layout.js'),
    'export default ({ children }) => <html><body>{children}</body></html>;',
  );
  writeFileSync(
    join(project, 'app/page.js'),
    `
    import { useThreads } from '../use-threads.js';
    export const dynamic = 'force-dynamic';
    export default async function Page() {
      return <p>{await useThreads('store')}</p>;
    }
    `,
  );
  runCommand(process.execPath, [next, 'build'], { directory: project, environment });
  const server = spawn(process.execPath, [next, 'start', '--hostname', '127.0.0.1', '--port', '0'], {
    cwd: project,
    env: environment,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const page = await (await fetch(await addressOf(server.stdout))).text();
    if (!page.includes(THREADS_RUN)) throw new Error(`Next.js: expected "${THREADS_RUN}", got\n${page}`);
  } finally {
    server.kill();
    await once(server, 'exit');
  }
}

/** The address that the server prints when it has begun to listen. */
async function addressOf(output: NodeJS.ReadableStream): Promise<string> {
  for await (const line of createInterface(output)) {
    const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0];
    if (address !== undefined) return address;
  }
  throw new Error('expected Next.js to listen, got its end');
}
