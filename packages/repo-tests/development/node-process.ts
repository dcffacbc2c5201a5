/** `htkv-server` of this checkout as a node of a cluster, in a process of its own: for the demo and the benchmark. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';

export interface NodeProcess extends AsyncDisposable {
  readonly url: string;
  /** As `kill -9`; resolves when the process is gone. */
  kill(): Promise<void>;
}

type Variables = Readonly<Record<string, string>>;

const PROGRAM = [
  '--disable-warning=ExperimentalWarning',
  join(import.meta.dirname, '../../../apps/htkv-server/src/bin.ts'),
];

/** Resolves when the node serves, on a free loopback port. */
export async function startNode(variables: Variables): Promise<NodeProcess> {
  const node = spawn(process.execPath, PROGRAM, {
    env: environmentOf(variables),
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const closed = once(node, 'close');
  let errors = '';
  node.stderr.on('data', (text: Buffer) => (errors += String(text)));
  const kill = async (): Promise<void> => {
    node.kill('SIGKILL');
    await closed;
  };
  for await (const line of createInterface(node.stdout)) {
    const url = / is served at (\S+)$/.exec(line)?.[1];
    if (url === undefined) continue;
    node.stdout.resume();
    return { url, kill, [Symbol.asyncDispose]: kill };
  }
  await closed;
  throw new Error(`the node has not started: ${errors}`);
}

/** Creates the log, and resolves with the token of the first API key. */
export async function initCluster(variables: Variables): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, [...PROGRAM, 'init'], {
    env: environmentOf(variables),
  });
  return stdout.trim();
}

/** Settings of the caller's shell could name another store. */
function environmentOf(variables: Variables): Variables {
  return {
    NODE_OPTIONS: process.env['NODE_OPTIONS'] ?? '',
    HTTP_PORT: '0',
    LOG_LEVEL: 'fatal',
    ...variables,
  };
}
