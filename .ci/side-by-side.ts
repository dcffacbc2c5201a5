/**
 * Runs programs side by side, a few at a time. What a program says is printed in one piece once it has ended, so that the
 * output reads as if they had run one after the other. With a single lane it is printed as it comes.
 */

import { spawn } from 'node:child_process';
import { cpuSecondsOfChildren } from '../packages/repo-tests/runner/cpu-time.ts';
import { root, TUNING } from '../packages/repo-tests/runner/run-command.ts';

export interface Program {
  readonly name: string;
  /** The program and its arguments. */
  readonly command: readonly string[];
}

export interface EndedProgram {
  readonly name: string;
  readonly passed: boolean;
  readonly seconds: number;
  readonly cpuSeconds: number;
}

/** The CPU time of the programs that have ended so far. The system adds that of one more at the moment when it ends. */
let cpuSecondsCounted = 0;

/** Starts them in their order, `lanes` at a time, in the root of the repository, and waits for all. */
export async function runSideBySide(
  programs: readonly Program[],
  lanes: number,
  variables: NodeJS.ProcessEnv = {},
): Promise<EndedProgram[]> {
  const environment = { ...process.env, ...TUNING, ...variables };
  const waiting = [...programs];
  const ended: EndedProgram[] = [];
  const runLane = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const heading = `\n=== ${next.name}\n`;
      let said = '';
      if (lanes === 1) process.stdout.write(heading);
      const print = (text: string): void => {
        if (lanes === 1) process.stdout.write(text);
        else said += text;
      };
      ended.push(await run(next, environment, print));
      if (lanes > 1) process.stdout.write(heading + said);
    }
  };
  await Promise.all(Array.from({ length: lanes }, runLane));
  return ended;
}

function run(
  { name, command }: Program,
  environment: NodeJS.ProcessEnv,
  print: (text: string) => void,
): Promise<EndedProgram> {
  const start = performance.now();
  const [program = '', ...words] = command;
  const child = spawn(program, words, { cwd: root, env: environment, stdio: ['ignore', 'pipe', 'pipe'] });
  const { promise, resolve } = Promise.withResolvers<EndedProgram>();
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', print);
  let cpuSeconds = 0;
  child.on('exit', () => {
    cpuSeconds = cpuSecondsOfChildren() - cpuSecondsCounted;
    cpuSecondsCounted += cpuSeconds;
  });
  const end = (passed: boolean): void =>
    resolve({ name, passed, seconds: (performance.now() - start) / 1000, cpuSeconds });
  child.on('error', (error) => {
    print(`${error.message}\n`);
    end(false);
  });
  child.on('close', (status) => end(status === 0));
  return promise;
}
