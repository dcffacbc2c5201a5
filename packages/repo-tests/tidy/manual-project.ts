/** A reader's project for the programs of the manual. It has only our packages, and the libraries that a page has the reader install. */
import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';

import { forWorkspace, type Program } from './manual-programs.ts';
import { root } from './repository.ts';

const NODE_OPTIONS = ['--conditions=built', '--disable-warning=ExperimentalWarning'];
const ENVIRONMENT = { ...process.env, FORCE_COLOR: '0', HTKV_CONFIG: '' };

type Source = Pick<Program, 'name' | 'text'>;

export class Project {
  readonly directory: string = freshDirectory();

  constructor(libraries: readonly string[] = []) {
    const modules = join(this.directory, 'node_modules');
    mkdirSync(modules);
    symlinkSync(join(root, 'packages'), join(modules, '@htkv'), 'junction');
    for (const name of libraries)
      symlinkSync(join(root, 'node_modules', name), join(modules, name), 'junction');
  }

  run(program: Source): string {
    return this.#node(this.#save(program));
  }

  start(program: Source, variables: NodeJS.ProcessEnv): ChildProcessWithoutNullStreams {
    const env = { ...ENVIRONMENT, ...variables };
    return spawn(process.execPath, [...NODE_OPTIONS, this.#save(program)], { cwd: this.directory, env });
  }

  /** Runs lines that begin with `npx htkvctl`, and returns the output of the last. */
  htkvctl(lines: string): string {
    const binary = join(root, 'apps/htkvctl/dist/bin.js');
    let output = '';
    for (const line of lines.trim().split('\n'))
      output = this.#node(binary, ...line.replace('npx htkvctl ', '').split(' '));
    return output;
  }

  #save({ name, text }: Source): string {
    writeFileSync(join(this.directory, name), forWorkspace(text));
    return name;
  }

  #node(...words: string[]): string {
    const options = { cwd: this.directory, env: ENVIRONMENT, encoding: 'utf8', stdio: 'pipe' } as const;
    return execFileSync(process.execPath, [...NODE_OPTIONS, ...words], options);
  }
}
