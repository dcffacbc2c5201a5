/**
 * Containers for tests, without anything to install: a process with its own pid, network, mount, ipc and host name
 * namespaces, as `unshare` makes it. Linux only, for root or where users may make namespaces.
 */

import { fork, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const apart = ['--pid', '--net', '--mount', '--ipc', '--uts', '--fork', '--kill-child', '--mount-proc'];
const rights = process.getuid?.() === 0 ? [] : ['--user', '--map-root-user'];

/** Why there can be no containers here; `undefined` if there can. */
export function whyNoContainers(): string | undefined {
  if (process.platform !== 'linux') return 'containers are made by unshare, which is there on Linux only';
  const { status, error, stderr } = spawnSync('unshare', [...rights, ...apart, 'true'], { encoding: 'utf8' });
  return status === 0 ? undefined : `unshare makes no containers here: ${error?.message ?? stderr.trim()}`;
}

/** Why a container cannot mount a folder with `bindfs` here, as without a usable `/dev/fuse`; `undefined` if it can. */
export function whyNoMounts(): string | undefined {
  const reason = whyNoContainers();
  if (reason !== undefined) return reason;
  const empty = mkdtempSync(join(tmpdir(), 'htkv-mount-'));
  const mount = ['bindfs', '--no-allow-other', import.meta.dirname, empty];
  const { status, stderr } = spawnSync('unshare', [...rights, ...apart, ...mount], { encoding: 'utf8' });
  rmdirSync(empty);
  return status === 0 ? undefined : `bindfs mounts nothing here: ${stderr.trim()}`;
}

/** Runs a program of Node in a container that calls itself `host`, with a channel for messages. */
export function forkInContainer(host: string, program: URL, words: readonly string[]): ChildProcess {
  const named = ['sh', '-c', 'hostname "$0" && exec "$@"', host, process.execPath];
  return fork(program, [...words], { execPath: 'unshare', execArgv: [...rights, ...apart, ...named] });
}

/** Ends the container as the system does when memory runs out. */
export async function killContainer(container: ChildProcess): Promise<void> {
  if (container.exitCode !== null || container.signalCode !== null) return;
  const isGone = once(container, 'close');
  container.kill('SIGKILL');
  await isGone;
}
