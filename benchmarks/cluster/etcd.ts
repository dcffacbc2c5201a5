/** Three members of etcd on loopback, with its default settings and without authentication. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

import { freePorts } from '@htkv/development/free-ports';
import { until } from '@htkv/development/real-time';

import type { Contestant } from './contestant.ts';

const ETCD = process.env['ETCD'] ?? 'etcd';
const HOST = '127.0.0.1';
const MEMBERS = [0, 1, 2];

/** Undefined if there is no such program. */
export function etcdVersion(): string | undefined {
  return /etcd Version: (\S+)/.exec(String(spawnSync(ETCD, ['--version']).stdout))?.[1];
}

export async function startEtcd(directory: string): Promise<Contestant> {
  const urls = (await freePorts(2 * MEMBERS.length)).map((port) => `http://${HOST}:${port}`);
  const peerOf = (member: number): string => urls[MEMBERS.length + member]!;
  const start = (member: number): ChildProcess => {
    const options = {
      name: `etcd-${member}`,
      'data-dir': join(directory, `etcd-${member}`),
      'initial-cluster': MEMBERS.map((each) => `etcd-${each}=${peerOf(each)}`).join(','),
      'listen-client-urls': urls[member],
      'advertise-client-urls': urls[member],
      'listen-peer-urls': peerOf(member),
      'initial-advertise-peer-urls': peerOf(member),
    };
    return spawn(
      ETCD,
      Object.entries(options).map(([name, value]) => `--${name}=${value}`),
      { stdio: 'ignore' },
    );
  };
  const running = MEMBERS.map(start);
  const kill = async (member: number): Promise<void> => {
    if (running[member]!.kill('SIGKILL')) await once(running[member]!, 'exit');
  };
  /** The leader's index, once all members agree that there is one. */
  const leader = async (): Promise<number> => {
    let roles: Awaited<ReturnType<typeof roleOf>>[] = [];
    await until(async () => {
      roles = await Promise.all(MEMBERS.map((member) => roleOf(urls[member]!)));
      return roles.includes('leader') && !roles.includes(undefined);
    });
    return roles.indexOf('leader');
  };
  return {
    urls: urls.slice(0, MEMBERS.length),
    // The leader responds without a hop to another member.
    target: async () => ({ store: 'etcd', url: urls[await leader()]! }),
    async killLeader() {
      const member = await leader();
      await kill(member);
      const restart = async (): Promise<void> => {
        running[member] = start(member);
        await leader();
      };
      return { target: { store: 'etcd', url: urls[(member + 1) % MEMBERS.length]! }, restart };
    },
    [Symbol.asyncDispose]: async () => void (await Promise.all(MEMBERS.map(kill))),
  };
}

async function roleOf(url: string): Promise<'leader' | 'follower' | undefined> {
  const metrics = await fetch(`${url}/metrics`).then(
    (response) => response.text(),
    () => '',
  );
  if (metrics.includes('\netcd_server_is_leader 1')) return 'leader';
  return metrics.includes('\netcd_server_has_leader 1') ? 'follower' : undefined;
}
