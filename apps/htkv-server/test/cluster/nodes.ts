/** The real program as the nodes of one cluster, for one test. */
import { once } from 'node:events';
import { join } from 'node:path';
import type { Readable } from 'node:stream';

import { addressOf, freshDirectory, run, start, type Completed } from '../program.ts';

type Variables = Record<string, string>;

export interface RunningNode {
  readonly url: string;
  /** Resolves with the exit code. */
  readonly stop: (signal?: NodeJS.Signals) => Promise<unknown>;
}

export class Nodes {
  readonly #directory = freshDirectory();
  readonly #shared: Variables;

  constructor(logServers: readonly string[], variables: Variables = {}) {
    this.#shared = {
      CLUSTER_SERVERS: logServers.join(','),
      HTKV_MASTER_KEY: '07'.repeat(32),
      MEMORY_MAX_SIZE_MB: '64',
      ...variables,
    };
  }

  path(name: string): string {
    return join(this.#directory, name);
  }

  env(node: string, more: Variables = {}): Variables {
    return { ...this.#shared, CLUSTER_NODE: node, DATA_DIR: this.path(node), ...more };
  }

  init(node: string, more?: Variables): Promise<Completed> {
    return run(['init'], this.env(node, more));
  }

  /** Resolves when the node serves. */
  async start(node: string, more?: Variables): Promise<RunningNode> {
    const program = start([], this.env(node, more));
    const exited = once(program, 'exit');
    const stop = async (signal: NodeJS.Signals = 'SIGTERM'): Promise<unknown> => {
      program.kill(signal);
      return (await exited)[0];
    };
    return { url: await addressOf(program), stop };
  }
}

/** Resolves once `output` has had a match, with all that it had. */
export async function printed(output: Readable, pattern: RegExp): Promise<string> {
  let text = '';
  for await (const chunk of output.iterator({ destroyOnReturn: false })) {
    text += String(chunk);
    if (pattern.test(text)) return text;
  }
  throw new Error(`expected ${String(pattern)}, got ${text}`);
}
