/** The real program in a process of its own. When what is built is tested, it is the one that is published. */
import { spawn, type ChildProcessByStdio } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';

import { onTestFinished } from 'vitest';

const appDirectory = join(import.meta.dirname, '..');
const binary = process.env['MODE'] === 'built' ? 'dist/bin.js' : 'src/bin.ts';

type Program = ChildProcessByStdio<null, Readable, Readable>;

/** The path of an empty directory that is removed after the test that asks for it. */
export function freshDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-server-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

export function start(words: readonly string[], env: Record<string, string>): Program {
  const { PATH = '', NODE_COMPILE_CACHE = '', NODE_OPTIONS = '' } = process.env;
  const program = spawn(
    process.execPath,
    ['--disable-warning=ExperimentalWarning', join(appDirectory, binary), ...words],
    {
      // The rest of this process's environment is not passed on.
      env: { PATH, NODE_COMPILE_CACHE, NODE_OPTIONS, HTTP_PORT: '0', LOG_LEVEL: 'warn', ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  onTestFinished(() => void program.kill('SIGKILL'));
  return program;
}

export interface Completed {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the program to its end. */
export async function run(words: readonly string[], env: Record<string, string>): Promise<Completed> {
  const program = start(words, env);
  const [stdout, stderr, [code]] = await Promise.all([
    text(program.stdout),
    text(program.stderr),
    once(program, 'close') as Promise<[number | null]>,
  ]);
  return { code, stdout, stderr };
}

/** The address at which a program that was started serves its store. */
export async function addressOf(program: Program): Promise<string> {
  let said = '';
  for await (const chunk of program.stdout.iterator({ destroyOnReturn: false })) {
    said += String(chunk);
    const url = / is served at (\S+)\n/.exec(said)?.[1];
    if (url !== undefined) return url;
  }
  throw new Error(`the server has not started: ${await text(program.stderr)}`);
}
