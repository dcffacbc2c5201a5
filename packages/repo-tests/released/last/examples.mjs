/** Runs an example of the manual in a new project. It is a `program`, or the shell `steps` of a page. */
import { spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshFolder } from '../lib/checks.mjs';
import { source } from '../lib/source.mjs';

const SHELL_SETUP = join(import.meta.dirname, '../../tidy/shell-examples.sh');
const ENVIRONMENT = { ...process.env, ROOT: source, NODE: process.execPath, HTKV_CONFIG: '', NO_COLOR: '1', FORCE_COLOR: undefined, CI: '1' };

function run(cwd, program, words, variables) {
  return spawnSync(program, words, { cwd, env: { ...ENVIRONMENT, ...variables }, encoding: 'utf8', timeout: 240_000 });
}

export function runProgram(program) {
  const project = freshFolder();
  symlinkSync(join(source, 'node_modules'), join(project, 'node_modules'), 'junction');
  writeFileSync(join(project, 'example.mts'), program);
  const options = ['--conditions=built', '--disable-warning=ExperimentalWarning', `--import=${import.meta.resolve('../lib/source.mjs')}`];
  return run(project, process.execPath, [...options, 'example.mts'], { HTKV_MASTER_KEY: '01'.repeat(32) });
}

/** Returns the output and the exit code of each command. */
export function runSteps(commands) {
  const project = freshFolder();
  const { stdout } = run(project, 'bash', ['-c', `source "$0"\n${commands.map((command) => `${command}\nmark\n`).join('')}`, SHELL_SETUP], { TMPDIR: project });
  const parts = stdout.split(/^<(\d+)>\n/m);
  return commands.map((_, index) => ({ output: parts[index * 2], status: Number(parts[index * 2 + 1]) }));
}

/** What an example does differently now, or `undefined`. Commands may reword their output, so only their exit codes count. */
export function differenceOf({ program, prints, steps }) {
  if (program === undefined) {
    const results = runSteps(steps.map(({ command }) => command));
    const index = steps.findIndex(({ status }, at) => status !== results[at].status);
    return index < 0 ? undefined : `a command exits with ${results[index].status} instead of ${steps[index].status}\n${steps[index].command}\n${results[index].output}`;
  }
  const { status, stdout, stderr } = runProgram(program);
  if (status !== 0) return `a program exits with ${status}\n${stderr}`;
  const missing = prints.filter((line) => !stdout.split('\n').includes(line));
  return missing.length === 0 ? undefined : `a program no longer prints ${JSON.stringify(missing)}\n${stdout}`;
}
